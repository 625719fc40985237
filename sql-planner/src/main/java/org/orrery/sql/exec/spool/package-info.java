/**
 * Operators that keep rows to read them again: common table expressions, recursion, and rows
 * spilled to files.
 */
@NullMarked
package org.orrery.sql.exec.spool;

import org.jspecify.annotations.NullMarked;
