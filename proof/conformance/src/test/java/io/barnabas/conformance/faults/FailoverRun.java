package io.barnabas.conformance.faults;

import static io.barnabas.conformance.faults.Testbed.endure;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;

/**
 * Trouble that Kafka sits out without a leader change, and producers that a leader change would
 * cost records. Prints what each has cost, and requires of Barnabas that it is nothing.
 */
final class FailoverRun {
  /** kcat fails if a record is not acknowledged. */
  private static final List<String> KCAT =
      List.of(
          "bash",
          "-c",
          "exec 3>&1; tee /dev/fd/3 | sed -u 's/.*/&:&/' | kcat -P -E -K: -b $0 -t $1");

  private final Path folder;
  private final boolean isOurs;
  private final Testbed machines;
  private final SoftAssertions checks = new SoftAssertions();

  private FailoverRun(Path folder, boolean isOurs, Testbed machines) {
    this.folder = folder;
    this.isOurs = isOurs;
    this.machines = machines;
  }

  /**
   * Takes a folder and whether the nodes are ours. With the programs for KafkaJS and sarama, it
   * runs combined nodes, and otherwise a dedicated controller.
   */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    boolean isOurs = Boolean.parseBoolean(arguments[1]);
    boolean isDedicated = arguments.length == 2;
    long startNs = System.nanoTime();
    // No machine has the first address of the controller, and the router that of broker 1.
    String dead = isDedicated ? "10.0.4.3 node4\n10.0.1.1 node1\n" : "";
    var run = new FailoverRun(folder, isOurs, new Testbed(folder, isOurs, isDedicated, dead));
    if (isDedicated) {
      assertThat(Machine.shell("ip netns exec node2 getent ahostsv4 node4")).startsWith("10.0.4.3");
      System.out.printf(
          "a name's first address is down: all have started and joined after %d s%n",
          TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs));
      run.rejectOneBroker();
    } else {
      run.cutActiveController();
      run.stallBehindBurst();
      run.stallUnderKafkaJs(arguments[2]);
      run.cutUnderSarama(arguments[3]);
      run.restartBesideSlowDisk();
    }
    run.checks.assertAll();
    System.exit(0);
  }

  private void cutActiveController() throws Exception {
    for (int round = 1; round <= 3; round++) {
      String topic = "cut-" + round;
      int active = machines.active();
      machines.create(topic, 1, active);
      Numbers numbers = Numbers.ofJava(topic, 100);
      Thread.sleep(2_000);
      endure(6, machines.cutOff(active));
      Thread.sleep(10_000);
      report("acks=1, and the active controller's node is cut off for 6 s", topic, numbers, 0);
    }
  }

  private void stallBehindBurst() throws Exception {
    machines.create("burst", 1, 1);
    Machine.shell(
        "for to in to2 to3; do tc qdisc add dev $to root tbf rate 8mbit burst 64kb latency 100ms; done");
    Numbers numbers = Numbers.ofJava("burst", 10_000);
    Thread.sleep(6_000);
    machines.stall(2, 1);
    numbers.stop();
    Thread.sleep(3_000);
    Machine.shell("for to in to2 to3; do tc qdisc del dev $to root; done");
    report(
        "acks=1, a burst over slow links, and the leader's disk stalls for 2 s",
        "burst",
        numbers,
        0);
  }

  private void stallUnderKafkaJs(String script) throws Exception {
    machines.create("kafkajs", 6, 1);
    Numbers numbers = Numbers.of(List.of("node", script), "kafkajs", folder);
    for (int node = 1; node <= 3; node++) {
      Thread.sleep(8_000);
      machines.stall(2, node);
    }
    Thread.sleep(3_000);
    report("KafkaJS, and three disks stall for 2 s in turn", "kafkajs", numbers, 0);
  }

  private void cutUnderSarama(String program) throws Exception {
    int leader = machines.active() % 3 + 1;
    machines.create("sarama", 1, leader);
    Numbers numbers = Numbers.of(List.of(program), "sarama", folder);
    Thread.sleep(3_000);
    endure(6, machines.cutOff(leader));
    Thread.sleep(10_000);
    report("sarama, and the leader is cut off for 6 s", "sarama", numbers, 0);
  }

  /** Kafka moves each partition at least once, and the slow node hands its own over before. */
  private void restartBesideSlowDisk() throws Exception {
    String topic = "restart";
    machines.create(topic, 3, 1);
    Numbers numbers = Numbers.of(KCAT, topic, folder);
    Machine.Repair speedUp = machines.node(3).delaySyncs(300);
    Thread.sleep(12_000);

    int smallestIsr = 3;
    for (int node = 1; node <= 3; node++) {
      if (node == 3) {
        speedUp.run();
      }
      Machine.Repair start = machines.node(node).stop();
      for (var partition : machines.partitions(topic)) {
        smallestIsr = Math.min(smallestIsr, partition.isr().size());
      }
      start.run();
      int restarted = node;
      Testbed.await(
          () ->
              machines.partitions(topic).stream()
                  .allMatch(
                      it -> it.isr().stream().anyMatch(replica -> replica.id() == restarted)));
      Thread.sleep(5_000);
    }
    report(
        "kcat, and a rolling restart beside a slow disk; the smallest ISR is " + smallestIsr,
        topic,
        numbers,
        6);
    checks.assertThat(smallestIsr).isEqualTo(2);
  }

  private void rejectOneBroker() throws Exception {
    machines.create("firewall", 3, 1);
    Numbers numbers = Numbers.ofJava("firewall", 100);
    Thread.sleep(5_000);
    for (String others : List.of("DROP", "ACCEPT")) {
      Machine.shell(
          """
          filter() { ip netns exec node4 iptables "$@"; }
          filter -A INPUT -s 10.0.1.2 -p tcp -j REJECT --reject-with tcp-reset
          filter -A OUTPUT -d 10.0.1.2 -p tcp ! --tcp-flags RST RST -j REJECT --reject-with tcp-reset
          filter -I INPUT -p tcp --tcp-flags RST RST -j ACCEPT
          filter -A INPUT -s 10.0.2.2,10.0.3.2 -j %s
          sleep 5
          filter -F
          """
              .formatted(others));
      Thread.sleep(10_000);
    }
    report("the controller's firewall rejects one broker for 5 s", "firewall", numbers, 0);
  }

  private void report(String trouble, String topic, Numbers numbers, int maxLeaderChanges)
      throws Exception {
    machines.awaitInSync(topic);
    Numbers.Result result = numbers.result();
    int changes = machines.leaderEpochs(topic);
    System.out.printf("%s: %s, %d leader changes%n", trouble, result, changes);
    if (isOurs) {
      checks.assertThat(result).as(trouble).isEqualTo(new Numbers.Result(result.sent(), 0, 0, 0));
      checks.assertThat(changes).as(trouble).isLessThanOrEqualTo(maxLeaderChanges);
    }
  }
}
