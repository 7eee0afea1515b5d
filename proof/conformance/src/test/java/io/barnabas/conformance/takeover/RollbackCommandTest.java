package io.barnabas.conformance.takeover;

import static io.barnabas.conformance.takeover.KafkaLife.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code barnabas rollback} between real processes of Barnabas and Apache Kafka. */
@Timeout(900)
@DisabledIfSystemProperty(named = "conformance.kafka", matches = ".+")
class RollbackCommandTest {
  private static final String BARRIER = "run-barnabas-rollback-before-starting-kafka";
  private static final AclBinding ACL =
      new AclBinding(
          new ResourcePattern(ResourceType.TOPIC, "secret", PatternType.LITERAL),
          new AccessControlEntry("User:bob", "*", AclOperation.READ, AclPermissionType.DENY));

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final List<String> written = new ArrayList<>();

  static Command rollBack(BrokerSettings settings, String... options) throws IOException {
    Path file =
        Files.writeString(settings.folder().resolve("rollback.properties"), settings.properties());
    return Tools.ofBarnabas(
        "io.barnabas.cli.front.BarnabasCommand",
        Stream.concat(Stream.of("rollback", "--config", file.toString()), Stream.of(options))
            .toList());
  }

  private static String assertRollsBack(BrokerSettings settings, String... options)
      throws IOException {
    Command run = rollBack(settings, options);
    assertThat(run.exitCode()).as(run.output() + run.errors()).isZero();
    return run.output();
  }

  /** Settings as in the release's sample file, formatted by Kafka. */
  private BrokerSettings formatted(KafkaServer release, boolean hasMetadataDir) throws IOException {
    String clients = "127.0.0.1:" + Ports.free();
    String controller = "127.0.0.1:" + Ports.free();
    boolean isOld = release == KafkaServer.V3_9;
    BrokerSettings settings =
        BrokerSettings.in(folder)
            .forGroups()
            .with("process.roles", "broker,controller")
            .with("listeners", "PLAINTEXT://" + clients + ",CONTROLLER://" + controller)
            .with("advertised.listeners", "PLAINTEXT://" + clients)
            .with("controller.listener.names", "CONTROLLER")
            .with("offsets.topic.replication.factor", "1")
            .with("transaction.state.log.replication.factor", "1")
            .with("transaction.state.log.min.isr", "1")
            .with("transaction.state.log.num.partitions", "2")
            .with(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .with("super.users", "User:ANONYMOUS")
            .with("log.dirs", folder.resolve("data") + "," + folder.resolve("data2"))
            .with(
                "metadata.log.dir", folder.resolve(hasMetadataDir ? "metadata" : "data").toString())
            .with(
                isOld ? "controller.quorum.voters" : "controller.quorum.bootstrap.servers",
                isOld ? "1@" + controller : controller);
    Path file = Files.writeString(folder.resolve("kafka.properties"), settings.properties());
    List<String> format =
        new ArrayList<>(List.of("format", "-t", "4L6g3nShT-eMCtK--X86sw", "-c", "" + file));
    format.addAll(isOld ? List.of() : List.of("--standalone"));
    assertThat(release.make().storageTool(format).exitCode()).isZero();
    return settings;
  }

  /** Writes to all partitions of the topic, with a new idempotent producer. */
  private void write(KafkaLife life, int records, int paddingBytes) {
    try (var producer = life.producer()) {
      int partitions = producer.partitionsFor("orders").size();
      for (int i = 0; i < records; i++) {
        written.add(written.size() + "-".repeat(paddingBytes));
        var _ =
            producer.send(new ProducerRecord<>("orders", i % partitions, null, written.getLast()));
      }
    }
  }

  private void assertKcatReadsAll(BrokerProcess broker) throws IOException {
    Command kcat =
        Command.run(
            "",
            List.of(
                "kcat",
                "-C",
                "-e",
                "-q",
                "-m",
                "30",
                "-b",
                broker.broker().bootstrapServers(),
                "-t",
                "orders"));
    assertThat(kcat.output().lines().sorted().toList())
        .as(kcat.errors())
        .isEqualTo(written.stream().sorted().toList());
  }

  private static void createOrders(KafkaLife life, Map<String, String> configs) {
    get(
        life.admin()
            .createTopics(List.of(new NewTopic("orders", 2, (short) 1).configs(configs)))
            .all());
  }

  private static void assertKafkaRefuses(KafkaServer release, BrokerSettings settings)
      throws IOException {
    try (BrokerProcess kafka = BrokerProcess.launch(settings.madeBy(release.make()))) {
      assertThat(kafka.awaitExit()).isNotZero();
      assertThat(String.join("\n", kafka.stderr())).contains(BARRIER);
    }
  }

  @Test
  void whatWasMadeUnderBarnabasIsThereAfterACrash() throws Exception {
    goThereAndBack(KafkaServer.V4_4, true, 1);
  }

  @ParameterizedTest
  @CsvSource({"V3_9, true", "V3_9, false", "V4_3, true", "V4_4, false"})
  @Tag("long")
  void severalTripsLoseNothing(KafkaServer release, boolean hasMetadataDir) throws Exception {
    goThereAndBack(release, hasMetadataDir, 3);
  }

  private void goThereAndBack(KafkaServer release, boolean hasMetadataDir, int trips)
      throws Exception {
    BrokerSettings settings = formatted(release, hasMetadataDir);
    Map<String, FinalizedVersionRange> levels;
    try (BrokerProcess kafka = release.start(settings);
        KafkaLife life = new KafkaLife(kafka.broker())) {
      createOrders(life, Map.of());
      write(life, 200, 1);
      levels = get(life.admin().describeFeatures().featureMetadata()).finalizedFeatures();
    }
    List<String> groups = new ArrayList<>();
    for (int trip = 1; trip <= trips; trip++) {
      ClusterFacts before;
      try (BrokerProcess barnabas = BrokerProcess.start(settings);
          KafkaLife life = new KafkaLife(barnabas.broker())) {
        barnabas.awaitWarning(Pattern.compile("barnabas rollback"));
        live(life, trip, groups);
        before = ClusterFacts.of(life, groups);
        write(life, 300, 1);
        if (trip != 2) {
          barnabas.kill();
        }
      }
      assertKafkaRefuses(release, settings);
      assertRollsBack(settings);
      assertRollsBack(settings);
      try (BrokerProcess kafka = release.start(settings);
          KafkaLife life = new KafkaLife(kafka.broker())) {
        assertThat(ClusterFacts.of(life, groups)).isEqualTo(before);
        assertThat(get(life.admin().describeAcls(AclBindingFilter.ANY).values()))
            .containsExactly(ACL);
        assertThat(get(life.admin().describeUserScramCredentials().users()))
            .containsExactly("alice");
        assertThat(get(life.admin().describeFeatures().featureMetadata()).finalizedFeatures())
            .isEqualTo(levels);
        life.comeBack();
        life.commitTransaction();
        life.readInGroup("consumer", "classic", 5);
        write(life, 50, 1);
        assertKcatReadsAll(kafka);
      }
    }
  }

  private void live(KafkaLife life, int trip, List<String> groups) {
    Admin admin = life.admin();
    if (trip == 1) {
      life.createTopics();
      life.configure();
      life.produceAllCodecs();
      life.deleteRecords();
      get(admin.createAcls(List.of(ACL)).all());
      get(
          admin
              .alterUserScramCredentials(
                  List.of(
                      new UserScramCredentialUpsertion(
                          "alice",
                          new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096),
                          "secret")))
              .all());
      groups.addAll(List.of("classic", "consumer"));
    }
    get(admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2 + 2 * trip))).all());
    life.commitTransaction();
    life.leaveTransaction();
    groups.forEach(group -> life.readInGroup(group, group, 10));
  }

  @ParameterizedTest
  @EnumSource(names = {"V3_9", "V4_4"})
  @Tag("long")
  void aKafkaThatIsStartedAfterACrashRefusesAndHarmsNothing(KafkaServer release) throws Exception {
    BrokerSettings settings = BrokerSettings.in(folder);
    try (BrokerProcess barnabas = BrokerProcess.start(settings);
        KafkaLife life = new KafkaLife(barnabas.broker())) {
      createOrders(life, Map.of());
      write(life, 100, 1);
      barnabas.kill();
    }
    assertKafkaRefuses(release, settings);
    try (BrokerProcess barnabas = BrokerProcess.start(settings);
        KafkaLife life = new KafkaLife(barnabas.broker())) {
      write(life, 100, 1);
      assertKcatReadsAll(barnabas);
      barnabas.kill();
    }
    assertRollsBack(
        settings,
        release == KafkaServer.V3_9 ? new String[] {"--release-version", "3.9"} : new String[0]);
    try (BrokerProcess kafka = release.start(settings)) {
      assertKcatReadsAll(kafka);
    }
  }

  @Test
  @Tag("long")
  void aTieredTopicIsRefusedUntilItsRecordsAreDownloaded() throws Exception {
    BrokerSettings plain = BrokerSettings.in(folder);
    BrokerSettings settings =
        plain
            .with(
                "remote.storage.url",
                Files.createDirectory(folder.resolve("bucket")).toUri().toString())
            .with("remote.log.manager.task.interval.ms", "200");
    Path log = settings.dataFolder().resolve("orders-0");
    try (BrokerProcess barnabas = BrokerProcess.start(settings);
        KafkaLife life = new KafkaLife(barnabas.broker())) {
      createOrders(
          life,
          Map.of(
              "remote.storage.enable",
              "true",
              "local.retention.bytes",
              "1",
              "segment.bytes",
              "1048576"));
      write(life, 6_000, 1_000);
      Eventually.holds(
          () -> Files.notExists(log.resolve("00000000000000000000.log")),
          () -> "nothing is offloaded");
    }
    Command refused = rollBack(settings);
    assertThat(refused.exitCode()).isOne();
    Matcher remedy =
        Pattern.compile("tiered topics orders\\..* set (\\S+) on each").matcher(refused.output());
    assertThat(remedy.find()).as(refused.output()).isTrue();

    try (BrokerProcess barnabas = BrokerProcess.start(settings)) {
      List<String> alter =
          List.of(
              "--bootstrap-server",
              barnabas.broker().bootstrapServers(),
              "--alter",
              "--topic",
              "orders",
              "--add-config",
              remedy.group(1));
      assertThat(Tools.ofBarnabas("io.barnabas.cli.configs.ConfigsCommand", alter).errors())
          .isEmpty();
      Eventually.holds(
          () ->
              Stream.of(log, log.resolveSibling("orders-1"))
                  .allMatch(it -> Files.notExists(it.resolve("remote-log-checkpoint"))),
          () -> "tiering has not ended");
    }
    assertRollsBack(settings);
    try (BrokerProcess kafka = KafkaServer.V4_4.start(plain)) {
      assertKcatReadsAll(kafka);
    }
  }
}
