package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.ToolRun;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.cli.groups.ConsumerGroupsCommand;
import io.barnabas.cli.mirrors.ClusterMirrorsCommand;
import io.barnabas.cli.producer.ConsoleProducerCommand;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Serializer;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each test has a link of its own, and topics that begin with the link's name. */
@Timeout(120)
@Tag("slow")
class ClusterMirrorsTest {
  private static TestBroker source;
  private static TestBroker destination;

  @BeforeAll
  static void start(@TempDir Path folder) {
    Map<String, String> small =
        Map.of("offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1");
    source = TestBroker.start(folder.resolve("source"), small);
    destination = TestBroker.start(folder.resolve("destination"), small);
  }

  @AfterAll
  static void stop() {
    destination.close();
    source.close();
  }

  /** Returns stdout and stderr, with single spaces between columns. */
  private static String run(TestBroker broker, int exitCode, String arguments) {
    ToolRun run = broker.run(ClusterMirrorsCommand::new, arguments);
    assertThat(run.exitCode()).as("%s: %s", arguments, run).isEqualTo(exitCode);
    return (run.out() + run.err()).replaceAll(" *\t", " ");
  }

  private static String does(String linkAndArguments) {
    return run(destination, 0, "--mirror " + linkAndArguments);
  }

  private static String fails(String linkAndArguments) {
    return run(destination, 1, "--mirror " + linkAndArguments);
  }

  private static String from(TestBroker broker) {
    return " --config mirror.sync.interval.ms=200 --config bootstrap.servers=" + broker.server();
  }

  private static void awaitDescribed(String link, String part) {
    String seen = "";
    for (int i = 0; i < 600 && !seen.contains(part); i++) {
      LockSupport.parkNanos(50_000_000); // poll interval
      seen =
          destination
              .run(ClusterMirrorsCommand::new, "--describe --partitions --mirror " + link)
              .out()
              .replaceAll(" *\t", " ");
    }
    assertThat(seen).contains(part);
  }

  private static void write(TestBroker broker, String topic, int records) {
    ToolRun run =
        broker.runWithInput("x\n".repeat(records), ConsoleProducerCommand::new, "--topic " + topic);
    assertThat(run.exitCode()).as(run.err()).isZero();
  }

  /** Opens a transaction on the source. Closing the returned client aborts it. */
  private static Barnabas openTransaction(String topic) {
    Barnabas client = Barnabas.connect(source.server());
    Producer<String, String> producer =
        Producer.open(
            client.cluster(),
            ClientProperties.of("transactional.id", topic),
            Serializer.string(),
            Serializer.string());
    producer.beginTransaction();
    var _ = producer.send(new ProducerRecord<>(topic, "open"));
    producer.flush();
    return client;
  }

  @Test
  void topicsAreCutOverInStagesAndEveryCommandCanBeRepeated() throws IOException {
    write(source, "m.a", 3);
    write(source, "m.b", 2);
    for (String command :
        List.of(
            "--create --topics m.a" + from(source),
            "--start --topics m[.].*",
            "--alter --throttle 5000000",
            "--pause",
            "--resume",
            "--cutover --exclude m.b")) {
      does("m " + command);
      does("m " + command);
    }
    write(destination, "m.a", 1);
    assertThat(does("m --describe"))
        .contains(
            "m.a PROMOTED 1", "m.b MIRRORING 1 100% 0", "mirror.throttle.bytes.per.second=5000000");
    assertThat(
            new ObjectMapper()
                .readTree(does("m --describe --json"))
                .at("/0/topics/1/partitions/0/destinationOffset")
                .asInt())
        .isEqualTo(2);
    assertThat(run(destination, 0, "--list")).contains("m 2 1 ", source.server());
    assertThat(fails("m --delete")).contains("m.b");
    assertThat(fails("m --cutover --cancel")).contains("too late, copying has ended for m.a");
    assertThat(does("m --verify --all-records")).contains("Records that are equal: 5.", "agree");
    assertThat(does("m --cutover")).contains("Writable: m.a, m.b", "Topics compared: 2.");
    assertThat(does("m --delete")).contains("Deleted").doesNotContain("Left at the source");
    assertThat(does("m --delete")).contains("no link");
    assertThat(fails("m --describe")).contains("there is no link 'm'");
  }

  @Test
  void aLinkThatReachedItsSourceIsCorrectedWithAlter() {
    write(source, "typo.a", 1);
    assertThat(fails("typo --create --topics tpyo.a" + from(source))).contains("tpyo.a");
    assertThat(fails("typo --create --topics typo.a" + from(source)))
        .contains("other settings", "--alter");
    assertThat(does("typo --alter --topics typo.a")).contains("Mirroring: typo.a");
  }

  @Test
  void anOpenTransactionHoldsACutoverBackAndAFailoverReportsIt() {
    try (Barnabas _ = openTransaction("t.a")) {
      does("t --create --topics t.a" + from(source));
      var waiting =
          CompletableFuture.supplyAsync(() -> fails("t --cutover"), Thread::startVirtualThread);
      awaitDescribed("t", "transaction");
      assertThat(fails("t --cutover --timeout 0"))
          .contains("timed out", "transaction", "stays pending");
      does("t --cutover --cancel");
      assertThat(waiting.join()).contains("called off");
      does("t --cutover --cancel");

      assertThat(List.of(does("t --failover"), does("t --stop")))
          .allSatisfy(
              it -> assertThat(it).contains("t.a 0 1 1 0 1", "counted in each partition: 1."));
      write(destination, "t.a", 1);
      assertThat(fails("t --cutover")).contains("records may be missing");
    }
  }

  @Test
  void aFailoverOfSomeTopicsListsTheGroupsThatWereNotCopied() {
    write(source, "part.a", 3);
    write(source, "part.b", 1);
    does("part --create --topics part.*" + from(source));
    awaitDescribed("part", "part.a 0 3 3 0 COPYING");
    String reset = "--reset-offsets --execute --group early --topic part.a --to-offset ";
    assertThat(destination.run(ConsumerGroupsCommand::new, reset + 3).exitCode()).isZero();
    assertThat(source.run(ConsumerGroupsCommand::new, reset + 1).exitCode()).isZero();
    awaitDescribed("part", "group early");

    assertThat(does("part --failover --topics part.a")).contains("Not copied:", "group early");
  }

  @Test
  void aRefusalTellsOfAnEarlierCutoverThatIsPending() {
    try (Barnabas _ = openTransaction("pending.a")) {
      does("pending --create --topics pending.a" + from(source));
      assertThat(fails("pending --cutover --timeout 0")).contains("stays pending");
      source.run(TopicsCommand::new, "--delete --topic pending.a");
      write(source, "pending.a", 1);
      awaitDescribed("pending", "FAILED");

      assertThat(fails("pending --cutover"))
          .contains("stays pending")
          .doesNotContain("changed nothing");
    }
  }

  @Test
  void aCutoverComparesTopicsThatTheLinkNoLongerSelects() {
    write(source, "n.a", 3);
    does("n --create --topics n.a" + from(source));
    does("n --alter --topics n.none.*");

    assertThat(does("n --cutover")).contains("Writable: n.a", "Topics compared: 1.");
  }

  @Test
  void aFailbackNamesWhatItSetsAside() {
    write(source, "f.a", 3);
    does("f --create --topics f.a" + from(source));
    awaitDescribed("f", "f.a 0 3 3 0 COPYING");
    does("f --failover");
    write(source, "f.a", 2);
    run(source, 0, "--mirror back --create --topics f[.]none.*" + from(destination));
    for (String narrowing : List.of("", " --exclude f.a", " --topics f.*")) {
      assertThat(run(source, 1, "--mirror back --failback" + narrowing))
          .doesNotContain("Set aside");
    }
    run(source, 0, "--mirror back --alter --topics f[.].*");

    assertThat(run(source, 0, "--mirror back --failback --topics f.*"))
        .contains("f.a-0: offsets 3 to 4", "Mirroring: f.a");
    assertThat(run(source, 0, "--mirror back --failback --topics f.*")).doesNotContain("Set aside");
    run(source, 0, "--mirror back --cutover");
    write(source, "f.a", 1);
  }

  @Test
  void aFailedPartitionRefusesACutoverUntilItIsRecovered() {
    write(source, "r.a", 3);
    does("r --create --topics r.a" + from(source));
    awaitDescribed("r", "r.a 0 3 3 0 COPYING");
    source.run(TopicsCommand::new, "--delete --topic r.a");
    write(source, "r.a", 1);
    awaitDescribed("r", "FAILED");

    assertThat(fails("r --describe")).contains("r.a-0 failed: ");
    assertThat(fails("r --cutover")).contains("--recover", "changed nothing");
    assertThat(does("r --recover")).contains("r.a-0: offsets 0 to 2");
    assertThat(does("r --recover")).contains("No partition reports a failure");
    awaitDescribed("r", "r.a 0 1 1 0 COPYING");
  }

  @Test
  void aWrongPasswordAndALostSourceAreNamedAndCanBeCorrected(@TempDir Path folder)
      throws IOException {
    String login =
        "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"ann\" password=\"%s\" user_ann=\"secret1\";";
    Path file = folder.resolve("source.properties");
    String server;
    try (TestBroker secured =
        TestBroker.start(
            folder.resolve("data"),
            Map.of(
                "listener.security.protocol.map",
                "PLAINTEXT:SASL_PLAINTEXT",
                "inter.broker.listener.name",
                "PLAINTEXT",
                "sasl.enabled.mechanisms",
                "PLAIN",
                "sasl.mechanism.inter.broker.protocol",
                "PLAIN",
                "listener.name.plaintext.plain.sasl.jaas.config",
                login.formatted("secret1")))) {
      server = secured.server();
      String text =
          "\uFEFFbootstrap.servers = "
              + server
              + " \r\nacks=all\r\nsecurity.protocol=SASL_PLAINTEXT\r\nsasl.mechanism=PLAIN\r\nsasl.jaas.config="
              + login;
      for (String action : List.of("--create", "--alter")) {
        Files.writeString(file, text.formatted("secret2"));
        assertThat(fails("p " + action + " --mirror-config " + file))
            .contains("password", "keeps trying")
            .doesNotContain("secret", "timed out");
        Files.writeString(file, text.formatted("secret1"));
        assertThat(does("p " + action + " --mirror-config " + file))
            .contains("reaches cluster", "acks");
      }
      assertThat(does("p --describe") + does("p --describe --json"))
          .contains("[hidden]")
          .doesNotContain("secret");
    }
    assertThat(fails("gone --create --config bootstrap.servers=" + server))
        .contains(server)
        .doesNotContain("timed out");
    does("p --delete");
    does("gone --delete");
  }

  @Test
  void mistakesChangeNothing() {
    write(source, "x.a", 1);
    write(source, "x.own", 1);
    write(destination, "x.own", 1);
    assertThat(fails("x --create" + from(destination))).contains("names this cluster itself");
    assertThat(fails("x --create --topics x.a,x.own" + from(source)))
        .contains("Not copied:", "not mirrored: x.own");
    Map.of(
            "--failover --topics ,",
            "--topics is empty",
            "--failover --topics x.a,x.typo",
            "'x.typo' matches no topic",
            "--failover --exclude x.typo",
            "'x.typo' matches no topic",
            "--failover --exclude .*",
            "has no topics",
            "--failover --topics *",
            "Invalid regular expression",
            "--failover --cancel",
            "--cancel does not go with --failover",
            "--failover --describe",
            "does not go with",
            "--delete --topics x.a",
            "does not go with",
            "--alter --config mirror.topics.include",
            "NAME=VALUE",
            "--alter --config ssl.truststore.location=absent.jks",
            "absent.jks")
        .forEach(
            (command, message) ->
                assertThat(fails("x " + command)).contains(message).doesNotContain("Exception"));
    for (String list :
        List.of(
            "topics.exclude=a;b",
            "topics.include=a，b",
            "topics.include='a'",
            "groups.exclude=\"a,b\"")) {
      assertThat(fails("x --alter --config mirror." + list)).contains("separate names by commas");
    }
    assertThat(fails("x --start --topics a;b")).contains("separate names by commas");
    assertThat(fails("x --failover --exclude ,")).contains("--exclude is empty");
    assertThat(fails("x --describe"))
        .contains("x.a MIRRORING", "topic x.own")
        .doesNotContain("caught up");
  }

  @Test
  void aTopicInTheWayRefusesACutoverUntilItIsExcludedAndStrandedRecordsAreNamed() {
    List.of("e.a", "e.early").forEach(it -> write(source, it, 2));
    write(destination, "e.early", 1);
    does("e --create --topics e[.].*" + from(source));

    assertThat(fails("e --verify")).contains("topic e.early: a topic of this name exists here");
    assertThat(fails("e --cutover")).contains("topic e.early", "changed nothing");
    assertThat(fails("e --cutover --topics e.early")).contains("exists here");
    assertThat(does("e --cutover --exclude e.early --keep-source-writable"))
        .contains("Cutover complete");

    does("e --alter --exclude e.early");
    write(source, "e.a", 3);
    String stranded = "partition e.a-0: the offsets 2 to 4 are stranded";
    awaitDescribed("e", stranded);
    for (String action : List.of("--describe", "--verify", "--cutover")) {
      assertThat(fails("e " + action)).contains(stranded);
    }
    assertThat(fails("e --delete")).contains(stranded, "not deleted", "--force");
    assertThat(does("e --delete --force")).contains(stranded, "Deleted link");
  }

  @Test
  void aCutoverLocksTheSourceAndTheRefusalsRemedyUnlocksIt() {
    write(source, "l.a", 1);
    does("l --create --topics l.a" + from(source));

    assertThat(does("l --cutover")).contains("source: it refuses writes to l.a");

    ToolRun refused = source.runWithInput("x\n", ConsoleProducerCommand::new, "--topic l.a");
    String remedy = "--alter --topic l.a --delete-config read.only";
    assertThat(refused.err()).contains(remedy);
    assertThat(does("l --delete")).doesNotContain("Left at the source");
    assertThat(source.run(ConfigsCommand::new, remedy).exitCode()).isZero();
    write(source, "l.a", 1);
  }

  @Test
  void aTopicThatWasFailedOverBecauseItIsGoneHoldsNoOtherBack() {
    List.of("g.a", "g.gone").forEach(it -> write(source, it, 1));
    does("g --create --topics g[.].*" + from(source));
    source.run(TopicsCommand::new, "--delete --topic g.gone");
    does("g --failover --topics g.gone");

    assertThat(does("g --cutover")).contains("Not cut over", "g.gone", "Cutover complete");
    does("g --delete");
  }

  @Test
  void aTopicThatTheSourceLacksIsCreatedAndADescriptionTellsWhenThatChanges() {
    write(source, "d.orders", 1);
    does("d --create --topics d[.].*" + from(source));

    write(destination, "d.orders-dlt", 1);
    awaitDescribed("d", "caught up");

    write(source, "d.orders-dlt", 1);
    awaitDescribed("d", "it differs from its source");
    assertThat(fails("d --describe")).contains("topic d.orders-dlt").doesNotContain("caught up");
  }

  @Test
  void schemasMoveWithTheLastTopicsAndComeBackUnlessThatWouldDropSome(@TempDir Path folder) {
    try (TestBroker east = TestBroker.start(folder.resolve("east"), Map.of());
        TestBroker west = TestBroker.start(folder.resolve("west"), Map.of())) {
      List.of("a", "b", "_schemas").forEach(it -> write(east, it, 1));
      run(west, 0, "--mirror e --create --topics a,b" + from(east));
      run(west, 0, "--mirror e --verify");

      assertThat(run(west, 0, "--mirror e --failover --exclude b"))
          .contains("Writable: a\n", "registry stays read-only");
      assertThat(run(west, 0, "--mirror e --failover --topics b"))
          .contains("Writable: _schemas, b\n");
      run(west, 0, "--mirror e --delete");

      run(east, 0, "--mirror w --create --topics a.*" + from(west));
      run(east, 0, "--mirror w --failback");
      assertThat(run(east, 0, "--mirror w --failover --topics a"))
          .contains("Writable: _schemas, a\n");
      run(east, 0, "--mirror w --delete");

      write(west, "_schemas", 1);
      run(west, 0, "--mirror e --create --topics a.*" + from(east));
      run(west, 0, "--mirror e --failback");
      assertThat(run(west, 0, "--mirror e --verify")).contains("schemas of its own");
    }
  }

  @Test
  void anExclusionReleasesAPendingCutover() {
    write(source, "s.a", 1);
    try (Barnabas _ = openTransaction("s.stuck")) {
      does("s --create --topics s[.].*" + from(source));
      fails("s --cutover --timeout 0");
      assertThat(fails("s --cutover --topics s.a --timeout 0")).contains("Pending too", "s.stuck");

      assertThat(does("s --cutover --exclude s.stuck")).contains("Called off", "Writable: s.a");

      assertThat(does("s --describe")).contains("s.stuck MIRRORING");
    }
  }
}
