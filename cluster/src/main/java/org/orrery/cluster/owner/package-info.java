/**
 * Chunk owners: virtual actors that validate writes and propose them. The owners of a shard share
 * one mailbox and run one at a time ({@link org.orrery.cluster.owner.ShardOwners}); an owner comes
 * into being with the first message for its chunk. It decides against applied state and its own
 * proposals that are not applied yet.
 */
@NullMarked
package org.orrery.cluster.owner;

import org.jspecify.annotations.NullMarked;
