/** Arithmetic and mathematical functions of integers, floats, numerics and money. */
@NullMarked
package org.orrery.sql.function.math;

import org.jspecify.annotations.NullMarked;
