/** Shares out partitions for the leader of a classic group: Kafka's four ways. */
@NullMarked
package io.barnabas.client.group.assignor;

import org.jspecify.annotations.NullMarked;
