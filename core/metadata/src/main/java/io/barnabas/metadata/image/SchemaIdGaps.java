package io.barnabas.metadata.image;

import io.barnabas.protocol.Message;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.protocol.metadata.PartitionChangeRecord;
import io.barnabas.protocol.metadata.RegisterBrokerRecord;
import io.barnabas.protocol.metadata.RemoveTopicRecord;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the schema registry skip ids when {@code _schemas} may lack schemas, after a loss or with
 * mirrored topics, because records elsewhere may still use their ids. The cluster state has the sum
 * of all gaps, and the registry stores in {@code _schemas} how much of that sum it has skipped.
 */
public final class SchemaIdGaps {
  /** A broker registers with this feature when it starts on a copy of its files. */
  public static final FeatureRange COPIED_FILES =
      new FeatureRange("barnabas.copied.files", (short) 0, (short) 1);

  private static final int MIN_GAP = 1_000_000;
  private static final int SPREAD = 10_000_000;
  private static final int MS_PER_ID = 10;

  /** From this sum on, gaps are a hundredth of their size, so that the ids do not run out. */
  private static final int THRIFTY_SUM = 500_000_000;

  private SchemaIdGaps() {}

  /**
   * Returns the record that adds a gap. Two restores of one backup know nothing of each other, so
   * the size follows the clock: the later restore starts beyond the ids of the earlier one.
   */
  public static ConfigRecord add(ClusterImage image, long nowMs) {
    long sum = ClusterState.SCHEMA_ID_GAPS.get(image);
    int gap = MIN_GAP + Math.floorMod(nowMs / MS_PER_ID, SPREAD);
    return ClusterState.SCHEMA_ID_GAPS.record(
        Math.clamp(sum + (sum < THRIFTY_SUM ? gap : gap / 100), 0, Integer.MAX_VALUE));
  }

  /** Adds a gap to the records of a controller decision, if one of them can lose schemas. */
  public static List<Message> addTo(List<Message> records, ClusterImage before, long nowMs) {
    TopicImage topic = before.topics().find(SchemasTopic.NAME);
    return records.stream().anyMatch(it -> losesSchemas(it, before, topic))
        ? Stream.<Message>concat(Stream.of(add(before, nowMs)), records.stream()).toList()
        : records;
  }

  private static boolean losesSchemas(
      Message record, ClusterImage before, @Nullable TopicImage topic) {
    return switch (record) {
      case RemoveTopicRecord it -> topic != null && it.topicId().equals(topic.id());
      case PartitionChangeRecord it ->
          topic != null
              && it.topicId().equals(topic.id())
              && it.partitionId() == 0
              && it.leaderRecoveryState() > 0;
      case RegisterBrokerRecord it ->
          startsOnCopy(it, before)
              && (topic == null
                  ? areAllCopied(before, it.brokerId())
                  : mayLead(topic.partitions().getFirst(), it.brokerId()));
      default -> false;
    };
  }

  private static boolean startsOnCopy(RegisterBrokerRecord broker, ClusterImage before) {
    BrokerRegistration known = before.brokers().get(broker.brokerId());
    return known != null
        && !known.incarnationId().equals(broker.incarnationId())
        && broker.features().stream().anyMatch(it -> it.name().equals(COPIED_FILES.name()));
  }

  /** Any other replica catches up from the leader before it can be elected cleanly. */
  private static boolean mayLead(PartitionImage partition, int broker) {
    return partition.isr().contains(broker)
        || (partition.isr().isEmpty() && partition.replicas().contains(broker));
  }

  /** A copy of the whole cluster may be older than the creation of {@code _schemas}. */
  private static boolean areAllCopied(ClusterImage image, int starting) {
    return image.brokers().values().stream()
        .allMatch(
            it -> it.id() == starting || !it.isInService() || it.features().contains(COPIED_FILES));
  }
}
