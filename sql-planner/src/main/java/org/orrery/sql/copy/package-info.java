/**
 * COPY: the text, csv and binary formats between byte streams and column vectors, without an object
 * per row. The forms of single values are in {@code data.type}. Start with {@code CopyCommand}.
 *
 * <p>On a cluster, {@code RowPacker} parses the data on the client's node, by a {@code
 * PackingRecipe}.
 */
@NullMarked
package org.orrery.sql.copy;

import org.jspecify.annotations.NullMarked;
