package io.barnabas.client.group;

import org.jspecify.annotations.Nullable;

/**
 * Identifies who commits offsets.
 *
 * <pre>{@code
 * producer.addOffsets("billing", consumer.committer(), Map.of(partition, CommittedOffset.at(42)));
 * }</pre>
 *
 * @param memberId empty if it is not a member
 * @param generationOrEpoch the generation of a classic group, or the member's epoch
 */
public record Committer(String memberId, int generationOrEpoch, @Nullable String instanceId) {
  /** Someone outside of the group, which must have no members. */
  public static final Committer OUTSIDE = new Committer("", -1, null);
}
