/**
 * One chunk's rows: sealed segments, hot tables, deletes and staged rows. Only the shard's apply
 * thread changes a {@code Chunk}; readers take an immutable {@code ChunkVersion} and need no locks.
 *
 * <ul>
 *   <li>Scans: {@code ChunkScan} opens a {@code ChunkCursor} over the classes named {@code
 *       …Source}; {@code OrderedCursor} reads in the order of an index.
 *   <li>Indexes: {@code RowLookup}, {@code HotIndex}, {@code SegmentIndex}, and the classes named
 *       {@code Term…}.
 *   <li>Unique keys: {@code KeyProbe}, {@code KeyIndex}, {@code SegmentKeys}.
 *   <li>Sealing and compaction: {@code Sealer} and {@code Compactor} write files, {@code
 *       CompactionPolicy} chooses them, {@code Sealing} publishes them.
 *   <li>Row ids: {@code RowIds}; {@code Translation} and {@code NameMap} map old ids to new ones.
 *       Identifiers here also call a row id a <em>name</em>.
 *   <li>Files: {@code SegmentFiles}, {@code OpenSegments}, {@code Quarantine}, {@code
 *       ChunkVerifier}.
 * </ul>
 *
 * <p>Read next: {@code docs/design/storage.md}.
 */
@NullMarked
package org.orrery.storage.chunk;

import org.jspecify.annotations.NullMarked;
