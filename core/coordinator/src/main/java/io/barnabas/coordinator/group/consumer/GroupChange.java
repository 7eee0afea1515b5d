package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** A change of a consumer group. Its overrides keep the signatures that were released. */
public final class GroupChange extends EpochChange<ConsumerGroup, ConsumerMember, Assignment> {
  private final ConsumerRecords write;
  private final Map<String, ResolvedPattern> patterns;

  public GroupChange(ConsumerGroup group) {
    super(group, group.epoch().epoch(), group.records());
    write = group.records();
    patterns = new HashMap<>(group.resolvedPatterns());
  }

  @Override
  public ConsumerGroup group() {
    return group;
  }

  /** A record that is none of the group's own. */
  public void add(List<CoordinatorRecord> others) {
    records.addAll(others);
  }

  /** A member that is new, or has other metadata. */
  @Override
  public void putMetadata(ConsumerMember member) {
    super.putMetadata(member);
  }

  @Override
  public void putCurrent(ConsumerMember member) {
    super.putCurrent(member);
  }

  @Override
  public void remove(ConsumerMember member) {
    super.remove(member);
  }

  /** A static member comes back under another id, and finds what it had. */
  public void replace(ConsumerMember before, ConsumerMember after) {
    Assignment target = target(before.memberId());
    remove(before);
    putMetadata(after);
    writeTarget(after.memberId(), target);
    putCurrent(after);
  }

  void putPattern(String regex, ResolvedPattern resolved) {
    records.add(write.pattern(regex, resolved));
    patterns.put(regex, resolved);
  }

  void removePattern(String regex) {
    records.add(write.noPattern(regex));
    patterns.remove(regex);
  }

  /**
   * The group gets its next epoch if it must, or if its topics are not those that its present one
   * is for.
   */
  public void advance(boolean must, TopicCatalog catalog) {
    long hash = MetadataHash.of(topics(), catalog);
    if (must || hash != group.epoch().metadataHash()) {
      epoch++;
      records.add(write.groupEpoch(epoch, hash));
    }
    if (group.hasPartitionMetadata()) {
      records.add(write.noPartitionMetadata());
    }
    group.checkedWith(catalog);
  }

  /** All topics that members want, whether they exist or not. */
  SortedSet<String> topics() {
    return group.subscriptions().topicsAfter(metadataBefore(), metadataAfter(), patterns);
  }

  SortedSet<String> subscribedPatterns() {
    return group.subscriptions().patternsAfter(metadataBefore(), metadataAfter());
  }

  Map<String, ResolvedPattern> resolvedPatterns() {
    return patterns;
  }

  @Nullable String preferredAssignor() {
    return group.subscriptions().preferredAssignorAfter(metadataBefore(), metadataAfter());
  }

  private List<MemberMetadata> metadataBefore() {
    return replaced().map(ConsumerMember::metadata).toList();
  }

  private List<MemberMetadata> metadataAfter() {
    return put.values().stream().map(ConsumerMember::metadata).toList();
  }

  public int memberCount() {
    return group.members().size() - (int) replaced().count() + put.size();
  }

  @Override
  public Assignment target(String memberId) {
    return super.target(memberId);
  }
}
