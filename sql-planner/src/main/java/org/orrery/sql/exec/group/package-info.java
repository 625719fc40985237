/** Finds rows with equal keys: the groups of an aggregate, DISTINCT, INTERSECT and EXCEPT. */
@NullMarked
package org.orrery.sql.exec.group;

import org.jspecify.annotations.NullMarked;
