/**
 * Binds queries. Start with {@code QueryBinder} (set operations, ORDER BY, LIMIT) and {@code
 * SelectBinder}, which calls the binders of FROM, GROUP BY and the other clauses. {@code
 * RelationBinder} reads a table or a view, behind its row policies ({@code RowSecurity}). Thread:
 * the statement's.
 */
@NullMarked
package org.orrery.sql.bind.query;

import org.jspecify.annotations.NullMarked;
