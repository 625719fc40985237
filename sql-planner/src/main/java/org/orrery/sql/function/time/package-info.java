/** Functions and operators of dates, times, timestamps and intervals. */
@NullMarked
package org.orrery.sql.function.time;

import org.jspecify.annotations.NullMarked;
