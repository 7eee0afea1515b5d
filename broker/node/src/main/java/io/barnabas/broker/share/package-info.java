/**
 * This broker's share partitions and share coordinators, and the routing between them (KIP-932).
 */
@NullMarked
package io.barnabas.broker.share;

import org.jspecify.annotations.NullMarked;
