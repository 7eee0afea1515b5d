package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Thrown when partitions have no valid offset to resume from and {@code auto.offset.reset} is
 * {@code none}.
 *
 * <pre>{@code
 * try {
 *   consumer.poll(Duration.ofSeconds(1));
 * } catch (NoOffsetException e) {
 *   consumer.seek(e.partitions(), new StartPosition.Earliest());
 * }
 * }</pre>
 */
public final class NoOffsetException extends ClientException {
  private final Set<TopicPartition> partitions;
  private final OptionalLong outOfRange;

  NoOffsetException(Collection<TopicPartition> partitions, OptionalLong outOfRange) {
    super(
        "%s has %s, and auto.offset.reset is none"
            .formatted(
                partitions.stream().map(TopicPartition::toString).collect(Collectors.joining(", ")),
                outOfRange.isPresent()
                    ? "no offset " + outOfRange.getAsLong()
                    : "no committed offset"));
    this.partitions = PartitionCopies.of(partitions);
    this.outOfRange = outOfRange;
  }

  public Set<TopicPartition> partitions() {
    return partitions;
  }

  /** Returns the offset that is out of range, or empty if the group has no committed offset. */
  public OptionalLong outOfRange() {
    return outOfRange;
  }
}
