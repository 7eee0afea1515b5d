/**
 * What follows from a Kafka Streams topology and the cluster's topics: tasks and internal topics.
 */
@NullMarked
package io.barnabas.coordinator.group.streams.topology;

import org.jspecify.annotations.NullMarked;
