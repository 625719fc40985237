/**
 * Subqueries and LATERALs with a few rows for each outer row, run for many outer rows at once.
 * Begin with {@link org.orrery.sql.exec.list.ShortLists}. Each object serves one thread.
 */
@NullMarked
package org.orrery.sql.exec.list;

import org.jspecify.annotations.NullMarked;
