/** Rows as drivers and ORMs send them: batches of single-row writes, and long VALUES. */
@NullMarked
package org.orrery.bench.batches;

import org.jspecify.annotations.NullMarked;
