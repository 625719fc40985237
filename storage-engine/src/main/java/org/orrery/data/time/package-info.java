/**
 * The calendar over plain numbers: days and microseconds since 1970-01-01. Text forms are in {@code
 * org.orrery.data.type}, and the arithmetic of SQL is in {@code org.orrery.sql.function}.
 */
@NullMarked
package org.orrery.data.time;

import org.jspecify.annotations.NullMarked;
