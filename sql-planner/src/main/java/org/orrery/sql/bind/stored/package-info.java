/**
 * Writes a table's defaults, checks and index keys as the catalog keeps them, with their
 * conversions spelled out. Start with {@code StoredExpressions}. Thread: the statement's.
 */
@NullMarked
package org.orrery.sql.bind.stored;

import org.jspecify.annotations.NullMarked;
