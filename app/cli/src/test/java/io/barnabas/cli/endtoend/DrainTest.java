package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.cli.ToolRun;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.cli.front.BarnabasCommand;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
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

@Tag("slow")
class DrainTest {
  @TempDir Path folder;

  /** The balancer starts no reassignment in this test, so the broker keeps its replica. */
  @Test
  @Tag("long")
  @Timeout(180)
  void aDrainThatIsCancelledMeanwhileFails() throws IOException {
    String address = freeAddress();
    BrokerProcess controller = controller(address);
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

  @Test
  @Timeout(180)
  void racksAreCheckedAndRepairedPastADrainedBroker() throws IOException {
    String address = freeAddress();
    BrokerProcess controller = controller(address);
    try (TestBroker first = inRack(1, "a", address);
        TestBroker _ = inRack(2, "a", address);
        TestBroker _ = inRack(3, "b", address);
        TestBroker _ = inRack(4, "b", address)) {
      first.run(TopicsCommand::new, "--create --topic t --replica-assignment 1:2,2:1,1:2,2:1");
      assertThat(drain(first, "--broker=3").exitCode()).isZero();
      assertThat(barnabas(first, "doctor").out()).contains("too few racks: 4 (t-0, t-1");

      ToolRun balanced = barnabas(first, "cluster balance --watch=0 --execute");
      assertThat(balanced.out()).as("%s", balanced).contains("The cluster is balanced.");
      assertThat(first.run(TopicsCommand::new, "--describe").out().lines().skip(1))
          .hasSize(4)
          .allMatch(it -> it.matches(".*Replicas: ([12],4|4,[12])\\s.*"));
      assertThat(barnabas(first, "doctor").out()).contains("spread over the racks.");

      first.run(TopicsCommand::new, "--create --topic u --replica-assignment 1:2");
      first.run(ConfigsCommand::new, "--alter --broker 4 --add-config cordoned.log.dirs=*");
      ToolRun blocked;
      do {
        blocked = barnabas(first, "cluster balance --watch=0");
      } while (blocked.out().contains("u-0: 1,2 ->"));
      assertThat(blocked.exitCode()).as("%s", blocked).isOne();
      assertThat(blocked.err()).contains("u-0 can't get into enough racks");

      first.run(TopicsCommand::new, "--delete --topic u");
      try (TestBroker fifth = inRack(5, "b", address)) {
        fifth.run(TopicsCommand::new, "--create --topic v --replica-assignment 1:5");
      }
      ToolRun withoutOne;
      do {
        withoutOne = barnabas(first, "cluster balance --watch=0");
      } while (!withoutOne.toString().contains("that is down"));
      assertThat(withoutOne.exitCode()).as("%s", withoutOne).isOne();
    } finally {
      controller.stop();
    }
  }

  private static ToolRun barnabas(TestBroker at, String words) {
    return ToolRun.of(
        BarnabasCommand::create, (words + " --bootstrap-server " + at.server()).split(" "));
  }

  private TestBroker inRack(int id, String rack, String controller) throws IOException {
    Map<String, String> settings = node(id, "broker", controller);
    settings.put("broker.rack", rack);
    return TestBroker.start(folder.resolve("" + id), settings);
  }

  private static String freeAddress() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return "127.0.0.1:" + free.getLocalPort();
    }
  }

  private BrokerProcess controller(String address) throws IOException {
    Map<String, String> own = node(9, "controller", address);
    own.put("listeners", "C://" + address);
    return BrokerProcess.start(
        BrokerConfig.parse(own, new HostDefaults(3, folder.resolve("9").toString())));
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
