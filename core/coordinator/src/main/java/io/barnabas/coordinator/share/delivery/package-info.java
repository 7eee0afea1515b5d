/**
 * Share partitions on the partition leader: record acquisition and acknowledgement (KIP-932). All
 * classes are confined to the partition's shard.
 */
@NullMarked
package io.barnabas.coordinator.share.delivery;

import org.jspecify.annotations.NullMarked;
