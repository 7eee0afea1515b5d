/** Asks a cluster's brokers, and knows who leads and coordinates what; asynchronous, one shard. */
@NullMarked
package io.barnabas.client.cluster;

import org.jspecify.annotations.NullMarked;
