package io.barnabas.conformance.release;

import static io.barnabas.conformance.release.KeptCluster.outputOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.release.KeptCluster.Mode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Two links, with a mirror topic in each state. Each topic is named after its state. */
final class KeptLinks {
  /** Copied from the source, which revokes it in the first round. */
  static final AclBinding ACL =
      new AclBinding(
          new ResourcePattern(ResourceType.TOPIC, "m-mirroring", PatternType.LITERAL),
          new AccessControlEntry("User:carol", "*", AclOperation.READ, AclPermissionType.ALLOW));

  private static final JsonMapper JSON = new JsonMapper();
  private static final String GROUP = "m-readers";
  private static final String FIRST = "first";
  private static final String MIRRORING = "m-mirroring";
  private static final String PAUSED = "m-paused";
  private static final String DRAINING = "m-draining";
  private static final String STOPPING = "m-stopping";
  private static final String SEALING = "m-sealing";
  private static final String CUT_OVER = "m-cut-over";
  private static final String FAILED_OVER = "m-failed-over";
  private static final String FAILED = "m-failed";
  private static final String RECOVERED = "m-recovered";
  private static final String OVERTAKEN = "m-overtaken";
  private static final String DELETED = "m-deleted";
  private static final String EXCLUDED = "m-excluded";
  private static final String OF_OTHER_LINK = "other";

  private final KeptCluster cluster;
  private final KeptSource source;
  private final Path description;
  private final boolean hasSpare;

  KeptLinks(KeptCluster cluster, KeptSource source, Path folder) {
    this(cluster, source, folder, cluster.mode());
  }

  /**
   * @param writtenIn the mode of the cluster that created the links
   */
  KeptLinks(KeptCluster cluster, KeptSource source, Path folder, Mode writtenIn) {
    this.cluster = cluster;
    this.source = source;
    description = folder.resolve("links.json");
    hasSpare = writtenIn != Mode.SINGLE;
  }

  /** Returns the topics whose failover could not finish because the spare broker was down. */
  private List<String> unfinished() {
    return hasSpare ? List.of(STOPPING, SEALING) : List.of();
  }

  /** Leaves the source running. */
  void write() throws Exception {
    KeptCluster from = source.cluster();
    from.createUser();
    List<String> topics = new ArrayList<>(unfinished());
    topics.addAll(List.of(MIRRORING, PAUSED, DRAINING, CUT_OVER, FAILED_OVER, FAILED, RECOVERED));
    topics.addAll(List.of(OVERTAKEN, DELETED, EXCLUDED, OF_OTHER_LINK));
    for (String topic : topics) {
      from.createTopic(topic);
      from.send(topic, List.of(FIRST));
    }
    from.ask(admin -> admin.createAcls(List.of(ACL)).all());
    createLinks();
    topics.remove(EXCLUDED);
    topics.forEach(it -> assertThat(read(it, FIRST)).containsExactly(FIRST));

    run("--mirror east --pause --topics " + PAUSED);
    run("--mirror east --cutover --topics " + CUT_OVER);
    leaveGap();
    cluster.ask(admin -> admin.deleteTopics(List.of(DELETED)).all());
    for (String topic : List.of(FAILED, RECOVERED)) {
      from.ask(admin -> admin.deleteTopics(List.of(topic)).all());
      from.createTopic(topic);
      from.send(topic, List.of("anew"));
    }
    await(links -> hasFailed(links, FAILED) && hasFailed(links, RECOVERED));
    run("--mirror east --recover --topics " + RECOVERED);
    assertThat(read(RECOVERED, "anew")).containsExactly("anew");
    leaveTransactionOpen(FAILED_OVER);
    if (hasSpare) {
      leaveTransactionOpen(SEALING);
    }
    Eventually.holds(this::hasAcl, () -> "the ACL is not copied");
  }

  /**
   * Secrets are not stored in ZooKeeper, so in that mode both links refer to a credentials file.
   */
  private void createLinks() {
    String byFile =
        "--config bootstrap.servers=%s --config mirror.security.file=%s"
            .formatted(KeptSource.SERVERS, KeptSource.SECURITY_FILE);
    String often = " --config mirror.sync.interval.ms=500";
    run(
        "--mirror east --create --topics m-.* --exclude %s --throttle 7000000 %s"
                .formatted(
                    EXCLUDED,
                    cluster.mode() == Mode.ZOOKEEPER
                        ? byFile
                        : "--mirror-config " + source.clientFile())
            + " --config mirror.acls.enable=true --config mirror.groups.include=m-.*"
            + " --config acks=all"
            + often);
    run("--mirror west --create --topics " + OF_OTHER_LINK + " " + byFile + often);
  }

  /** The source deletes offset 1 before it is copied. */
  private void leaveGap() throws Exception {
    run("--mirror east --pause --topics " + OVERTAKEN);
    source.cluster().send(OVERTAKEN, List.of("skipped", "copied"));
    var before = Map.of(new TopicPartition(OVERTAKEN, 0), RecordsToDelete.beforeOffset(2));
    source.cluster().ask(admin -> admin.deleteRecords(before).all());
    run("--mirror east --resume --topics " + OVERTAKEN);
    await(KeptLinks::hasGap);
  }

  private static boolean hasGap(JsonNode links) {
    return links.findValues("notCopied").toString().matches(".*" + OVERTAKEN + "-0: .*1 to 1.*");
  }

  private void leaveTransactionOpen(String topic) throws Exception {
    var producer =
        source
            .cluster()
            .producer(Map.of("transactional.id", topic, "transaction.timeout.ms", 900_000));
    producer.initTransactions();
    producer.beginTransaction();
    producer.send(new ProducerRecord<>(topic, "open")).get();
    producer.close(Duration.ZERO);
    cluster.read(new TopicPartition(topic, 0), "read_uncommitted", "open");
  }

  /**
   * Moves replicas to the spare broker. Once it is down, STOPPING has no leader and SEALING cannot
   * commit its markers.
   */
  void placeOnSpare() {
    var moves =
        Map.of(
            new TopicPartition(STOPPING, 0),
            Optional.of(new NewPartitionReassignment(List.of(cluster.spare()))),
            new TopicPartition(SEALING, 0),
            Optional.of(new NewPartitionReassignment(List.of(1, cluster.spare()))));
    cluster.ask(admin -> admin.alterPartitionReassignments(moves).all());
    Eventually.holds(
        () -> cluster.ask(admin -> admin.listPartitionReassignments().reassignments()).isEmpty(),
        () -> "still moving");
    var both =
        new AlterConfigOp(new ConfigEntry("min.insync.replicas", "2"), AlterConfigOp.OpType.SET);
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, SEALING);
    cluster.ask(admin -> admin.incrementalAlterConfigs(Map.of(topic, List.of(both))).all());
  }

  /**
   * Stops the source, starts the promotions, and saves the {@code --describe} output of the
   * release's tool.
   */
  void writePromotions() throws IOException {
    source.cluster().shutDownCleanly();
    run("--mirror east --failover --topics " + FAILED_OVER);
    assertThat(cluster.mirrors("--mirror east --cutover --timeout 1 --topics " + DRAINING).errors())
        .contains("stays pending");
    if (hasSpare) {
      String topics = String.join(",", unfinished());
      assertThat(
              cluster.mirrors("--mirror east --failover --timeout 1 --topics " + topics).errors())
          .contains("failover continues");
      await(links -> state(links, SEALING).equals("SEALING"));
      assertThat(state(describe(), STOPPING)).isEqualTo("STOPPING");
    }
    JsonNode links = describe();
    assertThat(Stream.of(MIRRORING, PAUSED, DRAINING, CUT_OVER, FAILED_OVER))
        .map(it -> state(links, it))
        .containsExactly("MIRRORING", "PAUSED", "DRAINING", "PROMOTED", "PROMOTED");
    Files.writeString(description, links.toString());
  }

  /** To be called while the source is down, so that the cutover is still pending. */
  void checkStates() throws IOException {
    JsonNode released = JSON.readTree(description.toFile());
    // The current tool reports the default for a setting that the old release did not have.
    released.forEach(
        link ->
            link.withObjectProperty("settings")
                .putIfAbsent("mirror.source.lock.enable", TextNode.valueOf("true")));
    // The old tool reported the default for a setting that no saved link has.
    released.forEach(link -> link.withObjectProperty("settings").put("mirror.schemas.enable", ""));
    Map<String, Object> kept = stored(released);
    JsonNode links = describe();
    Map<String, Object> found = stored(links);
    // A failover does not need the source, so it may have progressed.
    for (String topic : unfinished()) {
      assertThat(state(links, topic)).isIn(kept.get(topic + " state"), "SEALING", "PROMOTED");
      Stream.of(kept, found)
          .forEach(it -> it.keySet().removeAll(Set.of(topic + " state", topic + " ends")));
    }
    assertThat(found).isEqualTo(kept);
    // Gaps are stored since 0.4.0.
    if (kept.containsKey(OVERTAKEN + " state")) {
      await(KeptLinks::hasGap);
    }
    assertThat(hasAcl()).isTrue();
    Stream.of(MIRRORING, PAUSED, DRAINING).forEach(this::assertReadOnly);
  }

  /**
   * Extracts the persisted part of a description, which does not depend on which nodes are running.
   */
  private static Map<String, Object> stored(JsonNode links) {
    Map<String, Object> stored = new TreeMap<>();
    for (JsonNode link : links) {
      String name = link.path("mirror").asText();
      stored.put(name + " source", link.path("sourceClusterId").asText());
      stored.put(name + " settings", link.path("settings"));
      for (JsonNode topic : link.path("topics")) {
        String key = topic.path("topic").asText();
        stored.put(key + " link", name);
        stored.put(key + " state", topic.path("state").asText());
        stored.put(key + " failover", topic.path("failover").asBoolean());
        if (topic.path("state").asText().equals("PROMOTED")) {
          stored.put(key + " ends", topic.path("partitions"));
        }
      }
    }
    return stored;
  }

  /**
   * Writes more records to the running source, and checks that they are mirrored. Rounds start at
   * 1.
   */
  void writeOnAndCheck(int round) throws Exception {
    KeptCluster from = source.cluster();
    String value = "new " + round;
    for (String topic : List.of(MIRRORING, PAUSED, RECOVERED, OF_OTHER_LINK)) {
      from.send(topic, List.of(value));
    }
    from.createTopic("m-new-" + round);
    from.send("m-new-" + round, List.of(value));
    var offsets = Map.of(new TopicPartition(MIRRORING, 0), new OffsetAndMetadata(round));
    from.ask(admin -> admin.alterConsumerGroupOffsets(GROUP, offsets).all());
    from.ask(admin -> admin.deleteAcls(List.of(ACL.toFilter())).all());

    assertThat(read(MIRRORING, value)).isEqualTo(values(FIRST, round));
    assertThat(read(OF_OTHER_LINK, value)).isEqualTo(values(FIRST, round));
    assertThat(read(RECOVERED, value)).isEqualTo(values("anew", round));
    assertThat(read("m-new-" + round, value)).containsExactly(value);
    Eventually.holds(() -> committed().equals(offsets), this::committed);
    Eventually.holds(() -> !hasAcl(), () -> "the copied ACL is not revoked");
    Set<String> topics = cluster.ask(admin -> admin.listTopics().names());
    assertThat(topics).doesNotContain(DELETED, EXCLUDED);
    checkPromoted(round);
    if (round == 1) {
      assertThat(read(PAUSED, FIRST)).containsExactly(FIRST);
      run("--mirror east --resume --topics " + PAUSED);
    }
    assertThat(read(PAUSED, value)).isEqualTo(values(FIRST, round));
    assertThat(read(FAILED, FIRST)).containsExactly(FIRST);
  }

  /**
   * Checks that pending promotions finish on their own, and that transactions left open in a mirror
   * topic stay aborted.
   */
  private void checkPromoted(int round) throws Exception {
    List<String> promoted = new ArrayList<>(List.of(DRAINING, CUT_OVER, FAILED_OVER));
    promoted.addAll(unfinished());
    await(
        links ->
            hasFailed(links, FAILED)
                && promoted.stream().allMatch(it -> state(links, it).equals("PROMOTED")));
    for (String topic : promoted) {
      cluster.send(topic, List.of("new " + round));
      assertThat(read(topic, "new " + round)).as(topic).isEqualTo(values(FIRST, round));
    }
  }

  private static List<String> values(String first, int round) {
    return Stream.concat(
            Stream.of(first), IntStream.rangeClosed(1, round).mapToObj(it -> "new " + it))
        .toList();
  }

  private void assertReadOnly(String topic) {
    assertThatThrownBy(() -> cluster.send(topic, List.of("refused")))
        .as(topic)
        .hasCauseInstanceOf(PolicyViolationException.class);
  }

  private List<String> read(String topic, String last) {
    return cluster.read(new TopicPartition(topic, 0), "read_committed", last);
  }

  private Map<TopicPartition, OffsetAndMetadata> committed() {
    return cluster.ask(it -> it.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata());
  }

  private boolean hasAcl() {
    return !cluster.ask(admin -> admin.describeAcls(ACL.toFilter()).values()).isEmpty();
  }

  private static boolean hasFailed(JsonNode links, String topic) {
    return topic(links, topic).at("/partitions/0/state").asText().equals("FAILED");
  }

  private static String state(JsonNode links, String topic) {
    return topic(links, topic).path("state").asText();
  }

  private static JsonNode topic(JsonNode links, String name) {
    return links.findParents("topic").stream()
        .filter(it -> it.path("topic").asText().equals(name))
        .findAny()
        .orElseThrow(() -> new AssertionError(name + " is no mirror topic in " + links));
  }

  private void await(Predicate<JsonNode> condition) {
    AtomicReference<JsonNode> last = new AtomicReference<>();
    Eventually.holds(() -> condition.test(last.updateAndGet(_ -> describe())), last::get);
  }

  /** Ignores the exit code, which is 1 while a partition has failed or the source is down. */
  private JsonNode describe() {
    Command described = cluster.mirrors("--describe --json");
    assertThat(described.output()).as("%s", described).startsWith("[");
    try {
      return JSON.readTree(described.output());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void run(String options) {
    outputOf(cluster.mirrors(options));
  }
}
