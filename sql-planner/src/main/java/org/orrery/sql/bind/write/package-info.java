/**
 * Binds INSERT, UPDATE, DELETE and MERGE. {@code RuleBinder} applies the rules of the target and
 * calls the binder of each statement. {@code WriteTarget} collects what the executor needs of a
 * table; {@code ViewTarget} and {@code TreeTargets} lead to the tables behind a view or a parent.
 * Thread: the statement's.
 */
@NullMarked
package org.orrery.sql.bind.write;

import org.jspecify.annotations.NullMarked;
