/**
 * Loops over primitive arrays that several packages need: sums, least and greatest values, sorting,
 * hashes of partitions, encoding columns for other nodes. No state but what the caller passes.
 */
@NullMarked
package org.orrery.storage.kernel;

import org.jspecify.annotations.NullMarked;
