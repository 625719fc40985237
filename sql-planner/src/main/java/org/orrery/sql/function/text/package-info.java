/**
 * Functions of text, byte strings and bit strings, with LIKE, SIMILAR TO and regular expressions.
 */
@NullMarked
package org.orrery.sql.function.text;

import org.jspecify.annotations.NullMarked;
