package io.barnabas.metadata.election;

import io.barnabas.protocol.primitive.Uuid;

/** A partition, by the id of its topic. */
public record PartitionId(Uuid topicId, int number) {}
