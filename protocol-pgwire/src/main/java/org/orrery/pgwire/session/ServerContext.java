package org.orrery.pgwire.session;

import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.Scheduler;
import org.orrery.pgwire.spi.SessionBackend;
import org.orrery.pgwire.tls.ServerTls;

/**
 * What all connections of a server share.
 *
 * @param refusals tells the log who was not let in
 * @param authenticationTimeout how long a client may take from connecting to being let in
 * @param mockSecret what the salts of unknown users come from
 * @param tls gives null when connections are not encrypted; may read files
 * @param inbound received bytes that wait for their sessions
 * @param outbound bytes handed to sockets and not yet sent
 * @param polling says which session may look for a request instead of sleeping
 * @param gate says which request may begin
 */
public record ServerContext(
    SessionBackend backend,
    Scheduler scheduler,
    Rng rng,
    CancelKeys cancelKeys,
    ConnectionCounts counts,
    RefusedLogins refusals,
    Supplier<Duration> authenticationTimeout,
    byte[] mockSecret,
    Supplier<@Nullable ServerTls> tls,
    ByteGauge inbound,
    ByteGauge outbound,
    Polling polling,
    RequestGate gate) {}
