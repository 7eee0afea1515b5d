package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.cli.ToolRun;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.cli.front.BarnabasCommand;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.HostDefaults;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DrainTest {
  @TempDir Path folder;

  /** The balancer takes no step, so the broker keeps its replica. */
  @Test
  @Tag("long")
  @Timeout(180)
  void aDrainThatIsCancelledMeanwhileFails() throws IOException {
    String address;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    Map<String, String> own = node(9, "controller", address);
    own.put("listeners", "C://" + address);
    BrokerProcess controller =
        BrokerProcess.start(
            BrokerConfig.parse(own, new HostDefaults(1, folder.resolve("9").toString())));
    try (TestBroker first = TestBroker.start(folder.resolve("1"), node(1, "broker", address));
        TestBroker second = TestBroker.start(folder.resolve("2"), node(2, "broker", address))) {
      var created = second.run(TopicsCommand::new, "--create --topic t --replica-assignment 2");
      assertThat(created.exitCode()).as("%s", created).isZero();

      var drain = CompletableFuture.supplyAsync(() -> drain(first, "--broker=2"));
      String describe = "--describe --entity-type brokers --entity-default";
      while (!first.run(ConfigsCommand::new, describe).out().contains("drain.brokers=2")) {
        assertThat(drain).isNotDone();
      }
      assertThat(drain(first, "--cancel").exitCode()).isZero();

      assertThat(drain.join().exitCode()).isEqualTo(1);
      assertThat(drain.join().err()).contains("the drain of [2] was cancelled meanwhile");
      assertThat(drain.join().out()).doesNotContain("may be stopped");
    } finally {
      controller.stop();
    }
  }

  private static Map<String, String> node(int id, String role, String controller) {
    return new HashMap<>(
        Map.of(
            "node.id", "" + id,
            "process.roles", role,
            "controller.listener.names", "C",
            "controller.quorum.voters", "9@" + controller,
            "listener.security.protocol.map", "C:PLAINTEXT,PLAINTEXT:PLAINTEXT",
            "balancer.enable", "true",
            "balancer.interval.ms", "3600000"));
  }

  private static ToolRun drain(TestBroker at, String option) {
    return ToolRun.of(
        BarnabasCommand::create, "cluster", "drain", "--bootstrap-server", at.server(), option);
  }
}
