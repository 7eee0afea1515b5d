package io.barnabas.cli.storage;

import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClusterConfig;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.InitialVoters;
import io.barnabas.quorum.InitialVoters.Voter;
import io.barnabas.quorum.QuorumMember;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The controllers with which a new cluster begins, as an option names them. */
public final class InitialControllers {
  private static final Pattern FORM = Pattern.compile("(\\d+)@\\[?([^\\[\\]]+)\\]?:(\\d+):(.{22})");

  private InitialControllers() {}

  /**
   * Reads {@code id@host:port:directory-id}, separated by commas.
   *
   * @throws ClientException if it has another form
   */
  static List<Voter> parse(String text) {
    List<Voter> voters = new ArrayList<>();
    for (String one : text.split(",", -1)) {
      Matcher matcher = FORM.matcher(one.strip());
      if (!matcher.matches()) {
        throw new ClientException(
            "--initial-controllers has the form id@host:port:directory-id,... and not " + one);
      }
      voters.add(
          new Voter(
              Integer.parseInt(matcher.group(1)),
              directoryId(matcher.group(4)),
              InetSocketAddress.createUnresolved(
                  matcher.group(2), Integer.parseInt(matcher.group(3)))));
    }
    return voters;
  }

  private static Uuid directoryId(String text) {
    try {
      return Uuid.parse(text);
    } catch (IllegalArgumentException e) {
      throw new ClientException(
          "'" + text + "' is not a directory id; kafka-storage.sh random-uuid prints one", e);
    }
  }

  /** The controller of a configuration, as the only one. */
  public static Voter alone(BrokerConfig config, Uuid directoryId) {
    return config.listeners().advertisedControllers().stream()
        .findFirst()
        .map(
            it ->
                new Voter(
                    config.nodeId(),
                    directoryId,
                    InetSocketAddress.createUnresolved(
                        it.host().isEmpty() ? "localhost" : it.host(), it.port())))
        .orElseThrow(
            () ->
                new ClientException(
                    "a controller needs a listener that controller.listener.names names"));
  }

  public static InitialVoters of(BrokerConfig config, List<Voter> voters) {
    return new InitialVoters(config.cluster().quorum().listener(), voters);
  }

  /** Whether a node would begin a cluster on an empty log, rather than look for one. */
  public static boolean knowsNoOther(BrokerConfig config) {
    ClusterConfig cluster = config.cluster();
    return !cluster.isQuorum()
        || (cluster.isController()
            && QuorumMember.othersThan(alone(config, Uuid.ZERO).address(), cluster.controllers())
                .isEmpty());
  }
}
