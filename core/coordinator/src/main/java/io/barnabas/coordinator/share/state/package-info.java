/**
 * The share coordinator: the state machine of one partition of {@code __share_group_state}, which
 * keeps what share groups have consumed (KIP-932).
 */
@NullMarked
package io.barnabas.coordinator.share.state;

import org.jspecify.annotations.NullMarked;
