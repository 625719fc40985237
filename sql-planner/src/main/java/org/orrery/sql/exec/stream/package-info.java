/**
 * Operators that hand each batch on and keep no rows: filters, projections, limits, VALUES and
 * set-returning functions.
 */
@NullMarked
package org.orrery.sql.exec.stream;

import org.jspecify.annotations.NullMarked;
