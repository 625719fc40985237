/**
 * What the scalar functions of all types share: the adapters of {@link
 * org.orrery.sql.function.kernel.Kernels}, comparison, and checked arithmetic of numerics and
 * timestamps. A kernel computes one function over vectors and has no state. Each family of
 * functions is a class whose {@code bind} method names the rows of {@code pg_proc} that it
 * implements.
 */
@NullMarked
package org.orrery.sql.function.kernel;

import org.jspecify.annotations.NullMarked;
