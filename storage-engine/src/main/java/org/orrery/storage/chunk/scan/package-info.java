/**
 * Reads the rows of one {@code ChunkVersion} that a snapshot sees. A cursor belongs to one thread.
 *
 * <ul>
 *   <li>{@code ChunkScan} opens a {@code ChunkCursor} over one {@code BlockSource} for each
 *       container.
 *   <li>{@code RowLookup} asks indexes which rows a scan wants; {@code SegmentLookup} chooses among
 *       those of one segment.
 *   <li>{@code OrderedCursor} merges sorted runs in the order of an index.
 *   <li>{@code RowFetch} reads rows by their ids.
 * </ul>
 */
@NullMarked
package org.orrery.storage.chunk.scan;

import org.jspecify.annotations.NullMarked;
