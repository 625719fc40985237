/**
 * Which nodes keep the segments of which chunks. Every segment reaches every node through the
 * journal. A node that is no keeper of the segment's chunk then gives its copy up, and reads the
 * file from a keeper when it needs it.
 *
 * <p>Invariants: a node gives a copy up only after all keepers of the chunk, three at least, have
 * confirmed theirs. From before it asks until it has given the copy up, the node confirms that file
 * to nobody. So the confirmers of the last node to ask still have their copies, whatever the
 * placement does meanwhile. The placement decides only where copies end up.
 *
 * <p>Threads: each node has a {@link org.orrery.cluster.keepers.Keeper}, and the leader has a
 * {@link org.orrery.cluster.keepers.Placer} too. Start with {@link
 * org.orrery.cluster.keepers.Keeping}.
 */
@NullMarked
package org.orrery.cluster.keepers;

import org.jspecify.annotations.NullMarked;
