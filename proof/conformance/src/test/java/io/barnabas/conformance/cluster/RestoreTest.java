package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.store.S3Server;
import io.barnabas.environment.real.NioVolume;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests restores with real nodes, a real S3 server, Kafka's clients and the restore command. */
@Tag("long")
class RestoreTest {
  private static final String TOPIC = TransactionalLoad.TOPIC;
  private static final int LAG_MS = 3_000;
  private static final AclBinding ACL =
      new AclBinding(
          new ResourcePattern(ResourceType.TOPIC, "secret", PatternType.LITERAL),
          new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW));

  @TempDir Path folder;
  private final List<Integer> consoles = List.of(Ports.free(), Ports.free(), Ports.free());
  private final List<Integer> registries = List.of(Ports.free(), Ports.free(), Ports.free());

  @Test
  void allThatIsOlderThanTheLagSurvivesTheLossOfAllDisks() throws Exception {
    try (S3Server s3 = S3Server.start(S3Server.Kind.S3PROXY, folder.resolve("s3"))) {
      List<List<String>> saved;
      try (ThreeNodes nodes = ThreeNodes.start(folder, id -> settings(s3, id))) {
        String servers = "127.0.0.1:" + nodes.broker(1).address().getPort();
        List<String> due = loadUntilAllAreKilled(nodes, servers);
        restoreAll(nodes);
        saved = read(servers);
        for (List<String> keys : saved) {
          assertThat(keys)
              .hasSizeGreaterThanOrEqualTo(due.size())
              .isEqualTo(
                  IntStream.iterate(1, it -> it + 1)
                      .filter(it -> it % 3 != 0)
                      .limit(keys.size())
                      .mapToObj(Integer::toString)
                      .toList());
        }
        assertThat(saved).containsOnly(saved.getFirst());
        assertStateIsBack(servers, Long.parseLong(saved.getFirst().getLast()));
        saved = writeOn(servers, saved);
        awaitBackup(consoles);
        for (int id = 1; id <= 3; id++) {
          nodes.process(id).kill();
        }
      }
      restoreToOneNodeAndUndelete(s3, saved);
    }
  }

  private Map<String, String> settings(S3Server s3, int id) {
    Map<String, String> all = s3.settings("backup");
    all.putAll(
        Map.of(
            "remote.backup.enable",
            "true",
            "remote.backup.key",
            "A".repeat(43),
            "remote.backup.max.lag.ms",
            "" + LAG_MS,
            "console.port",
            "" + consoles.get(id - 1),
            "schema.registry.port",
            "" + registries.get(id - 1),
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users",
            "User:ANONYMOUS",
            "auto.create.topics.enable",
            "false"));
    return all;
  }

  /**
   * Returns the committed keys that must survive: those older than the backup lag that the nodes
   * reported.
   */
  private List<String> loadUntilAllAreKilled(ThreeNodes nodes, String servers) throws Exception {
    try (Admin admin = admin(servers)) {
      admin
          .createTopics(
              List.of(
                  new NewTopic(TOPIC, 3, (short) 3).configs(Map.of("min.insync.replicas", "2"))))
          .all()
          .get();
      admin.createAcls(List.of(ACL)).all().get();
    }
    var schema =
        request(registries.getFirst(), "/subjects/s/versions")
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{\"schema\":\"\\\"double\\\"\"}"));
    Eventually.holds(() -> send(schema).contains("\"id\":1"), () -> send(schema));
    TransactionalLoad load = new TransactionalLoad(servers);
    try {
      load.awaitCommits(10);
      for (int id = 1; id <= 2; id++) {
        nodes.process(id).kill();
        nodes.restart(id);
        nodes.process(id).awaitReady();
        load.awaitCommits(10);
      }
      List<String> due = load.committed();
      awaitBackup(consoles);
      for (int id = 1; id <= 3; id++) {
        nodes.process(id).kill();
      }
      return due;
    } finally {
      load.abandon();
    }
  }

  private static void awaitBackup(List<Integer> consoles) {
    long sinceNs = System.nanoTime();
    for (int port : consoles) {
      Eventually.holds(() -> (System.nanoTime() - sinceNs) / 1e6 > lagMs(port), () -> lagMs(port));
    }
  }

  private static double lagMs(int port) {
    return send(request(port, "/metrics"))
        .lines()
        .filter(it -> it.startsWith("barnabas_remotestorage_backuplagms"))
        .mapToDouble(it -> Double.parseDouble(it.substring(it.lastIndexOf(' '))))
        .findFirst()
        .orElse(Double.MAX_VALUE);
  }

  private void restoreAll(ThreeNodes nodes) throws IOException {
    String options = "--cluster-id AAAAAAAAAAEAAAAAAAAAAQ --brokers 1,2,3";
    assertThat(restore(nodes.settingsOf(1), options, 1)).contains("needs empty directories");
    for (int id = 1; id <= 3; id++) {
      new NioVolume().deleteRecursively(nodes.dataFolder(id));
    }
    assertThat(restore(nodes.settingsOf(1), options, 0))
        .contains("orders-2: start offset 0, end offset");
    assertThat(restore(nodes.settingsOf(2), options + ",4", 1)).contains("was begun with");
    for (int id = 1; id <= 3; id++) {
      restore(nodes.settingsOf(id), options, 0);
    }
    for (int id = 1; id <= 3; id++) {
      nodes.restart(id);
    }
    for (int id = 1; id <= 3; id++) {
      nodes.process(id).awaitReady();
    }
  }

  private void assertStateIsBack(String servers, long lastTransaction) throws Exception {
    try (Admin admin = admin(servers)) {
      assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).containsExactly(ACL);
      assertThat(
              admin
                  .listConsumerGroupOffsets("copiers")
                  .partitionsToOffsetAndMetadata()
                  .get()
                  .get(TransactionalLoad.PARTITIONS.getFirst())
                  .offset())
          .isEqualTo(lastTransaction);
    }
    var schema = request(registries.getFirst(), "/schemas/ids/1");
    Eventually.holds(() -> send(schema).contains("double"), () -> send(schema));
  }

  private void restoreToOneNodeAndUndelete(S3Server s3, List<List<String>> saved) throws Exception {
    BrokerSettings single = BrokerSettings.in(folder.resolve("single")).forGroups();
    for (Map.Entry<String, String> setting : settings(s3, 1).entrySet()) {
      single = single.with(setting.getKey(), setting.getValue());
    }
    assertThat(restore(single, "--cluster-id AAAAAAAAAAIAAAAAAAAAAg", 0))
        .contains("orders falls from 3 to 1");
    try (BrokerProcess node = BrokerProcess.start(single)) {
      String servers = "127.0.0.1:" + node.broker().address().getPort();
      assertThat(read(servers)).isEqualTo(saved);
      // Restore points taken during the download are partial, so wait for a complete point.
      awaitBackup(consoles.subList(0, 1));
      try (Admin admin = admin(servers)) {
        admin.deleteTopics(List.of(TOPIC)).all().get();
      }
      Path noted = folder.resolve("s3/data/" + S3Server.BUCKET + "/backup/deleted");
      Eventually.holds(() -> Files.exists(noted), () -> noted);
      restore(single, "--topic orders --bootstrap-server " + servers, 0);
      writeOn(servers, saved);
    }
  }

  private String restore(BrokerSettings node, String options, int exitCode) throws IOException {
    Path file = Files.writeString(folder.resolve("restore.properties"), node.properties());
    Command ran =
        Tools.ofBarnabas(
            "io.barnabas.cli.front.BarnabasCommand",
            Stream.concat(
                    Stream.of("restore", "-c", file.toString()), Stream.of(options.split(" ")))
                .toList());
    assertThat(ran.exitCode()).as("%s", ran).isEqualTo(exitCode);
    return ran.output() + ran.errors();
  }

  /**
   * Commits one record to each partition with the old transactional id. Returns each partition's
   * keys afterwards.
   */
  private static List<List<String>> writeOn(String servers, List<List<String>> before) {
    try (var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", servers, "transactional.id", "load"),
            new StringSerializer(),
            new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      for (int partition = 0; partition < 3; partition++) {
        var _ = producer.send(new ProducerRecord<>(TOPIC, partition, "next", ""));
      }
      producer.flush();
      producer.commitTransaction();
    }
    List<List<String>> after =
        before.stream().map(it -> Stream.concat(it.stream(), Stream.of("next")).toList()).toList();
    Eventually.holds(() -> read(servers).equals(after), () -> read(servers));
    return after;
  }

  /** The committed keys of each partition. */
  private static List<List<String>> read(String servers) {
    List<List<String>> keys = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    try (var consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                servers,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest"),
            new StringDeserializer(),
            new StringDeserializer())) {
      consumer.assign(TransactionalLoad.PARTITIONS);
      Map<TopicPartition, Long> ends = consumer.endOffsets(TransactionalLoad.PARTITIONS);
      Eventually.holds(
          () -> {
            consumer
                .poll(Duration.ofMillis(200))
                .forEach(it -> keys.get(it.partition()).add(it.key()));
            return ends.entrySet().stream()
                .allMatch(it -> consumer.position(it.getKey()) >= it.getValue());
          },
          () -> keys);
    }
    return keys;
  }

  private static Admin admin(String servers) {
    return Admin.create(Map.of("bootstrap.servers", servers));
  }

  private static HttpRequest.Builder request(int port, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
  }

  private static String send(HttpRequest.Builder request) {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client
          .sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
          .thenApply(HttpResponse::body)
          .exceptionally(Throwable::toString)
          .join();
    }
  }
}
