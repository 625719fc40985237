/**
 * Regular expressions by PostgreSQL's rules (PostgreSQL 15, section 9.7.3), over UTF-8 as it lies
 * in memory.
 *
 * <p>{@link org.orrery.data.regex.RegexParser} makes a tree. Finite automata decide where a match
 * begins and ends: it begins as early as it can, and is the longest or the shortest one as the
 * whole expression prefers. {@link org.orrery.data.regex.Captures} then divides the match among the
 * groups. No step goes back and tries again unless the expression has back references, so without
 * them the time is polynomial, and linear for a test.
 *
 * <p>A {@link org.orrery.data.regex.Regex} is shared between threads; a {@link
 * org.orrery.data.regex.RegexMatcher} belongs to one.
 */
@NullMarked
package org.orrery.data.regex;

import org.jspecify.annotations.NullMarked;
