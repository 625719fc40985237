/**
 * Runs sorts, windows and groupings of a large table for one range of a key after the other, where
 * storage keeps the rows of a range together. Begin with {@code Portioning}.
 */
@NullMarked
package org.orrery.sql.exec.portion;

import org.jspecify.annotations.NullMarked;
