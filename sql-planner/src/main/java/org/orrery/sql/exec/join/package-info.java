/**
 * Hash joins: the table of right rows, its probing, partitions on disk, and the filters that one
 * side gives the other.
 */
@NullMarked
package org.orrery.sql.exec.join;

import org.jspecify.annotations.NullMarked;
