package io.barnabas.conformance.faults;

import io.barnabas.config.PropertiesText;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.Release;
import io.barnabas.conformance.faults.Machine.Repair;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Does one thing after the other to three machines under load, and prints what each has cost. */
final class FaultRun {
  /** Longer than a broker's session. */
  private static final Duration LONG = Duration.ofSeconds(12);

  private final List<Machine> machines;
  private final Load load;
  private int news;

  private enum Fault {
    KILL_STANDBY,
    KILL_ACTIVE,
    SUSPEND,
    CUT_ONE_WAY,
    CUT_BOTH_WAYS,
    FULL_DISK,
    SLOW_SYNCS,
    MAJORITY_LOST,
    ROLLING_RESTART,
    POWER_CUT_OF_SITE
  }

  private FaultRun(List<Machine> machines, Load load) {
    this.machines = machines;
    this.load = load;
  }

  /** Takes a folder, the faults and the nodes' settings; see {@link ClusterFaultsTest}. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Map<String, String> settings = PropertiesText.parse(arguments[2].replace(',', '\n'), List.of());
    List<Machine> machines = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      machines.add(
          new Machine(id, Path.of(arguments[0], "node-" + id), Make.underTest(), settings));
    }
    for (Machine machine : machines) {
      machine.awaitReady();
    }
    List<Fault> faults =
        arguments[1].isEmpty()
            ? List.of(Fault.values())
            : Stream.of(arguments[1].split(",", -1)).map(Fault::valueOf).toList();
    String all =
        machines.stream()
            .map(it -> it.broker().bootstrapServers())
            .collect(Collectors.joining(","));
    try (Load load =
        Load.on(
            machines.getFirst().broker(),
            List.of(Release.V2_8, Release.V3_9, Release.V4_4),
            "request.timeout.ms",
            "3000",
            "bootstrap.servers",
            all)) {
      new FaultRun(machines, load).run(faults);
    }
  }

  private void run(List<Fault> faults) throws IOException, InterruptedException {
    awaitHealth();
    System.out.println("At the start " + load.longestWaits());
    for (Fault fault : faults) {
      Machine.Election before = machines.getFirst().election();
      int active = Math.max(1, before.leader());
      cause(
          fault,
          machines.get(active - 1),
          machines.get(active % 3),
          machines.get((active + 1) % 3));
      awaitHealth();
      System.out.printf(
          "%s: %s; %d new epochs of the quorum%n",
          fault, load.longestWaits(), machines.getFirst().election().epoch() - before.epoch());
    }
    System.out.println(load.check() + " records, no anomaly");
  }

  private void cause(Fault fault, Machine active, Machine second, Machine third)
      throws IOException, InterruptedException {
    switch (fault) {
      case KILL_STANDBY -> getOnDespite(second.kill());
      case KILL_ACTIVE -> getOnDespite(active.kill());
      case SUSPEND -> writeDespite(active.suspend());
      case CUT_ONE_WAY -> writeDespite(active.cutLinkTo(second));
      case CUT_BOTH_WAYS ->
          writeDespite(
              active.cutLinkTo(second),
              second.cutLinkTo(active),
              active.cutLinkTo(third),
              third.cutLinkTo(active));
      case FULL_DISK -> writeDespite(active.fillDisk());
      case SLOW_SYNCS -> writeDespite(active.delaySyncs(600));
      case MAJORITY_LOST -> endure(Duration.ofSeconds(4), active.kill(), second.kill());
      case ROLLING_RESTART -> {
        for (Machine machine : machines) {
          getOnDespite(machine.stop());
          awaitHealth();
        }
      }
      case POWER_CUT_OF_SITE -> {
        // No machine is to see another one go.
        for (Machine machine : machines) {
          machine.suspend();
        }
        endure(Duration.ZERO, active.cutPower(), second.cutPower(), third.cutPower());
      }
    }
  }

  private void getOnDespite(Repair repair) throws IOException {
    load.awaitProgress();
    repair.run();
  }

  private void writeDespite(Repair... repairs) throws IOException, InterruptedException {
    Thread.sleep(LONG);
    load.awaitWrites();
    endure(Duration.ZERO, repairs);
  }

  private static void endure(Duration length, Repair... repairs)
      throws IOException, InterruptedException {
    Thread.sleep(length);
    for (Repair repair : repairs) {
      repair.run();
    }
  }

  /** Each machine leads a partition again, so that the next fault hits a leader. */
  private void awaitHealth() throws IOException {
    for (Machine machine : machines) {
      machine.awaitReady();
    }
    load.awaitWrites();
    try (OfficialAdmin admin = Clients.newest(machines.getFirst().broker()).admin()) {
      awaitNewsOnAll(admin);
      Eventually.holds(
          () ->
              admin.describeTopic(Load.TOPIC).values().stream()
                  .allMatch(
                      it -> it.inSync().size() == 3 && it.leader() == it.replicas().getFirst()),
          () -> admin.describeTopic(Load.TOPIC));
    }
    load.awaitProgress();
  }

  /** A deposed leader gives stale answers until it hears from the controller, and none after. */
  private void awaitNewsOnAll(OfficialAdmin admin) {
    String topic = "news-" + news++;
    admin.createAssignedTopic(topic, Map.of(0, List.of(1, 2, 3)));
    Eventually.holds(() -> machines.stream().allMatch(it -> it.hosts(topic)), () -> topic);
  }
}
