/**
 * Where chunks lie: the index that finds a table's chunk by time and by its other dimensions
 * ({@code ChunkIndex}), and the shard of each chunk.
 */
@NullMarked
package org.orrery.cluster.placement;

import org.jspecify.annotations.NullMarked;
