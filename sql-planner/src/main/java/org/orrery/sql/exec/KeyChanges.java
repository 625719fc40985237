package org.orrery.sql.exec;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.WatchedKey;
import org.orrery.sql.exec.rows.RowStore;

/**
 * What a statement has done to the keys of a foreign key. For a referencing table: the new keys, no
 * two the same unless they are in a file. For a referenced table: the keys that rows had before,
 * and have now if they were updated. Files last as long as the statement's execution.
 *
 * @param watched whose keys
 * @param before former keys; null for a referencing table
 * @param after new keys, for a referenced table row by row beside {@code before}; null when rows
 *     were deleted
 */
public record KeyChanges(WatchedKey watched, @Nullable RowStore before, @Nullable RowStore after) {}
