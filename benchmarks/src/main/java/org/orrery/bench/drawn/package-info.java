/**
 * Ordinary queries, drawn by chance from a seed, on tables that are large enough for a bad plan to
 * show. A fixed list holds only the shapes that somebody has thought of. {@link
 * org.orrery.bench.drawn.DrawnWorkload} compares answers and times with PostgreSQL's.
 */
@NullMarked
package org.orrery.bench.drawn;

import org.jspecify.annotations.NullMarked;
