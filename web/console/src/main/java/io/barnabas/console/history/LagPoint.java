package io.barnabas.console.history;

import io.barnabas.observability.group.PartitionLag;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** The lag of one group at one time. A point without topics says that the lag was unknown. */
record LagPoint(long atMs, List<Topic> topics) {
  private static final int[] WHOLE_TOPIC = {-1};

  /**
   * The lag in one topic. Points share the arrays, which never change.
   *
   * @param partitions partition numbers, or only -1 for the sum of all partitions
   * @param messages the lag of each of the partitions
   * @param lagMs the age of the oldest unread record
   */
  @SuppressWarnings("ArrayRecordComponent") // Boxing would cost an object per partition and sample.
  record Topic(String name, int[] partitions, long[] messages, long lagMs) {
    long total() {
      long total = 0;
      for (long each : messages) {
        total += each;
      }
      return total;
    }
  }

  /** The partitions of a topic should be adjacent, or the topic is listed more than once. */
  static LagPoint of(long atMs, List<PartitionLag> lags) {
    List<Topic> topics = new ArrayList<>(1);
    int first = 0;
    for (int end = 1; end <= lags.size(); end++) {
      if (end == lags.size() || !lags.get(end).topic().equals(lags.get(first).topic())) {
        topics.add(topicOf(lags.subList(first, end)));
        first = end;
      }
    }
    return new LagPoint(atMs, topics);
  }

  private static Topic topicOf(List<PartitionLag> lags) {
    int[] partitions = new int[lags.size()];
    long[] messages = new long[lags.size()];
    long lagMs = 0;
    for (int i = 0; i < partitions.length; i++) {
      PartitionLag lag = lags.get(i);
      partitions[i] = lag.partition();
      messages[i] = Math.max(0, lag.lag());
      lagMs = Math.max(lagMs, lag.lagMs());
    }
    return new Topic(lags.getFirst().topic(), partitions, messages, lagMs);
  }

  boolean isUnknown() {
    return topics.isEmpty();
  }

  long messages() {
    long total = 0;
    for (int i = 0; i < topics.size(); i++) {
      total += topics.get(i).total();
    }
    return total;
  }

  long lagMs() {
    long highest = 0;
    for (int i = 0; i < topics.size(); i++) {
      highest = Math.max(highest, topics.get(i).lagMs());
    }
    return highest;
  }

  boolean hasPartitionsOf(LagPoint other) {
    boolean isSame = topics.size() == other.topics.size();
    for (int i = 0; isSame && i < topics.size(); i++) {
      Topic ours = topics.get(i);
      Topic theirs = other.topics.get(i);
      isSame =
          ours.name().equals(theirs.name())
              && Arrays.equals(ours.partitions(), theirs.partitions());
    }
    return isSame;
  }

  LagPoint summedByTopic() {
    List<Topic> sums = new ArrayList<>(topics.size());
    for (Topic it : topics) {
      sums.add(
          it.partitions().length == 1
              ? it
              : new Topic(it.name(), WHOLE_TOPIC, new long[] {it.total()}, it.lagMs()));
    }
    return new LagPoint(atMs, sums);
  }

  LagPoint only(Predicate<String> isShown) {
    List<Topic> shown = new ArrayList<>(topics);
    shown.removeIf(it -> !isShown.test(it.name()));
    return new LagPoint(atMs, shown);
  }

  /** The point at an earlier time of the same plateau, when the unread records were younger. */
  LagPoint backdatedTo(long earlierMs) {
    List<Topic> then = new ArrayList<>();
    for (Topic it : topics) {
      long lagMs = Math.max(0, it.lagMs() - (atMs - earlierMs));
      then.add(new Topic(it.name(), it.partitions(), it.messages(), lagMs));
    }
    return new LagPoint(earlierMs, then);
  }
}
