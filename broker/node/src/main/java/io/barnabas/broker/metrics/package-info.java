/** Counts what the broker does, on each shard by itself; added up when somebody asks. */
@NullMarked
package io.barnabas.broker.metrics;

import org.jspecify.annotations.NullMarked;
