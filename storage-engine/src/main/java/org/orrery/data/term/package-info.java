/**
 * Terms, by which GIN and GiST indexes find rows: elements of arrays, members of JSON, words,
 * groups of three characters, and the bounds of ranges, networks and shapes. A term is a number.
 * Equal parts of values have the same term, but different parts may share one too, so the rows with
 * a term are only candidates.
 */
@NullMarked
package org.orrery.data.term;

import org.jspecify.annotations.NullMarked;
