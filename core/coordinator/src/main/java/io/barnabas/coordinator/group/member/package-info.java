/** Heartbeat-based membership, shared by consumer, share and streams groups. */
@NullMarked
package io.barnabas.coordinator.group.member;

import org.jspecify.annotations.NullMarked;
