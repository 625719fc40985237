/** Order entry: transactions of many short statements over tables with keys of several columns. */
@NullMarked
package org.orrery.bench.orders;

import org.jspecify.annotations.NullMarked;
