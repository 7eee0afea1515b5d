/** Plugs tiered storage and backup into the node: the bucket, its owner and its metrics. */
package io.barnabas.backup.remote;
