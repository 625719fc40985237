/** Marks for the tests of any module that say which builds run them. */
@NullMarked
package org.orrery.base.tier;

import org.jspecify.annotations.NullMarked;
