package io.barnabas.client.group;

/**
 * Holds the offset where a group goes on reading a partition.
 *
 * <pre>{@code
 * consumer.commit(Map.of(partition, CommittedOffset.at(42)));
 * }</pre>
 *
 * @param leaderEpoch of the last record read, -1 if not known
 * @param metadata what the committer noted beside it
 */
public record CommittedOffset(long offset, int leaderEpoch, String metadata) {
  public static CommittedOffset at(long offset) {
    return new CommittedOffset(offset, -1, "");
  }
}
