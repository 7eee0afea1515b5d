/**
 * Logs on disk, in Kafka's files. This package has the values and exceptions that all others share.
 * {@code directory.LogDirectory} is one of {@code log.dirs}, and {@code partition.PartitionLog} one
 * partition's log in it. Both belong to one shard; all that blocks is done on lanes of its {@link
 * io.barnabas.environment.Disk} over values that nobody changes meanwhile.
 */
@NullMarked
package io.barnabas.log;

import org.jspecify.annotations.NullMarked;
