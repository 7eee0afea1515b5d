package io.barnabas.cli.cluster.grow;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.quorum.Voters;
import io.barnabas.cli.secure.NodeFiles;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.text.UserTextException;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options and the work of {@code barnabas cluster join} on the new machine itself. */
public final class TokenJoin {
  private static final int VOTERS = 3;
  private static final Duration LOOK = Duration.ofMillis(250);
  private static final Pattern NUMBERED =
      Pattern.compile("(?:[\\d.]+\\.|[^.]*?)(\\d{1,4})(?:\\.[A-Za-z].*)?");

  @Option(
      names = "--token",
      paramLabel = "TOKEN",
      description =
          "Have this machine join, without SSH. barnabas cluster init prints the token; - reads it from the standard input.")
  private @Nullable String token;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "With --token: this node's settings. Left out, config/server.properties.")
  private @Nullable Path config;

  public boolean isWanted() {
    if (token == null && config != null) {
      throw new UsageException("--config needs --token");
    }
    return token != null;
  }

  /**
   * Sets this machine's node up, starts it, and waits until it has joined.
   *
   * @param words this machine's name, unless that can be found, and settings of its own
   */
  public void run(
      Console console, List<String> words, @Nullable Path commandConfig, Duration patience)
      throws InterruptedException {
    try {
      JoinToken member =
          JoinToken.parse(
              "-".equals(token)
                  ? Objects.toString(
                      new BufferedReader(
                              new InputStreamReader(console.in(), StandardCharsets.UTF_8))
                          .readLine(),
                      "")
                  : Objects.requireNonNull(token));
      String host = hostIn(words, member.layout());
      Map<String, String> own =
          ClientSettings.parse(words.stream().filter(it -> it.contains("=")).toList());
      LocalNode node = new LocalNode(config, console);
      try (Cluster cluster = member.connect(commandConfig)) {
        configure(node, member, cluster, host, own);
        node.start();
        await(node, cluster, patience);
      }
      console
          .out()
          .printf(
              "%s has joined. When all machines have, copy the topics that have one replica:%n  %sbarnabas cluster replicate --bootstrap-server %s%s%n",
              host,
              LocalNode.toolPrefix(node.files()),
              member.server(),
              member.secrets().isEmpty() ? "" : node.files().commandConfig());
    } catch (UserTextException | InvalidConfigException e) {
      throw new ClientException("can't join: " + e.getMessage(), e);
    } catch (IOException | GeneralSecurityException e) {
      throw new ClientException("can't join: " + e, e);
    }
  }

  private static String hostIn(List<String> words, ClusterLayout layout) {
    List<String> named = words.stream().filter(it -> !it.contains("=")).toList();
    List<String> found =
        named.isEmpty()
            ? layout.controllers().stream()
                .map(it -> BrokerAddress.parse(it).host())
                .filter(LocalNode::isOwn)
                .toList()
            : named;
    if (found.size() != 1) {
      throw new UsageException(
          "add this machine's name to the command, by which nodes and clients reach it");
    }
    LocalNode.requireHostName(found.getFirst());
    LocalNode.requireOwn(found.getFirst());
    return found.getFirst();
  }

  /** Checks all before it changes anything. A second run keeps the node's id and role. */
  private static void configure(
      LocalNode node, JoinToken member, Cluster cluster, String host, Map<String, String> own)
      throws IOException, GeneralSecurityException, InterruptedException {
    DescribeClusterResponse known = describe(cluster, member);
    Voters voters = Voters.ofControllers(cluster);
    if (voters.directories().isEmpty()) {
      throw new ClientException(
          "the node at %s has not been restarted since barnabas cluster init"
              .formatted(member.server()));
    }
    Optional<Integer> present = node.idIn(known.clusterId());
    if (present.isPresent()) {
      if (!node.files().values().entrySet().containsAll(own.entrySet())) {
        throw new ClientException(
            "this node has joined already. Put the settings into %s, and restart it"
                .formatted(node.files().file()));
      }
      return;
    }
    node.requireNoTopics();
    ClusterLayout layout = member.layout();
    int id =
        own.containsKey("node.id") ? -1 : idOf(host, layout.interBroker().port(), known, voters);
    boolean isController =
        voters.all().contains(id)
            || layout.controllers().contains(layout.controllerAt(host))
            || voters.all().size() < VOTERS;
    List<String> controllers = new ArrayList<>();
    known.brokers().stream()
        .filter(it -> voters.all().contains(it.brokerId()))
        .forEach(it -> controllers.add(it.host()));
    if (isController) {
      controllers.add(host);
    }

    Map<String, String> settings = new TreeMap<>(member.settings());
    settings.keySet().removeIf(ClusterLayout.REPLACED.asMatchPredicate());
    settings.replaceAll(
        (name, value) ->
            name.endsWith(".host") && value.equals(layout.interBroker().host()) ? host : value);
    settings.putAll(layout.at(host, isController, controllers));
    settings.put("node.id", Integer.toString(id));
    settings.putAll(own);
    requireUnused(
        BrokerConfig.parseUnresolved(settings, new HostDefaults(1, "data")).nodeId(), cluster);

    node.reset();
    NodeFiles files = node.files();
    if (!member.secrets().isEmpty()) {
      settings.putAll(files.install(member.secrets(), host));
    }
    files.add(
        "barnabas cluster join",
        settings,
        !member.secrets().isEmpty(),
        name -> name.equals("broker.id") || !JoinToken.OF_MACHINE.matcher(name).matches());
  }

  private static DescribeClusterResponse describe(Cluster cluster, JoinToken member) {
    try {
      var response =
          cluster.askAny(
              new DescribeClusterRequest().includeFencedBrokers(true),
              DescribeClusterResponse.class);
      ServerErrorException.check(response.errorCode(), response.errorMessage());
      return response;
    } catch (ClientException e) {
      throw new ClientException(
          "nothing was changed, because %s can't be used: %s%nRestart that node if you have not since barnabas cluster init. After a rotation of passwords, get a new token"
              .formatted(member.server(), e.getMessage()),
          e);
    }
  }

  /**
   * A machine that has lost its disk gets its old id. Any other follows from the name, so that
   * machines that join at the same time differ.
   */
  private static int idOf(String host, int port, DescribeClusterResponse known, Voters voters) {
    Set<Integer> used = new TreeSet<>(voters.all());
    for (var broker : known.brokers()) {
      if (broker.host().equalsIgnoreCase(host) && broker.port() == port) {
        return broker.brokerId();
      }
      used.add(broker.brokerId());
    }
    Matcher numbered = NUMBERED.matcher(host);
    if (numbered.matches() && !used.contains(Integer.parseInt(numbered.group(1)))) {
      return Integer.parseInt(numbered.group(1));
    }
    int id = 100 + Math.floorMod(host.hashCode(), 900);
    while (used.contains(id)) {
      id++;
    }
    return id;
  }

  private static void requireUnused(int id, Cluster cluster) {
    cluster.refresh();
    if (cluster.view().nodes().containsKey(id)) {
      throw new ClientException(
          "nothing was changed, because node %d runs at %s. Add this machine's own name to the command, or another node.id=N"
              .formatted(id, cluster.view().nodes().get(id).address()));
    }
  }

  private static void await(LocalNode node, Cluster cluster, Duration patience)
      throws IOException, InterruptedException {
    BrokerConfig config = node.files().config();
    long endNs = System.nanoTime() + patience.toNanos();
    while (!hasJoined(config, cluster)) {
      if (System.nanoTime() > endNs) {
        throw new ClientException(
            "the node has not joined within %d s, and goes on trying. Check that the other nodes reach its ports, and see %s"
                .formatted(patience.toSeconds(), node.log()));
      }
      Thread.sleep(LOOK);
    }
  }

  private static boolean hasJoined(BrokerConfig config, Cluster cluster) {
    try {
      Voters voters = Voters.ofControllers(cluster);
      return cluster.view().nodes().containsKey(config.nodeId())
          && (!config.cluster().isController() || voters.inTouchSince(0).contains(config.nodeId()));
    } catch (ClientException e) {
      if (!e.isRetriable()) {
        throw e;
      }
      return false;
    }
  }
}
