/**
 * Binds expressions. Start with {@code ExpressionBinder}, which calls the binder of each form:
 * {@code CallBinder}, {@code ComparisonBinder}, {@code SubqueryBinder} and the others. Thread: the
 * statement's.
 */
@NullMarked
package org.orrery.sql.bind.expression;

import org.jspecify.annotations.NullMarked;
