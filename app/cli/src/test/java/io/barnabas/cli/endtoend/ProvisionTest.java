package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.acls.AclsCommand;
import io.barnabas.cli.front.BarnabasCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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

  /** Uses PATH as the password variable, since any non-empty variable works. */
  private void provision(TestBroker broker, String user, String acls) throws IOException {
    String json =
        "{'topics': [], 'users': [{'name': '%s', 'passwordVariable': 'PATH', 'acls': [%s]}]}"
            .formatted(user, acls);
    Path file = Files.write(folder.resolve("declared.json"), List.of(json.replace('\'', '"')));
    ToolRun run =
        ToolRun.of(
            BarnabasCommand::create, "provision", "--bootstrap-server", broker.server(), "" + file);
    assertThat(run.exitCode()).as("%s", run).isZero();
  }

  private static String acls(TestBroker broker, String user) {
    return broker.run(AclsCommand::new, "--list --principal User:" + user).out();
  }
}
