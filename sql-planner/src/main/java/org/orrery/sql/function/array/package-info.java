/** Functions, operators, subscripts and slices of arrays. */
@NullMarked
package org.orrery.sql.function.array;

import org.jspecify.annotations.NullMarked;
