/** Tests of errors. */
@NullMarked
package org.orrery.base.error;

import org.jspecify.annotations.NullMarked;
