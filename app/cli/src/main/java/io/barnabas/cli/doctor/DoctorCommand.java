package io.barnabas.cli.doctor;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.client.Cluster;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas doctor}. */
@Command(
    name = "doctor",
    description = {
      "Finds a lost quorum, brokers that are down, and offline or under-replicated partitions.",
      "Says why clients can't connect: goes to each broker's advertised address as a client does.",
      "Names each node's version, its unexpected failures, and its tasks that keep failing or have stopped.",
      "Warns of topics and settings that can lose acknowledged records, and of open JMX ports.",
      "Looks at disks and their sync times, settings, limits and the clock too. Run it where the clients are.",
      "The exit status is 1 if there is a fault."
    },
    footer = {"", "Example:", "  barnabas doctor --bootstrap-server localhost:9092"})
public final class DoctorCommand implements Callable<Integer> {
  private final Console console;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  public DoctorCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    try (Cluster cluster = connection.clusterWithOwnLogin()) {
      ClusterFaults faults = ClusterFaults.of(cluster);
      List<Finding> findings =
          Stream.of(
                  faults.findings(),
                  new AdvertisedAddresses(cluster, faults).findings(),
                  Settings.findings(cluster, faults),
                  new Durability(cluster, faults).findings(),
                  new RackSpread(cluster).findings(),
                  new DiskSpace(cluster, faults).findings(),
                  new BackgroundTasks(cluster, faults).findings(),
                  ThisMachine.findings())
              .flatMap(List::stream)
              .toList();
      findings.forEach(console.out()::println);
      return findings.stream().anyMatch(Finding::isFault) ? 1 : 0;
    }
  }
}
