/** Streams groups (KIP-1071): the coordinator assigns the tasks of a Kafka Streams application. */
@NullMarked
package io.barnabas.coordinator.group.streams;

import org.jspecify.annotations.NullMarked;
