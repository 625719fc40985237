/**
 * Where clients connect, apart from who serves them. A {@link org.orrery.pgwire.port.ClientPort}
 * lasts as long as its node; servers behind it come and go with the node's leadership.
 *
 * <p>Threads: one accepts on each address.
 */
@NullMarked
package org.orrery.pgwire.port;

import org.jspecify.annotations.NullMarked;
