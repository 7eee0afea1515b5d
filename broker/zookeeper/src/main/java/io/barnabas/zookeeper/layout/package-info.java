/** Turns a cluster's image into Kafka's znodes, and back: their paths and their JSON. */
@NullMarked
package io.barnabas.zookeeper.layout;

import org.jspecify.annotations.NullMarked;
