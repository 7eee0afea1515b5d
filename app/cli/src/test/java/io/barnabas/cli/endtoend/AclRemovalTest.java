package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.acls.AclsCommand;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AclRemovalTest {
  @Test
  void pipedAnswersConfirmEveryResource(@TempDir Path folder) {
    Map<String, String> settings =
        Map.of(
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users",
            "User:ANONYMOUS");
    try (TestBroker broker = TestBroker.start(folder, settings)) {
      String grant = " --allow-principal User:ann --consumer --topic t --group g";
      broker.run(AclsCommand::new, "--add" + grant);
      assertThat(broker.runWithInput("yes\nn\n", AclsCommand::new, "--remove" + grant).err())
          .containsOnlyOnce("were not removed");
      assertThat(broker.run(AclsCommand::new, "--list").out()).contains("TOPIC", "GROUP");

      assertThat(broker.runWithInput("y\ny\n", AclsCommand::new, "--remove" + grant).err())
          .isEmpty();

      assertThat(broker.run(AclsCommand::new, "--list").out()).doesNotContain("User:ann");
    }
  }
}
