/**
 * Sorts rows: in memory by ranks and radix, and beyond the memory limit in runs that are merged
 * from files.
 */
@NullMarked
package org.orrery.sql.exec.sort;

import org.jspecify.annotations.NullMarked;
