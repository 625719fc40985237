/**
 * How nodes reach each other: gRPC on one port, with mutual TLS where there are certificates. The
 * only package that knows gRPC. Bodies are bytes in the forms of {@code raft} and {@code replica}.
 *
 * <pre>
 * orrery.Nodes/Describe   one request    who a node is
 * orrery.Nodes/Agree      two streams    the messages of Raft, and their answers
 * orrery.Nodes/Relay      two streams    the bytes of one client, to the leader and back
 * orrery.Files/List, Read one request    copies of files
 * orrery.Work/Segment     one request    a step of sealing or merging for the leader
 * </pre>
 *
 * <p>The pieces of a copy pass gRPC by, on a {@code SocketLine} to the same port.
 *
 * <p>Threads: a few event loops, on which messages are handed over without a change of thread.
 * Requests that may wait, and relayed clients, get a thread each.
 */
@NullMarked
package org.orrery.cluster.rpc;

import org.jspecify.annotations.NullMarked;
