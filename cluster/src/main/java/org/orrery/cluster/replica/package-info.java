/**
 * One node's files kept the same on several. The engine of the node that leads works on {@link
 * org.orrery.cluster.replica.ReplicatedFiles}: what it makes durable becomes a {@link
 * org.orrery.cluster.replica.Change}, which all replicas agree on before {@link
 * org.orrery.cluster.replica.Replica} makes it, the leader's own too. So every replica's files are
 * at any time what a crash of the leader could have left, and another engine recovers from them. A
 * replica that is new, or lacks changes that nobody keeps, copies the leader's files first.
 *
 * <p>Invariants: files are changed by agreed changes alone, in their order, or to become equal to
 * another replica's. Beneath that, {@link org.orrery.cluster.keepers} leaves segments to some of
 * the nodes. An engine belongs to one term, and changes nothing once that is over.
 *
 * <p>Start with {@link org.orrery.cluster.replica.ClusterMember}, which has the threads.
 */
@NullMarked
package org.orrery.cluster.replica;

import org.jspecify.annotations.NullMarked;
