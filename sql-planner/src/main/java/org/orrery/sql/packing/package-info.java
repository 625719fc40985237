/**
 * Long INSERTs of clients whose session is on another node. The client's node reads the rows of
 * VALUES into packed columns by a {@code ValuesRecipe}, so the session need not parse them. COPY's
 * own packing is in {@code sql.copy}.
 *
 * <p>Read next: {@code docs/design/ingest.md}.
 */
@NullMarked
package org.orrery.sql.packing;

import org.jspecify.annotations.NullMarked;
