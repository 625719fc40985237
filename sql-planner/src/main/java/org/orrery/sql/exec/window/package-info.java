/**
 * Window functions. {@link org.orrery.sql.exec.window.WindowOperator} sorts its input and computes
 * a few partitions at a time.
 */
@NullMarked
package org.orrery.sql.exec.window;

import org.jspecify.annotations.NullMarked;
