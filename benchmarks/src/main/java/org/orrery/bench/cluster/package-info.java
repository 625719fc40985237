/**
 * Three nodes as processes: what replication costs, and what clients notice when nodes fail. One
 * thread measures; each writer has another. Start reading at {@link
 * org.orrery.bench.cluster.Survival}.
 */
@NullMarked
package org.orrery.bench.cluster;

import org.jspecify.annotations.NullMarked;
