/**
 * Followers seal and merge for the leader. {@link org.orrery.cluster.work.NodeWorkshops} chooses a
 * node and sends it an order, which its {@link org.orrery.cluster.work.Workshop} carries out in a
 * directory of its own. Nothing here changes a file that all nodes have.
 *
 * <pre>
 * request  text step, and by step:                     answer
 * BEGIN    i64 bytes of heap, the order's first piece  i64 job
 * ADD      i64 job, the next piece                     nothing
 * RUN      i64 job                                     u8 is done, the receipt
 * READ     i64 job, text file, i64 offset              the file's next bytes
 * END      i64 job                                     nothing
 * </pre>
 *
 * <p>Threads: one for each job on either node.
 */
@NullMarked
package org.orrery.cluster.work;

import org.jspecify.annotations.NullMarked;
