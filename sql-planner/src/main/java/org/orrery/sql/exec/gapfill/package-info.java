/**
 * Adds the rows of {@code time_bucket_gapfill} for empty buckets, with {@code locf} and {@code
 * interpolate}.
 */
@NullMarked
package org.orrery.sql.exec.gapfill;

import org.jspecify.annotations.NullMarked;
