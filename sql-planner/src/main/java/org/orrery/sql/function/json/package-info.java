/**
 * Functions, operators and aggregates of json and jsonb. A function that only reads a value works
 * on its text ({@link org.orrery.data.json.JsonCursor}); a function that changes a value builds a
 * tree of it. Stateless; any thread.
 */
@NullMarked
package org.orrery.sql.function.json;

import org.jspecify.annotations.NullMarked;
