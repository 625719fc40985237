/** Reflection over records, for the catalog's codec and for plans that travel. Any thread. */
@NullMarked
package org.orrery.sql.reflect;

import org.jspecify.annotations.NullMarked;
