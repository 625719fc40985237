/**
 * Turns a statement's literals into parameters, so that statements that differ in nothing else
 * share a plan. Start at {@code SharedStatement}. {@code SharedClauses} and {@code SharedValues}
 * say which literals may be taken out, and {@code TextPattern} reads them from a text without
 * parsing it. Threads: the session's, except for {@code ChangingLiterals}.
 */
@NullMarked
package org.orrery.sql.node.literal;

import org.jspecify.annotations.NullMarked;
