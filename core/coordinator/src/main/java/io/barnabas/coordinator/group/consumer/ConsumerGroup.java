package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.group.OffsetsUnused;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.member.Tally;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.TrackedMap;
import io.barnabas.coordinator.runtime.TrackedValue;
import io.barnabas.coordinator.runtime.UndoLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A group under the consumer protocol: what its records say, and what follows from them. Changed by
 * replay only, through {@link ConsumerReplay}.
 *
 * <pre>
 *   group epoch ---- assignor ---> target epoch ---- reconciliation ---> epoch of each member
 *   grows with every change        what each member is to have           what each member has
 * </pre>
 */
public final class ConsumerGroup extends EpochGroup<ConsumerMember, Assignment> {

  /** Of a group that nobody has joined. A member's epoch 0 means that it has yet to join. */
  private static final int FIRST_EPOCH = 1;

  private final Supplier<TopicCatalog> catalog;
  private final TrackedValue<GroupEpoch> epoch;
  private final TrackedValue<Boolean> hasPartitionMetadata;
  private final TrackedMap<String, String> staticMembers;
  private final Tally<Integer> stableByEpoch;
  private final Subscriptions subscriptions;
  private final PartitionOwners owners;

  /**
   * A group that nobody is in yet.
   *
   * @param catalog the topics as they are now
   */
  public ConsumerGroup(String groupId, Supplier<TopicCatalog> catalog, UndoLog undoLog) {
    super(groupId, undoLog, 0, Assignment.EMPTY, ConsumerHeap::of, Assignment::heapBytes);
    this.catalog = catalog;
    epoch = new TrackedValue<>(undoLog, new GroupEpoch(FIRST_EPOCH, 0, 0));
    hasPartitionMetadata = new TrackedValue<>(undoLog, false);
    heap().setOwn(ConsumerHeap.ofGroup(groupId));
    staticMembers = new TrackedMap<>(undoLog);
    stableByEpoch = new Tally<>(undoLog);
    subscriptions = new Subscriptions(undoLog, heap());
    owners = new PartitionOwners(undoLog);
  }

  @Override
  public GroupType type() {
    return GroupType.CONSUMER;
  }

  public ConsumerGroupState state() {
    if (members.isEmpty()) {
      return ConsumerGroupState.EMPTY;
    }
    if (epoch().epoch() > targetEpoch().epoch()) {
      return ConsumerGroupState.ASSIGNING;
    }
    return stableByEpoch.count(targetEpoch().epoch()) < members.size()
        ? ConsumerGroupState.RECONCILING
        : ConsumerGroupState.STABLE;
  }

  @Override
  public String stateName() {
    return state().wireName();
  }

  @Override
  protected @Nullable Integer ownedSince(ConsumerMember member, String name, int partition) {
    TopicCatalog.Topic topic = catalog.get().find(name);
    if (topic == null) {
      return null;
    }
    CurrentAssignment current = member.current();
    Integer since = current.assigned().epochOf(topic.id(), partition);
    return since != null ? since : current.pendingRevocation().epochOf(topic.id(), partition);
  }

  @Override
  public void validateDelete() {
    if (!isEmpty()) {
      throw new RefusedException(
          ErrorCode.NON_EMPTY_GROUP,
          "The group " + groupId() + " is not empty. Stop its consumers first");
    }
  }

  @Override
  public boolean isSubscribedTo(String topic) {
    return subscriptions.contains(topic);
  }

  /** The last member's going is written with a new epoch: since then the group is empty. */
  @Override
  public OffsetsUnused offsetsUnused() {
    return isEmpty()
        ? new OffsetsUnused.Since(epoch().sinceMs())
        : new OffsetsUnused.SinceCommitIfNotSubscribed();
  }

  @Override
  public List<CoordinatorRecord> tombstones() {
    ConsumerRecords write = records();
    List<CoordinatorRecord> tombstones = new ArrayList<>();
    new TreeSet<>(members.keys()).forEach(id -> tombstones.addAll(write.tombstonesOf(id)));
    tombstones.add(write.noTargetEpoch());
    new TreeSet<>(subscriptions.resolved().keySet())
        .forEach(pattern -> tombstones.add(write.noPattern(pattern)));
    if (hasPartitionMetadata()) {
      tombstones.add(write.noPartitionMetadata());
    }
    tombstones.add(write.noGroupEpoch());
    return tombstones;
  }

  public ConsumerRecords records() {
    return new ConsumerRecords(groupId());
  }

  public GroupEpoch epoch() {
    return epoch.get();
  }

  /** A view, in no particular order; not to be iterated over while the group changes. */
  public Collection<ConsumerMember> members() {
    return members.values();
  }

  /** The id of the member that has an instance id; null when none has. */
  public @Nullable String staticMember(String instanceId) {
    return staticMembers.get(instanceId);
  }

  /** Who has a partition, or has yet to give it up. */
  public @Nullable String ownerOf(Uuid topicId, int partition) {
    return owners.ownerOf(topicId, partition);
  }

  /** The topics that the subscribed patterns stand for, as far as they are resolved; a view. */
  public Map<String, ResolvedPattern> resolvedPatterns() {
    return subscriptions.resolved();
  }

  Subscriptions subscriptions() {
    return subscriptions;
  }

  boolean hasPartitionMetadata() {
    return hasPartitionMetadata.get();
  }

  void setEpoch(GroupEpoch newEpoch) {
    epoch.set(newEpoch);
  }

  void setHasPartitionMetadata(boolean has) {
    hasPartitionMetadata.set(has);
  }

  /** Adds a member or puts it in the place of the one with its id. */
  void put(ConsumerMember member) {
    ConsumerMember before = members.put(member.memberId(), member);
    CurrentAssignment current = CurrentAssignment.JOINING;
    if (before != null) {
      current = before.current();
      uncount(before);
    }
    count(member);
    owners.move(member.memberId(), current, member.current());
  }

  void remove(String memberId) {
    ConsumerMember before = members.remove(memberId);
    if (before != null) {
      uncount(before);
      owners.move(memberId, before.current(), CurrentAssignment.GONE);
    }
  }

  private void count(ConsumerMember member) {
    subscriptions.add(member.metadata());
    if (member.instanceId() != null) {
      staticMembers.put(member.instanceId(), member.memberId());
    }
    if (member.current().state() == MemberState.STABLE) {
      stableByEpoch.add(member.epoch());
    }
  }

  private void uncount(ConsumerMember member) {
    subscriptions.remove(member.metadata());
    String instanceId = member.instanceId();
    if (instanceId != null && member.memberId().equals(staticMembers.get(instanceId))) {
      staticMembers.remove(instanceId);
    }
    if (member.current().state() == MemberState.STABLE) {
      stableByEpoch.remove(member.epoch());
    }
  }
}
