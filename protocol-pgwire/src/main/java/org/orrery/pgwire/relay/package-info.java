/**
 * A client whose session runs on another node. Its own node reads along: it packs the data of COPY,
 * and keeps what a new leader needs to resume the session. Start at {@link
 * org.orrery.pgwire.relay.RelayedSession}; docs/design/connections.md has the rules.
 *
 * <p>Threads: the client's own for requests, and an event loop for answers.
 */
@NullMarked
package org.orrery.pgwire.relay;

import org.jspecify.annotations.NullMarked;
