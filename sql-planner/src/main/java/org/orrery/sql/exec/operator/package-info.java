/**
 * Starts the operators of a plan ({@link org.orrery.sql.exec.operator.OperatorFactory}) and shares
 * their work among threads and nodes. An operator pulls batches from its inputs; a batch is valid
 * until the next one is asked for. Operators that need nothing of this sharing have packages of
 * their own, such as {@code exec.scan} and {@code exec.join}.
 */
@NullMarked
package org.orrery.sql.exec.operator;

import org.jspecify.annotations.NullMarked;
