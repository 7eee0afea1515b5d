package io.barnabas.simulator.mixed;

import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.DeleteTopicsResponse;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.cluster.Mix;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Creates and deletes topics. */
final class TopicCommands {
  private TopicCommands() {}

  static void create(Command.Desk desk) {
    int partitions = 1 + desk.scene().chance().nextInt(2);
    create(desk, "created", partitions, 3);
    desk.promise(
        "topic created",
        broker ->
            Command.Rule.expect(
                replicasOf(desk, broker, "created").stream().map(List::size).toList(),
                Collections.nCopies(partitions, 3)));
  }

  static void delete(Command.Desk desk) {
    SiteClient cluster = desk.cluster();
    cluster.write(create(desk, "deleted", 1, 3), 1);
    Uuid id = idOf(cluster, "deleted").orElseThrow();
    var request = new DeleteTopicsRequest().topicNames(List.of("deleted"));
    // A request without a response may have taken effect, and a broker may not know the topic yet.
    cluster.insist(
        () -> cluster.ask(cluster.anyBroker(), 5, request, DeleteTopicsResponse.class),
        it ->
            it.responses().getFirst().errorCode() == 0
                || cluster.site().image().topics().find("deleted") == null);
    // A timed-out CreateTopics may take effect later, and recreate the topic with a new id.
    desk.promise(
        "topic deleted",
        broker ->
            idOf(cluster, "deleted").filter(it -> !it.equals(id)).isPresent()
                ? Optional.empty()
                : Command.Rule.expect(replicasOf(desk, broker, "deleted"), List.of())
                    .or(
                        () ->
                            Command.Rule.expect(
                                directoriesOf(desk, broker, "deleted"::equals), List.of())));
  }

  private static Optional<Uuid> idOf(SiteClient cluster, String topic) {
    return Optional.ofNullable(cluster.site().image().topics().find(topic)).map(TopicImage::id);
  }

  /** Creates a topic, waits until any node knows it, and returns its first partition. */
  static Partition create(Command.Desk desk, String topic, int partitions, int replicas) {
    SiteClient cluster = desk.cluster();
    var request =
        new CreateTopicsRequest()
            .topics(
                List.of(
                    Mix.topic(topic, partitions, Map.of()).replicationFactor((short) replicas)));
    cluster.insist(
        () ->
            cluster
                .ask(cluster.anyBroker(), 7, request, CreateTopicsResponse.class)
                .map(it -> WireClient.errorOf(it.topics().getFirst().errorCode())),
        Set.of(ErrorCode.NONE, ErrorCode.TOPIC_ALREADY_EXISTS)::contains);
    desk.scene()
        .patience()
        .poll(
            () -> cluster.site().image().topics().find(topic) != null,
            () -> "The created topic " + topic + " does not exist");
    return new Partition(topic, 0);
  }

  /** Returns each partition's replicas, from one broker's Metadata response. */
  static List<List<Integer>> replicasOf(Command.Desk desk, int broker, String topic) {
    var request =
        new MetadataRequest()
            .allowAutoTopicCreation(false)
            .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(topic)));
    return desk
        .ask(broker, 12, request, MetadataResponse.class)
        .topics()
        .getFirst()
        .partitions()
        .stream()
        .map(it -> List.copyOf(it.replicaNodes()))
        .toList();
  }

  /**
   * Returns the log directory of each of the broker's logs for the matching topics, including
   * future logs.
   */
  static List<String> directoriesOf(Command.Desk desk, int broker, Predicate<String> isMeant) {
    return desk
        .ask(broker, 4, new DescribeLogDirsRequest().topics(null), DescribeLogDirsResponse.class)
        .results()
        .stream()
        .flatMap(
            directory ->
                directory.topics().stream()
                    .filter(it -> isMeant.test(it.name()))
                    .flatMap(it -> it.partitions().stream())
                    .map(it -> directory.logDir() + (it.isFutureKey() ? " (future)" : "")))
        .toList();
  }
}
