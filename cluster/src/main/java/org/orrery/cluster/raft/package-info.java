/**
 * Nodes agree on a sequence of entries, by Raft (Ongaro, <i>Consensus: Bridging Theory and
 * Practice</i>, 2014) with trial votes, leases and changes of one member at a time. What entries
 * mean is for {@code org.orrery.cluster.replica} to know.
 *
 * <p>Start with {@link org.orrery.cluster.raft.RaftNode}, which has the lock and the threads. Below
 * it nothing waits for another node: {@code Consensus} reacts to messages and time, {@code
 * Leadership} is what it knows while it leads, {@code Journal} keeps the entries.
 *
 * <p>Invariants: a term has at most one leader. An entry is committed once most voters have it on
 * their disks, and every later leader has it. A node that has lost its files is another member,
 * whose votes count only after it has been added again.
 */
@NullMarked
package org.orrery.cluster.raft;

import org.jspecify.annotations.NullMarked;
