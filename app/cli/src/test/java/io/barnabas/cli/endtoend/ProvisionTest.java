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

class ProvisionTest {
  private static final String KEPT =
      "{'type': 'topic', 'name': 'o', 'prefixed': true, 'operations': ['Read']}";
  private static final String DENIED =
      "{'type': 'group', 'name': 'g', 'deny': true, 'host': '127.0.0.2', 'operations': ['Read']}";

  @TempDir Path folder;

  @Test
  void aUserGetsExactlyTheDeclaredAclsAndOthersKeepTheirs() throws IOException {
    Map<String, String> settings =
        Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:ANONYMOUS");
    try (TestBroker broker = TestBroker.start(folder.resolve("data"), settings)) {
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
    Map<String, String> settings =
        Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:ANONYMOUS");
    try (TestBroker broker = TestBroker.start(folder.resolve("data"), settings)) {
      broker.run(
          ConfigsCommand::new, "--alter --user manual --add-config SCRAM-SHA-512=[password=x]");
      provision(broker, "kept", KEPT);
      provision(broker, "added", KEPT, "--earlier-users=forget");

      provision(broker, "ann", KEPT);
      provision(broker, "ann", KEPT, "--earlier-users=delete");

      assertThat(broker.run(ConfigsCommand::new, "--describe --entity-type users").out())
          .contains("'ann'", "'kept'", "'manual'")
          .doesNotContain("added");
      assertThat(broker.run(AclsCommand::new, "--list").out())
          .contains("User:kept")
          .doesNotContain("added");
    }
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
                    Stream.of("provision", "--bootstrap-server", broker.server(), "" + file),
                    Stream.of(options))
                .toArray(String[]::new));
    assertThat(run.exitCode()).as("%s", run).isZero();
  }

  private static String acls(TestBroker broker, String user) {
    return broker.run(AclsCommand::new, "--list --principal User:" + user).out();
  }
}
