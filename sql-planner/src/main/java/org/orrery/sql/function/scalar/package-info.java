/**
 * {@link org.orrery.sql.function.scalar.ScalarFunctions} binds all scalar functions to their rows
 * of {@code pg_proc}. The package also holds casts, comparisons, and the functions of types that
 * have only a few.
 */
@NullMarked
package org.orrery.sql.function.scalar;

import org.jspecify.annotations.NullMarked;
