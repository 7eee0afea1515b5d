package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.demo.DemoCommand;
import io.barnabas.cli.topics.TopicsCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoTest {
  @Test
  void leftover_topics_are_reported_with_a_command_that_deletes_only_them(@TempDir Path folder) {
    try (TestBroker broker = TestBroker.start(folder)) {
      broker.run(TopicsCommand::new, "--create --topic demo-payments");
      broker.run(TopicsCommand::new, "--create --topic demo-of-a-user");

      ToolRun demo = ToolRun.of(DemoCommand::new, "--bootstrap-server", broker.server());

      assertThat(demo.exitCode()).isEqualTo(1);
      assertThat(demo.err()).contains("demo-payments already exists", "another demo is running");
      broker.run(TopicsCommand::new, demo.err().substring(demo.err().indexOf("--delete")).strip());
      assertThat(broker.run(TopicsCommand::new, "--list --exclude-internal").out().lines())
          .containsExactly("demo-of-a-user");
    }
  }

  @Test
  void the_command_for_leftover_topics_logs_in_as_the_demo_did(@TempDir Path folder)
      throws IOException {
    String login = Files.writeString(folder.resolve("client.properties"), "").toString();
    try (TestBroker broker = TestBroker.start(folder.resolve("broker"))) {
      broker.run(TopicsCommand::new, "--create --topic demo-payments");

      ToolRun demo =
          ToolRun.of(
              DemoCommand::new, "--bootstrap-server", broker.server(), "--command-config", login);

      assertThat(demo.err()).contains(" --command-config " + login + " --delete");
    }
  }
}
