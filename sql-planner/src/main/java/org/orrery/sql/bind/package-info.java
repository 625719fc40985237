/**
 * The binder: turns a syntax tree into typed relational algebra ({@code sql.algebra}) by
 * PostgreSQL's rules. Every error has PostgreSQL's SQLSTATE, words and position. Start with {@code
 * Binder}, which begins an {@code Analysis} and hands the statement to the packages below.
 *
 * <ul>
 *   <li>{@code write}: INSERT, UPDATE, DELETE and MERGE.
 *   <li>{@code query}: SELECT and its clauses.
 *   <li>{@code expression}: operators, calls and subqueries.
 *   <li>{@code analysis}: what all binders share: names, types and conversions.
 *   <li>{@code stored} and {@code text}: expressions and queries as the catalog keeps and shows
 *       them.
 * </ul>
 *
 * <p>One {@code Analysis} serves one statement, on one thread.
 */
@NullMarked
package org.orrery.sql.bind;

import org.jspecify.annotations.NullMarked;
