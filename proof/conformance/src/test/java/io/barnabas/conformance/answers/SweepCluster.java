package io.barnabas.conformance.answers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.SaslAuthenticateRequest;
import io.barnabas.protocol.message.SaslHandshakeRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A Kafka or Barnabas cluster that many sequences share. Node 1 is the controller and hosts every
 * coordinator, and no timer changes any state between two requests, so equal requests have equal
 * results.
 */
final class SweepCluster implements Interview.Brokers, AutoCloseable {
  static final Path FOLDER = Path.of("src", "test", "resources", "sweep");

  private static final Pattern CHANGES_METADATA =
      Pattern.compile(
          "(Create|Delete)(Topics|Acls|Partitions)|.*AlterConfigs|Alter(Client|User|Partition).*|Elect.*|(Create|Renew|Expire)Delegation.*");

  /**
   * A fixed wait, because no request shows when the records of a closed share session are released.
   */
  private static final int RELEASE_MS = 30;

  private static final int RESPONSE_MS = Integer.getInteger("sweep.timeout.ms", 30_000);

  private final List<BrokerProcess> nodes = new ArrayList<>();
  private final List<Broker> withLogin = new ArrayList<>();

  private final Path folder;

  private SweepCluster(Path folder) {
    this.folder = folder;
  }

  static SweepCluster start(Make make, int count, Path folder) throws IOException {
    SweepCluster cluster = new SweepCluster(folder);
    Script setup = Script.read(FOLDER.resolve("cluster.txt"));
    String controller = "127.0.0.1:" + Ports.free();
    try {
      for (int id = 1; id <= count; id++) {
        BrokerSettings node =
            setup.configure(BrokerSettings.in(folder.resolve("node-" + id)).madeBy(make));
        cluster.launch(id, node, controller);
      }
      for (int id = 1; id <= count; id++) {
        cluster.await(
            "DescribeCluster 0 at " + id + " {}", it -> it.split("brokerId", -1).length > count);
      }
      try (Interview interview = new Interview(cluster, "", List.of())) {
        for (Script.Entry entry : setup.questions()) {
          assertThat(interview.ask(entry.question().toString()))
              .as(entry.text())
              .doesNotContain("errorCode");
        }
      }
      return cluster;
    } catch (IOException | RuntimeException | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  private void launch(int id, BrokerSettings common, String controller) throws IOException {
    withLogin.add(Broker.at(Ports.free()));
    BrokerSettings node =
        common
            .with("node.id", "" + id)
            .with("broker.rack", "rack" + id)
            .with("process.roles", id == 1 ? "broker,controller" : "broker")
            .with("controller.quorum.voters", "1@" + controller)
            .with(
                "listeners",
                common.configs().get("listeners")
                    + ",LOGIN://"
                    + withLogin.getLast().bootstrapServers()
                    + (id == 1 ? ",CONTROLLER://" + controller : ""));
    Path file =
        Files.writeString(
            Files.createDirectories(node.folder()).resolve("broker.properties"), node.properties());
    Command format =
        node.make()
            .storageTool(List.of("format", "-t", "4L6g3nShT-eMCtK--X86sw", "-c", file.toString()));
    assertThat(format.exitCode()).as(format.toString()).isZero();
    nodes.add(BrokerProcess.start(node));
  }

  int size() {
    return nodes.size();
  }

  ServedVersions versions() throws IOException {
    return ServedVersions.of(nodes.getFirst().broker());
  }

  @Override
  public Wire connect(Question.Route route) throws IOException {
    if (route.user().isEmpty()) {
      return Wire.to(nodes.get(route.node() - 1).broker(), RESPONSE_MS);
    }
    Wire wire = Wire.to(withLogin.get(route.node() - 1), RESPONSE_MS);
    wire.call(ApiKey.SASL_HANDSHAKE, 1, new SaslHandshakeRequest().mechanism("PLAIN"));
    wire.call(
        ApiKey.SASL_AUTHENTICATE,
        2,
        new SaslAuthenticateRequest().authBytes(UTF_8.encode("\0" + route.user() + "\0secret")));
    return wire;
  }

  /**
   * Waits for work that follows the response: brokers applying metadata, and coordinators writing
   * markers.
   */
  @Override
  public void settle(Question question, Aliases aliases) throws IOException {
    JsonNode fields = question.fields();
    if (question.api() == ApiKey.END_TXN) {
      String id = aliases.valueOf(fields.path("transactionalId").asText());
      await(
          "DescribeTransactions 0 {transactionalIds: ['" + id + "']}",
          it -> !it.contains("Prepare"));
    } else if (fields.path("shareSessionEpoch").asInt() == -1) {
      Interview.pause(RELEASE_MS);
    } else if ((CHANGES_METADATA.matcher(question.api().apiName()).matches()
            && !fields.path("validateOnly").asBoolean())
        || (question.api() == ApiKey.METADATA
            && fields.path("allowAutoTopicCreation").asBoolean(true))) {
      awaitMetadata();
      if (question.route().name().matches("compaction|retention")) {
        age(question, aliases);
      }
    }
  }

  /** Runs the work that a config change's connection is named after, on a topic of node 1. */
  private void age(Question change, Aliases aliases) throws IOException {
    JsonNode fields = change.fields();
    String topic = aliases.valueOf(fields.findPath("resourceName").asText());
    try (Interview interview = new Interview(this, "", List.of())) {
      LogAging log = new LogAging(interview, folder.resolve("node-1", "data"), topic);
      if (change.route().name().equals("compaction")) {
        log.compact();
      } else {
        log.expire(fields.findPath("name").asText(), fields.findPath("value").asLong());
      }
    }
  }

  /**
   * Sets and removes a dummy quota as a barrier. A broker that shows the removal has applied all
   * changes made before the quota was set.
   */
  private void awaitMetadata() throws IOException {
    String entity = "{entityType: 'client-id', %s: '" + Aliases.newPrefix() + "'}";
    try (Interview interview = withoutSettling()) {
      for (boolean removes : List.of(false, true)) {
        interview.ask(
            "AlterClientQuotas 1 {entries: [{entity: [%s], ops: [{key: 'request_percentage', value: 1, remove: %s}]}]}"
                .formatted(entity.formatted("entityName"), removes));
        for (int id = 1; id <= size(); id++) {
          await(
              interview,
              "DescribeClientQuotas 1 at %d {components: [%s]}"
                  .formatted(id, entity.formatted("match")),
              it -> it.contains("values") != removes);
        }
      }
    }
  }

  @SuppressWarnings("UnnecessaryMethodReference") // the method reference leaves out settle()
  private Interview withoutSettling() {
    return new Interview(this::connect, "", List.of());
  }

  private void await(String question, Predicate<String> isDone) throws IOException {
    try (Interview interview = withoutSettling()) {
      await(interview, question, isDone);
    }
  }

  private static void await(Interview interview, String question, Predicate<String> isDone)
      throws IOException {
    long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    for (String answer = interview.ask(question);
        !isDone.test(answer);
        answer = interview.ask(question)) {
      assertThat(System.nanoTime()).as("%s still gives %s", question, answer).isLessThan(endNs);
      Interview.pause(3);
    }
  }

  @Override
  public void close() throws IOException {
    for (BrokerProcess node : nodes.reversed()) {
      node.kill();
    }
  }
}
