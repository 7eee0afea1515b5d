package io.barnabas.cli.cluster.hosts;

import io.barnabas.cli.storage.RandomUuid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Copies a release to hosts, and gives new nodes their settings. All is checked before any host is
 * changed.
 */
final class Distribution {
  private static final long MB = 1_000_000;
  private static final String NOTE = "note=";

  private final Fleet fleet;
  private final Release release;
  private final List<Seat> seats;
  private final Ensemble ensemble;
  private final Map<Host, Installation> configured = new LinkedHashMap<>();

  /**
   * @param nodes all of the cluster
   * @param common settings for all. Without them nodes keep theirs: those of a new archive know
   *     nothing of where the data is.
   */
  Distribution(Fleet fleet, List<Installation> nodes, Release release, Optional<String> common) {
    this.fleet = fleet;
    this.release = release;
    this.seats = Seat.ofAll(nodes);
    this.ensemble = new Ensemble(seats, release.config("zookeeper.properties"));
    String text =
        common.or(() -> settingsInUse(nodes)).orElseGet(() -> release.config("server.properties"));
    for (Seat seat : seats) {
      if (common.isPresent() || seat.node().isNew()) {
        // A node is started in its folder, and has its own copy of certificates in config/.
        configured.put(
            seat.host(),
            new NodeSettings(text.replace(release.home() + "/config/", "config/"), seats, ensemble)
                .of(seat));
      }
    }
  }

  private static Optional<String> settingsInUse(List<Installation> nodes) {
    return nodes.stream()
        .filter(node -> !node.isNew())
        .max(Comparator.comparing(Installation::isBroker))
        .map(Installation::settings);
  }

  /** The founder comes first: as soon as any node has settings, the cluster counts as founded. */
  void to(Predicate<Installation> chosen) {
    List<Seat> targets =
        new ArrayList<>(seats.stream().filter(seat -> chosen.test(seat.node())).toList());
    AtOnce.run(targets, seat -> copy(seat.host()));
    founder()
        .ifPresent(
            seat -> {
              configure(seat, RandomUuid.next().toString());
              targets.remove(seat);
            });
    AtOnce.run(targets, seat -> configure(seat, ""));
  }

  /** One controller begins a new cluster alone, and the others ask it for a vote (KIP-853). */
  private Optional<Seat> founder() {
    return seats.stream().allMatch(seat -> seat.node().isNew())
        ? seats.stream()
            .filter(seat -> configured.getOrDefault(seat.host(), seat.node()).isController())
            .findFirst()
        : Optional.empty();
  }

  private void copy(Host host) {
    fleet.say(host, "copying");
    fleet
        .ssh()
        .run(
            host,
            out -> release.pack(out, bytes -> fleet.say(host, bytes / MB + " MB are copied")),
            "receive");
    fleet
        .ssh()
        .run(host, "accept", release.certifies(host.name()) ? "named" : "unnamed")
        .lines()
        .filter(line -> line.startsWith(NOTE))
        .forEach(line -> fleet.say(host, line.substring(NOTE.length())));
  }

  private void configure(Seat seat, String clusterId) {
    Host host = seat.host();
    Installation next = configured.get(host);
    if (next == null) {
      fleet.say(
          host,
          "node "
              + seat.id()
              + " has the release, and keeps its settings (--config replaces them)");
      return;
    }
    if (host.hasZooKeeper() && seat.node().isNew()) {
      ensemble.filesOf(seat).forEach((file, text) -> fleet.ssh().write(host, file, text, ""));
    }
    fleet.ssh().write(host, "config/server.properties", next.settings(), clusterId);
    fleet.say(host, "node %d is set up as %s".formatted(seat.id(), next.roles()));
  }
}
