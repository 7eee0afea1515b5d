/** Keeps a cluster's metadata in ZooKeeper, as Apache Kafka did before its version 4. */
@NullMarked
package io.barnabas.zookeeper;

import org.jspecify.annotations.NullMarked;
