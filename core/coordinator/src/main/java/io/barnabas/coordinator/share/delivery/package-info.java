/**
 * Share partitions as a partition's leader runs them: which member gets which record, and what
 * becomes of it (KIP-932). Everything here belongs to the partition's shard.
 */
@NullMarked
package io.barnabas.coordinator.share.delivery;

import org.jspecify.annotations.NullMarked;
