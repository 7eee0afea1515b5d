/** Derives tasks and internal topics from a Kafka Streams topology and the cluster's topics. */
@NullMarked
package io.barnabas.coordinator.group.streams.topology;

import org.jspecify.annotations.NullMarked;
