/**
 * The binder: turns a syntax tree into typed relational algebra ({@code sql.algebra}) by
 * PostgreSQL's rules. Every error has PostgreSQL's SQLSTATE, words and position. Queries,
 * expressions and writes contain each other, so their binders share one package. Start with {@code
 * Binder}.
 *
 * <ul>
 *   <li>Queries: {@code QueryBinder}, {@code SelectBinder}, {@code FromBinder}, {@code
 *       GroupBinder}, {@code WindowBinder}, {@code WithBinder}.
 *   <li>Expressions: {@code ExpressionBinder}, {@code CallBinder}, {@code SubqueryBinder}.
 *   <li>Names: {@code Scope} and {@code Namespace}.
 *   <li>Types and overloads: {@code Coercion}, {@code Polymorphism}, {@code Collations}, and the
 *       classes named {@code …Resolver}.
 *   <li>Writes: {@code InsertBinder}, {@code UpdateBinder}, {@code MergeBinder}, {@code
 *       WriteTarget}, {@code ViewTarget}, {@code RuleBinder}.
 *   <li>Rights: {@code Accesses}, {@code RowSecurity}, {@code TargetPolicies}.
 *   <li>Text that the catalog keeps: the classes named {@code Stored…} write it, {@code
 *       CatalogExpressions} binds it, and {@code ShownQuery} shows it.
 * </ul>
 *
 * <p>One {@code Analysis} serves one statement, on one thread. Calcite's types carry no type
 * modifier here; the binder keeps modifiers beside them, for the result's description and for
 * length coercions.
 */
@NullMarked
package org.orrery.sql.bind;

import org.jspecify.annotations.NullMarked;
