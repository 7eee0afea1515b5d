/** Share sessions: which partitions a member fetches from this broker, and in which epoch. */
@NullMarked
package io.barnabas.coordinator.share.session;

import org.jspecify.annotations.NullMarked;
