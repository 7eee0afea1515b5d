package io.barnabas.simulator.share;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.config.PropertiesText;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.status.ShareDeliveries;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.record.RecordBatch;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.WireClient;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * A share group that consumes the other workloads' topics, and so encounters compaction gaps,
 * aborted transactions and retention. It must finish after those workloads.
 */
public final class ShareWorkload implements ClusterWorkload {
  public static final String DEAD_LETTER_TOPIC = "dlq.queue";

  /**
   * Broker settings with which locks expire, snapshots are written and state is pruned within
   * seconds.
   */
  public static final Map<String, String> SETTINGS =
      PropertiesText.parse(
          """
          group.share.min.record.lock.duration.ms=1000
          group.share.record.lock.duration.ms=1000
          group.share.assignment.interval.ms=0
          group.share.initialize.retry.interval.ms=1000
          share.coordinator.state.topic.num.partitions=1
          share.coordinator.snapshot.update.records.per.snapshot=7
          share.coordinator.cold.partition.snapshot.interval.ms=1500
          share.coordinator.state.topic.prune.interval.ms=2000
          share.coordinator.write.timeout.ms=600
          """,
          List.of());

  private static final int RETRY_MS = 50;
  private static final byte GROUP_RESOURCE = 32;

  private final ShareGroupContext world;
  private final WireClient admin;
  private final QueueAudit audit;
  private final List<ShareMember> members;
  private String configured = "";
  private String lag = "";
  private boolean isDrained;

  public ShareWorkload(
      SimulatedWorld world,
      Watch watch,
      Routes routes,
      ClusterKnowledge knowledge,
      String group,
      List<String> topics) {
    this.world =
        new ShareGroupContext(
            world, watch, routes, knowledge, group, topics.contains(DEAD_LETTER_TOPIC));
    admin = this.world.newClient(() -> routes.coordinator(InternalTopics.OFFSETS, group));
    members = List.of(new ShareMember(this.world, "one"), new ShareMember(this.world, "other"));
    audit = new QueueAudit(this.world.settings().isReadCommitted());
    topics.stream().filter(name -> !name.equals(DEAD_LETTER_TOPIC)).forEach(this::subscribe);
  }

  private void subscribe(String name) {
    TopicImage topic = Objects.requireNonNull(world.knowledge().latest().get().topics().find(name));
    for (int index = 0; index < topic.partitions().size(); index++) {
      world.partitions().add(new DeliveryHistory(name, topic.id(), index));
    }
  }

  /** Starts the members once every broker has the group config that selects the earliest offset. */
  @Override
  public void start() {
    Predicate<ClusterImage> isConfigured =
        image -> !image.configs(ConfigResource.ofGroup(world.group())).isEmpty();
    Runnable again = () -> world.later(RETRY_MS, this::start);
    if (world.knowledge().allKnow(isConfigured)) {
      members.forEach(ShareMember::start);
    } else if (isConfigured.test(world.knowledge().latest().get())) {
      again.run();
    } else {
      admin.ask(
          1,
          configuration(),
          IncrementalAlterConfigsResponse.class,
          response -> {
            configured = response.toString();
            again.run();
          },
          again);
    }
  }

  private IncrementalAlterConfigsRequest configuration() {
    List<AlterableConfig> configs =
        world.settings().configs().entrySet().stream()
            .map(it -> new AlterableConfig().name(it.getKey()).value(it.getValue()))
            .toList();
    return new IncrementalAlterConfigsRequest()
        .resources(
            List.of(
                new AlterConfigsResource()
                    .resourceType(GROUP_RESOURCE)
                    .resourceName(world.group())
                    .configs(configs)));
  }

  @Override
  public void calm() {
    world.calm();
  }

  @Override
  public void finish(Patience patience) {
    askForLag();
    patience.poll(
        () -> isDrained,
        () ->
            "The share group does not drain: %s, %s, %s"
                .formatted(world.settings(), lag, configured));
    world.stop();
  }

  /** The members stop where they are, and leave the group. */
  public void leave(Patience patience) {
    world.stop();
    patience.poll(
        () -> members.stream().filter(it -> !it.tryLeave()).count() == 0,
        () -> "A share member can't leave");
  }

  private void askForLag() {
    var group = new DescribeShareGroupOffsetsRequestGroup().groupId(world.group()).topics(null);
    admin.ask(
        1,
        // Send the console's tagged field. Without it, a partition that never had a record reports
        // no lag value.
        new DescribeShareGroupOffsetsRequest()
            .groups(List.of(group))
            .unknownTaggedFields(
                List.of(new RawTaggedField(ShareDeliveries.TAG, ByteBuffer.allocate(0)))),
        DescribeShareGroupOffsetsResponse.class,
        this::onLag,
        () -> world.later(RETRY_MS, this::askForLag));
  }

  private void onLag(DescribeShareGroupOffsetsResponse response) {
    lag = response.toString();
    isDrained =
        response.groups().getFirst().topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(it -> it.errorCode() == 0 && it.lag() == 0)
                .count()
            == world.partitions().size();
    if (!isDrained) {
      world.later(2 * RETRY_MS, this::askForLag);
    }
  }

  /**
   * Checks one replica of any partition.
   *
   * @param retainedFrom the offset below which retention may have deleted records
   */
  public void audit(String topic, int index, List<RecordBatch> batches, long retainedFrom) {
    if (topic.equals(DEAD_LETTER_TOPIC)) {
      audit.addDeadLetters(batches);
    }
    world.partitions().stream()
        .filter(it -> it.topic().equals(topic) && it.index() == index)
        .forEach(history -> audit.add(history, batches, retainedFrom));
  }

  /**
   * Requires that every retained record was accepted or dead-lettered. Call after auditing all
   * replicas.
   */
  public void requireNothingLost() {
    audit.requireNothingLost();
  }
}
