/** Runs clusters with a real ZooKeeper, beside old releases of Apache Kafka and their tools. */
@NullMarked
package io.barnabas.conformance.zookeeper;

import org.jspecify.annotations.NullMarked;
