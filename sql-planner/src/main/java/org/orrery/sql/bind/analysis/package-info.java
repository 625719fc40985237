/**
 * What the binders of one statement share. Start with {@code Analysis} and {@code Bound}. Thread:
 * the statement's.
 *
 * <ul>
 *   <li>Names: {@code Scope} and {@code Namespace}.
 *   <li>Types and overloads: {@code Coercion}, {@code Polymorphism}, {@code Collations}, and the
 *       classes named {@code …Resolver}.
 *   <li>Rights: {@code Accesses}.
 *   <li>Text of the catalog: {@code CatalogExpressions} binds it, and {@code StoredNames} notes
 *       what its names mean.
 *   <li>{@code Binders} leads back to the packages above.
 * </ul>
 *
 * <p>Calcite's types carry no type modifier here. The binder keeps modifiers beside them, for the
 * result's description and for length coercions.
 */
@NullMarked
package org.orrery.sql.bind.analysis;

import org.jspecify.annotations.NullMarked;
