package io.barnabas.metadata.controller;

import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.AlterPartitionRequest;
import io.barnabas.protocol.message.AlterPartitionRequest.PartitionData;
import io.barnabas.protocol.message.AlterPartitionRequest.TopicData;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;

/**
 * An ISR shrink that the controller makes on behalf of a leader, and that may remove that leader.
 * It is an AlterPartition command, so it skips a partition that has changed meanwhile. It never
 * leaves the controller's process.
 */
public final class Demotion {
  // Recognized by identity, so that no request from the wire can pass for a demotion.
  private static final RawTaggedField SHRINK = mark();
  private static final RawTaggedField SHRINK_IN_NEW_EPOCH = mark();
  private static final RawTaggedField HAND_OVER = mark();

  private final AlterPartitionRequest request;
  private final RawTaggedField shrink;

  /**
   * @param needsNewEpoch whether the leader would wait for a removed follower until its epoch ends,
   *     as Kafka does
   */
  public Demotion(BrokerRegistration leader, boolean needsNewEpoch) {
    request =
        new AlterPartitionRequest()
            .brokerId(leader.id())
            .brokerEpoch(leader.epoch())
            .topics(new ArrayList<>());
    shrink = needsNewEpoch ? SHRINK_IN_NEW_EPOCH : SHRINK;
  }

  private static RawTaggedField mark() {
    return new RawTaggedField(0, ByteBuffer.allocate(0));
  }

  public void add(TopicImage topic, int number, List<Integer> isr) {
    add(topic, number, isr, shrink);
  }

  /** Moves the leadership, and leaves the ISR as it is. */
  public void handOver(TopicImage topic, int number, int successor) {
    List<Integer> isr = new ArrayList<>(topic.partitions().get(number).isr());
    isr.sort(Comparator.comparing(it -> it != successor));
    add(topic, number, isr, HAND_OVER);
  }

  private void add(TopicImage topic, int number, List<Integer> isr, RawTaggedField mark) {
    PartitionImage partition = topic.partitions().get(number);
    PartitionData change =
        new PartitionData()
            .partitionIndex(number)
            .leaderEpoch(partition.leaderEpoch())
            .partitionEpoch(partition.partitionEpoch())
            .newIsr(isr)
            .unknownTaggedFields(List.of(mark));
    request.topics().add(new TopicData().topicId(topic.id()).partitions(List.of(change)));
  }

  public Command.AlterPartition command() {
    return new Command.AlterPartition(request);
  }

  static boolean is(PartitionData change) {
    return has(change, SHRINK) || needsNewEpoch(change);
  }

  static boolean needsNewEpoch(PartitionData change) {
    return has(change, SHRINK_IN_NEW_EPOCH);
  }

  static OptionalInt successorIn(PartitionData change) {
    return has(change, HAND_OVER)
        ? OptionalInt.of(change.newIsr().getFirst())
        : OptionalInt.empty();
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean has(PartitionData change, RawTaggedField mark) {
    return change.unknownTaggedFields().stream().anyMatch(it -> it == mark);
  }
}
