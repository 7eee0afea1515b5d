package io.barnabas.cli.cluster.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.quorum.Voters;
import io.barnabas.client.ClientException;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.config.PropertiesText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sets up the ZooKeeper servers on the hosts that are marked for one. Each has its node's id. */
final class Ensemble {
  private static final int ANSWER_MS = 5_000;
  private static final String CONNECT = "zookeeper.connect";

  private final List<Seat> members;
  private final Optional<String> known;
  private final String template;
  private final Map<String, String> values;

  /**
   * @param template the text of a zookeeper.properties
   */
  Ensemble(List<Seat> seats, String template) {
    this.members = seats.stream().filter(seat -> seat.host().hasZooKeeper()).toList();
    this.known =
        seats.stream()
            .map(Seat::node)
            .filter(node -> !node.isNew())
            .map(node -> node.setting(CONNECT))
            .findFirst();
    this.template = template;
    this.values = PropertiesText.parse(template, List.of());
  }

  /**
   * Where brokers find ZooKeeper; empty for a cluster without one.
   *
   * @param configured what the common settings say; with marked hosts only its chroot counts
   */
  String connect(String configured) {
    if (members.isEmpty()) {
      return configured;
    }
    if (known.isPresent()) {
      members.forEach(seat -> addressIn(known.orElseThrow(), seat.host()));
      return known.orElseThrow();
    }
    int port = Integer.parseInt(values.getOrDefault("clientPort", "2181").strip());
    return members.stream().map(seat -> seat.host().at(port)).collect(Collectors.joining(","))
        + configured.replaceFirst("^[^/]*", "");
  }

  /**
   * @throws ClientException if the host is no member
   */
  static BrokerAddress addressIn(String connect, Host host) {
    return Stream.of(connect.replaceFirst("/.*", "").split(","))
        .filter(it -> !it.isBlank())
        .map(it -> BrokerAddress.parse(it.strip()))
        .filter(address -> address.host().equals(host.name()))
        .findFirst()
        .orElseThrow(
            () ->
                new ClientException(
                    "%s is not in this cluster's %s=%s: take the word zookeeper out of its line"
                        .formatted(host.name(), CONNECT, connect)));
  }

  /** The files of a new member, by their paths. */
  Map<String, String> filesOf(Seat seat) {
    StringBuilder text =
        new StringBuilder(
                template.replaceAll("(?m)^(server\\.|clientPortAddress=127\\.0\\.0\\.1)", "#$0"))
            .append("\n# Written by barnabas cluster distribute.\n");
    String bound = seat.host().boundName();
    text.append(
        bound.isEmpty() ? "quorumListenOnAllIPs=true\n" : "clientPortAddress=" + bound + "\n");
    if (members.size() > 1) {
      text.append("initLimit=" + values.getOrDefault("initLimit", "10") + "\n");
      text.append("syncLimit=" + values.getOrDefault("syncLimit", "5") + "\n");
      members.forEach(
          it -> text.append("server.%d=%s:3888\n".formatted(it.id(), it.host().at(2888))));
    }
    return Map.of(
        "config/zookeeper.properties",
        text.toString(),
        values.getOrDefault("dataDir", ".").strip() + "/myid",
        seat.id() + "\n");
  }

  /** A ZooKeeper server tells its mode only while it is in step with a leader. */
  static Voters votersOf(List<Installation> members) {
    long nowMs = System.currentTimeMillis();
    int leader = -1;
    Map<Integer, Long> caughtUpMs = new TreeMap<>();
    for (Installation member : members) {
      String state = stateOf(addressIn(member.setting("zookeeper.connect"), member.host()));
      caughtUpMs.put(member.id(), state.contains("Mode: ") ? nowMs : -1);
      leader = state.contains("Mode: leader") ? member.id() : leader;
    }
    return new Voters(leader, nowMs, caughtUpMs, Map.of());
  }

  private static String stateOf(BrokerAddress server) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(server.host(), server.port()), ANSWER_MS);
      socket.setSoTimeout(ANSWER_MS);
      socket.getOutputStream().write("srvr".getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException down) {
      return "";
    }
  }
}
