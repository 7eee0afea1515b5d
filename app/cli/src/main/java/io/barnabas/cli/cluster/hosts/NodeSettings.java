package io.barnabas.cli.cluster.hosts;

import io.barnabas.cli.cluster.grow.ClusterLayout;
import io.barnabas.client.ClientException;
import io.barnabas.config.Listener;
import io.barnabas.config.Listeners;
import io.barnabas.config.SecurityFiles;
import io.barnabas.config.ZooKeeperSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes each node's server.properties: what all have in common, and below it the node's id and
 * addresses. The common listeners give names, protocols and ports.
 */
final class NodeSettings {
  private static final String TITLE =
      "# Written by barnabas cluster distribute. These lines count over those above.";

  private final Installation common;
  private final Listeners listeners;
  private final List<Seat> seats;
  private final String zooKeeper;

  /**
   * @param text of the common settings, or of some node's
   */
  NodeSettings(String text, List<Seat> seats, Ensemble ensemble) {
    this.common = seats.getFirst().node().with(text.split(TITLE, 2)[0].stripTrailing() + "\n");
    this.listeners = common.config().listeners();
    this.seats = seats;
    this.zooKeeper = ensemble.connect(common.setting("zookeeper.connect"));
    if (listeners.bound().isEmpty()) {
      throw new ClientException(
          "the common settings must be a broker's, and these are only a controller's");
    }
    if (seats.stream().map(Seat::node).anyMatch(Installation::isAlone)) {
      throw new ClientException(
          "a node that was set up as a cluster by itself must become a controller first: run barnabas cluster init there");
    }
    if (zooKeeper.isEmpty() && seats.stream().noneMatch(Seat::isController)) {
      throw new ClientException(
          "no host is a controller: give one process.roles=broker,controller");
    }
  }

  /**
   * @throws ClientException if the node would not start with them, or would lose its cluster
   */
  Installation of(Seat seat) {
    Installation before = seat.node();
    if (!before.isNew() && before.setting("zookeeper.connect").isEmpty() != zooKeeper.isEmpty()) {
      throw new ClientException(
          seat.host().name()
              + ": a cluster can't change between ZooKeeper and its own controllers; leave zookeeper.connect as it was");
    }
    StringBuilder text = new StringBuilder(commonText()).append('\n').append(TITLE).append('\n');
    own(seat)
        .forEach(
            (name, value) ->
                text.append(name + "=" + value.replace("\\", "\\\\").replace("\n", "\\n") + "\n"));
    Installation after = before.with(text.toString());
    Optional<String> exposure =
        after.config().cluster().zooKeeper().flatMap(ZooKeeperSettings::exposure);
    if (exposure.isPresent() && !common.setting(SecurityFiles.NODE_PASSWORDS).isEmpty()) {
      throw new ClientException("these settings are secured, but " + exposure.get());
    }
    return after;
  }

  /** A broker would warn that the port has no effect beside its own listeners. */
  private String commonText() {
    return common.setting("listeners").isEmpty()
        ? common.settings().replaceAll("(?m)^port *= *", "listeners=PLAINTEXT://:")
        : common.settings();
  }

  private Map<String, String> own(Seat seat) {
    Map<String, String> own = new LinkedHashMap<>();
    own.put("node.id", Integer.toString(seat.id()));
    if (!common.setting("broker.id").isEmpty()) {
      own.put("broker.id", Integer.toString(seat.id()));
    }
    own.put("listeners", listenersAt(seat, seat.host().boundName()));
    own.put("advertised.listeners", listenersAt(seat, seat.host().name()));
    if (zooKeeper.isEmpty()) {
      addQuorum(own, seat);
    } else {
      own.put("zookeeper.connect", zooKeeper);
    }
    own.putAll(seat.host().settings());
    return own;
  }

  private String listenersAt(Seat seat, String host) {
    List<Listener> all = new ArrayList<>();
    if (!seat.roles().equals("controller")) {
      all.addAll(listeners.bound());
    }
    if (zooKeeper.isEmpty() && seat.isController()) {
      all.add(new ClusterLayout(common.config()).controller());
    }
    return all.stream()
        .map(it -> new Listener(it.name(), it.protocol(), host, it.port()).toString())
        .collect(Collectors.joining(","));
  }

  private void addQuorum(Map<String, String> own, Seat seat) {
    own.put("process.roles", seat.roles());
    if (common.config().cluster().hasFixedVoters()) {
      if (seat.node().isNew() && seat.isController()) {
        throw new ClientException(
            "take controller.quorum.voters out of the settings: the controllers follow from the file of hosts");
      }
      return;
    }
    ClusterLayout layout = new ClusterLayout(common.config());
    Listener controller = layout.controller();
    own.put("controller.listener.names", controller.name());
    own.put(
        "controller.quorum.bootstrap.servers",
        seats.stream()
            .filter(Seat::isController)
            .map(it -> it.host().at(controller.port()))
            .collect(Collectors.joining(",")));
    own.put("controller.quorum.auto.join.enable", Boolean.toString(seat.isController()));
    own.putAll(layout.protection());
  }
}
