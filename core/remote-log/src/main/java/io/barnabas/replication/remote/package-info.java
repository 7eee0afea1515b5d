/** Keeps logs in a bucket, for tiered storage and backup. */
@Internal
@NullMarked
package io.barnabas.replication.remote;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
