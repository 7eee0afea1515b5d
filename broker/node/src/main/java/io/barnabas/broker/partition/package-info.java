/** Hosts this broker's partitions, each on its shard, and lets the other shards ask them. */
@NullMarked
package io.barnabas.broker.partition;

import org.jspecify.annotations.NullMarked;
