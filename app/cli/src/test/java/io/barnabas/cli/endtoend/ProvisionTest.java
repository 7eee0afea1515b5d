package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.acls.AclsCommand;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.cli.front.BarnabasCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProvisionTest {
  private static final String KEPT =
      "{'type': 'topic', 'name': 'o', 'prefixed': true, 'operations': ['Read']}";
  private static final String DENIED =
      "{'type': 'group', 'name': 'g', 'deny': true, 'host': '127.0.0.2', 'operations': ['Read']}";

  private static final Map<String, String> SECURED =
      Map.of(
          "authorizer.class.name",
          "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
          "super.users",
          "User:ANONYMOUS");

  @TempDir Path folder;

  @Test
  void aUserGetsExactlyTheDeclaredAclsAndOthersKeepTheirs() throws IOException {
    try (TestBroker broker = TestBroker.start(folder.resolve("data"), SECURED)) {
      provision(broker, "bob", DENIED);
      provision(broker, "ann", KEPT + "," + DENIED);
      assertThat(acls(broker, "ann"))
          .contains("resourceType=TOPIC, name=o, patternType=PREFIXED")
          .contains("host=*, operation=READ, permissionType=ALLOW")
          .contains("host=127.0.0.2, operation=READ, permissionType=DENY");

      provision(broker, "ann", KEPT);
      assertThat(acls(broker, "ann")).contains("PREFIXED", "ALLOW").doesNotContain("DENY");
      assertThat(acls(broker, "bob")).contains("DENY").doesNotContain("ALLOW");
    }
  }

  @Test
  void aRollbackRemovesTheUsersThatOnlyALaterRevisionDeclared() throws IOException {
    try (TestBroker broker = TestBroker.start(folder.resolve("data"), SECURED)) {
      broker.run(
          ConfigsCommand::new, "--alter --user manual --add-config SCRAM-SHA-512=[password=x]");
      provision(broker, "kept", KEPT, "--earlier-users=keep");
      provision(broker, "added", KEPT, "--earlier-users=forget");

      provision(broker, "byFile", KEPT);
      provision(broker, "ann", KEPT, "--earlier-users=keep");
      provision(broker, "ann", KEPT, "--earlier-users=delete");

      assertThat(broker.run(ConfigsCommand::new, "--describe --entity-type users").out())
          .contains("'ann'", "'kept'", "'manual'", "'byFile'")
          .doesNotContain("added");
      assertThat(broker.run(AclsCommand::new, "--list").out())
          .contains("User:kept")
          .doesNotContain("added");
    }
  }

  @Test
  void aFileIsComparedAppliedAndExported() throws IOException {
    Files.writeString(folder.resolve("shop-login"), "wonderland\r\n");
    String yaml =
        """
        topics:
          orders: {partitions: 2, config: {retention.ms: 2.592e+09, cleanup.policy: [compact, delete], min.cleanable.dirty.ratio: 1}}
          2027:
        users:
          shop:
            secret: shop-login
            acls:
              - {type: Topic, name: orders, operations: [Read, Write]}
          Group:devs:
            acls: [{type: Cluster, operations: DescribeConfigs}]
        """;
    try (TestBroker broker = TestBroker.start(folder.resolve("data"), SECURED)) {
      assertThat(run(broker, yaml).out())
          .contains(
              "topics.orders + create it",
              "users.shop + allow Write on Topic orders",
              "Nothing is changed yet");
      assertThat(run(broker, yaml).out()).contains("+ create it");

      assertThat(run(broker, yaml, "--execute").exitCode()).isZero();
      assertThat(run(broker, yaml).out()).endsWith("There is no difference.\n");

      String edited =
          yaml.replace("2.592e+09", "1000000")
              .replace("partitions: 2", "partitions: 3")
              .replace(", Write", "")
              .replace("  2027:\n", "");
      assertThat(run(broker, edited, "--execute").out())
          .contains(
              "~ partitions: 2 -> 3",
              "~ retention.ms: 2592000000 -> 1000000",
              "- allow Write on Topic orders");
      String exported =
          ToolRun.of(
                  BarnabasCommand::create,
                  "provision",
                  "--export",
                  "--bootstrap-server",
                  broker.server())
              .out();
      assertThat(exported)
          .contains("2027", "retention.ms: \"1000000\"", "Group:devs")
          .doesNotContain("Write");
      assertThat(run(broker, exported).out()).isEqualTo("There is no difference.\n");
    }
  }

  @Test
  void aliasesAreResolvedAndNamesStayAsTyped() throws IOException {
    String yaml =
        """
        x-name: &pay payments.v2
        topics:
          1.10: &usual {partitions: 2, config: {retention.ms: 5000}}
          no: {<<: *usual, partitions: 3}
        users:
          shop:
            acls:
              - {type: Topic, name: *pay, deny: true, operations: All}
              - {type: Topic, name: 0123, operations: Read}
        """;
    try (TestBroker broker = TestBroker.start(folder.resolve("data"), SECURED)) {
      assertThat(run(broker, yaml, "--execute").out())
          .contains(
              "topics.1.10 + create",
              "topics.no + create it with {retention.ms=5000}",
              "deny All on Topic payments.v2",
              "Read on Topic 0123");
      assertThat(run(broker, "users: {shop: }").out()).contains("no difference");
      assertThat(run(broker, "topics: {no: {config: {retention.ms: 7d}}, a b: }").err())
          .contains("topics.no failed", "topics.a b failed");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          topic: {a: {}}                                    | neither topics nor users
          topics: {a: {partition: 3}}                       | topics.a: partition is not one of
          topics: {a: {partitions: many}}                   | topics.a: partitions has the wrong type
          topics: {a: {partitions: 0}}                      | 1 or more
          topics: {a: {}, a: {}}                            | duplicate key a
          topics: {a: {config: {retention.ms: }}}           | each config needs a value
          topics: {a: [}                                    | line 1
          users: {u: {password: x}}                         | users.u: password is not one of
          users: {u: {acls: [{type: Topic, operations: [Read]}]}} | needs a name
          users: {u: {acls: {type: Cluster, operations: Raed}}} | is not one of [
          topics: &all {a: *all}                            | not YAML
          """)
  void aMistakeIsNamedBeforeTheClusterIsAsked(String yaml, String reason) throws IOException {
    Path file = Files.writeString(folder.resolve("bad.yaml"), yaml);

    ToolRun run = ToolRun.of(BarnabasCommand::create, "provision", "--execute", "" + file);

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains(reason);
  }

  private ToolRun run(TestBroker broker, String yaml, String... options) throws IOException {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), yaml);
    return ToolRun.of(
        BarnabasCommand::create,
        Stream.concat(
                Stream.of(
                    "provision",
                    "--bootstrap-server",
                    broker.server(),
                    "--secrets=" + folder,
                    "" + file),
                Stream.of(options))
            .toArray(String[]::new));
  }

  /** Uses PATH as the password variable, since any non-empty variable works. */
  private void provision(TestBroker broker, String user, String acls, String... options)
      throws IOException {
    String json =
        "{'topics': [], 'users': [{'name': '%s', 'passwordVariable': 'PATH', 'acls': [%s]}]}"
            .formatted(user, acls);
    Path file = Files.write(folder.resolve("declared.json"), List.of(json.replace('\'', '"')));
    ToolRun run =
        ToolRun.of(
            BarnabasCommand::create,
            Stream.concat(
                    Stream.of(
                        "provision", "--execute", "--bootstrap-server", broker.server(), "" + file),
                    Stream.of(options))
                .toArray(String[]::new));
    assertThat(run.exitCode()).as("%s", run).isZero();
  }

  private static String acls(TestBroker broker, String user) {
    return broker.run(AclsCommand::new, "--list --principal User:" + user).out();
  }
}
