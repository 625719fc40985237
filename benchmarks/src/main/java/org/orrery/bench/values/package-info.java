/**
 * Size and speed of columns by the sort of their values: single precision, computed floats, wide
 * numerics.
 */
@NullMarked
package org.orrery.bench.values;

import org.jspecify.annotations.NullMarked;
