/**
 * Share groups (KIP-932): their members, which partitions each fetches from, and which partitions
 * have state at the share coordinator.
 */
@NullMarked
package io.barnabas.coordinator.group.share;

import org.jspecify.annotations.NullMarked;
