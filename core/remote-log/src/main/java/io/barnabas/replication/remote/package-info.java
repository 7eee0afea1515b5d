/** Keeps logs in a bucket, for tiered storage and backup. */
@NullMarked
package io.barnabas.replication.remote;

import org.jspecify.annotations.NullMarked;
