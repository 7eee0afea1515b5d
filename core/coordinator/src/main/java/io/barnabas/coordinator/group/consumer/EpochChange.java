package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.runtime.CoordinatorRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Collects the records of one decision, and gives a view of the group as it will be after they are
 * replayed. Does not modify the group.
 */
public abstract class EpochChange<G extends EpochGroup<M, T>, M extends EpochMember, T> {
  /** The records that every type of group has, each in a schema of its own. */
  public interface Records<M, T> {
    CoordinatorRecord member(M member);

    CoordinatorRecord current(M member);

    CoordinatorRecord target(String memberId, T target);

    CoordinatorRecord targetEpoch(TargetEpoch target);

    List<CoordinatorRecord> tombstonesOf(String memberId);
  }

  protected final G group;
  protected final List<CoordinatorRecord> records = new ArrayList<>();
  protected final Map<String, M> put = new LinkedHashMap<>();
  protected final Map<String, M> removed = new LinkedHashMap<>();
  protected int epoch;
  private final Records<M, T> write;
  private final Map<String, T> targets = new HashMap<>();
  private int targetEpoch;

  protected EpochChange(G group, int epoch, Records<M, T> write) {
    this.group = group;
    this.epoch = epoch;
    this.write = write;
    targetEpoch = group.targetEpoch().epoch();
  }

  public G group() {
    return group;
  }

  /** Returns the records in replay order. */
  public List<CoordinatorRecord> records() {
    return records;
  }

  public int epoch() {
    return epoch;
  }

  public int targetEpoch() {
    return targetEpoch;
  }

  public T target(String memberId) {
    return targets.getOrDefault(memberId, group.target(memberId));
  }

  /** Returns the members after this change, by member id. */
  public SortedMap<String, M> members() {
    NavigableMap<String, M> members = new TreeMap<>(group.members.asMap());
    removed.keySet().forEach(members::remove);
    members.putAll(put);
    return Collections.unmodifiableSortedMap(members);
  }

  /** Returns the old state of the members that this change updates or removes. */
  protected Stream<M> replaced() {
    return Stream.concat(put.keySet().stream(), removed.keySet().stream())
        .distinct()
        .map(group::member)
        .filter(Objects::nonNull);
  }

  public void putMetadata(M member) {
    records.add(write.member(member));
    put.put(member.memberId(), member);
  }

  public void putCurrent(M member) {
    records.add(write.current(member));
    put.put(member.memberId(), member);
  }

  public void remove(M member) {
    records.addAll(write.tombstonesOf(member.memberId()));
    put.remove(member.memberId());
    removed.put(member.memberId(), member);
    targets.put(member.memberId(), group.noTarget);
  }

  /** Writes no record if the target assignment is unchanged. */
  public void putTarget(String memberId, T target) {
    if (!target.equals(target(memberId))) {
      writeTarget(memberId, target);
    }
  }

  void writeTarget(String memberId, T target) {
    records.add(write.target(memberId, target));
    targets.put(memberId, target);
  }

  /** Marks the target assignment as up to date with the group epoch. */
  public void putTargetEpoch(long computedMs) {
    records.add(write.targetEpoch(new TargetEpoch(epoch, computedMs)));
    targetEpoch = epoch;
  }
}
