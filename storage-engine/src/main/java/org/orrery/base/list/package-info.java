/** Questions about short lists, asked without streams. Nothing here has state. */
@NullMarked
package org.orrery.base.list;

import org.jspecify.annotations.NullMarked;
