/**
 * Texts of whole statements that the catalog keeps. {@code ShownQuery} shows the queries of views
 * and routines as PostgreSQL does. {@code RuleTexts} and {@code RulePlaceholders} store and show
 * the writes in rules and routines. Each binds its statement first. Thread: the statement's.
 */
@NullMarked
package org.orrery.sql.bind.text;

import org.jspecify.annotations.NullMarked;
