/** What consumer, share and streams groups have in common: members that live by heartbeats. */
@NullMarked
package io.barnabas.coordinator.group.member;

import org.jspecify.annotations.NullMarked;
