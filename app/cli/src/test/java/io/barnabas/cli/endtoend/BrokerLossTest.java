package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.front.BarnabasCommand;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.console.alert.Alert;
import io.barnabas.console.alert.Watch;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.history.HistoryAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
class BrokerLossTest {
  @TempDir Path folder;

  /** Numbers the history files, so that no Watch inherits an earlier one's alerts. */
  private int watches;

  @Test
  void theChartsHookHearsWhichBrokerIsDown() throws IOException {
    try (TestController controller = new TestController(folder);
        TestBroker first = controller.broker(1)) {
      try (TestBroker _ = controller.broker(2)) {
        assertThat(down(first)).isEmpty();
      }
      String down;
      do {
        down = down(first);
      } while (down.isEmpty());
      assertThat(down).isEqualTo("2");
    }
  }

  @Test
  void theChartAppliesTopicsWithoutABrokerThatIsDown() throws IOException {
    try (TestController controller = new TestController(folder);
        TestBroker first = controller.broker(0)) {
      controller.broker(1).close();
      assertThat(pod(first, "await --brokers 2 --fenced-wait 0")).isEmpty();
    }
  }

  private String down(TestBroker at) throws IOException {
    return pod(at, "down");
  }

  private String pod(TestBroker at, String command) throws IOException {
    Path settings = Files.writeString(folder.resolve("client.properties"), "");
    List<String> arguments =
        new ArrayList<>(
            List.of("pod", "--bootstrap-server=" + at.server(), "--command-config=" + settings));
    arguments.addAll(List.of(command.split(" ", -1)));
    ToolRun run = ToolRun.of(BarnabasCommand::create, arguments.toArray(String[]::new));
    assertThat(run.exitCode()).as("%s", run).isZero();
    return run.out().strip();
  }

  @Test
  void anUncleanElectionRaisesAnAlertButNotAgainAfterARestart() throws IOException {
    try (TestController controller = new TestController(folder)) {
      try (TestBroker witness = controller.broker(3)) {
        try (TestBroker _ = controller.broker(1);
            TestBroker _ = controller.broker(2)) {
          witness.run(
              TopicsCommand::new,
              "--create --topic t --replica-assignment 1:2 --config unclean.leader.election.enable=true");
        }
        assertThat(alerts(witness)).doesNotContain("UNCLEAN_ELECTION");
        // Broker 2 stopped first, so it is out of sync.
        try (TestBroker _ = controller.broker(2)) {
          while (!alerts(witness).contains("UNCLEAN_ELECTION")) {
            witness.run(TopicsCommand::new, "--describe");
          }
        }
      }
      try (TestBroker restarted = controller.broker(3);
          TestBroker added = controller.broker(4)) {
        assertThat(alerts(restarted)).doesNotContain("UNCLEAN_ELECTION");
        assertThat(alerts(added)).doesNotContain("UNCLEAN_ELECTION");
      }
    }
  }

  private List<String> alerts(TestBroker at) {
    HistoryAddress history = new HistoryAddress("", folder, folder.resolve("console" + watches++));
    try (Clients clients = new Clients(at.observed()::connect);
        Watch watch = new Watch(at.observed(), clients, history, List.of(), "", List.of())) {
      watch.checkBroker();
      return watch.alerts().stream().map(Alert::kind).toList();
    }
  }
}
