package io.barnabas.cli.cluster.grow;

import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.secure.NodeFiles;
import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import io.barnabas.environment.text.UserTextException;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.barnabas.protocol.message.UpdateFeaturesResponse;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas cluster init}. */
@Command(
    name = "init",
    sortOptions = false,
    description = {
      "Make this node the first of a cluster, with its data, and print the command with which other"
          + " machines join. The node is to be restarted after it.",
      "",
      "On a member of a cluster, leave out the hosts. It then only prints the command."
    },
    footer = {"", "Example:", "  barnabas cluster init kafka1 kafka2 kafka3"})
public final class InitCommand implements Callable<Integer> {
  private final Console console;
  private final boolean isInContainer;

  @Parameters(
      paramLabel = "HOST",
      arity = "0..*",
      description =
          "This machine's name, and then those of the other controllers. Nodes and clients must reach them.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The node's settings. Left out, config/server.properties.")
  private @Nullable Path config;

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description = "Settings for the client, if the node was secured by hand.")
  private @Nullable Path commandConfig;

  public InitCommand(Console console, boolean isInContainer) {
    this.console = console;
    this.isInContainer = isInContainer;
  }

  @Override
  public Integer call() {
    if (isInContainer && config == null) {
      throw new ClientException(
          "a container's settings come from its variables. Set BARNABAS_CLUSTER instead; see docs/container.md");
    }
    hosts.forEach(LocalNode::requireHostName);
    try {
      LocalNode node = new LocalNode(config, console);
      boolean changes = !hosts.isEmpty() && prepare(node.files());
      NodeFiles files = node.files();
      if (!files.config().cluster().isQuorum() || files.config().cluster().hasFixedVoters()) {
        throw new UsageException(
            "name this machine and the next two, as in: barnabas cluster init kafka1 kafka2 kafka3");
      }
      tell(files, changes ? node.restartAdvice() : "");
      return 0;
    } catch (UserTextException | InvalidConfigException e) {
      throw new ClientException("can't prepare the node: " + e.getMessage(), e);
    } catch (IOException | GeneralSecurityException e) {
      throw new ClientException("can't prepare the node: " + e, e);
    }
  }

  /** Returns whether the settings have changed. */
  private boolean prepare(NodeFiles files) throws IOException, GeneralSecurityException {
    ClusterLayout layout = new ClusterLayout(files.config());
    String host = ownHost(layout);
    Map<String, String> added =
        new LinkedHashMap<>(layout.at(host, files.config().cluster().isController(), hosts));
    if (hosts.size() > 1 && !files.config().cluster().hasFixedVoters()) {
      // A corrected list must not keep the mistake.
      added.put(
          ClusterLayout.BOOTSTRAP,
          hosts.stream().distinct().map(layout::controllerAt).collect(Collectors.joining(",")));
    }
    if (files.values().entrySet().containsAll(added.entrySet())) {
      return false;
    }
    if (files.config().storage().logDirs().stream()
        .map(Path::of)
        .noneMatch(LogDirectories::isFormatted)) {
      throw new ClientException(
          "this node has no data in %s. Start it once first; on a new machine, use barnabas cluster join"
              .formatted(files.config().storage().logDirs()));
    }
    if (files.isSecured()) {
      var _ = files.secrets(); // fails before anything is changed
      files.certify(host);
    }
    if (files.config().cluster().hasFixedVoters()) {
      makeVotersChangeable(files);
    }
    files.add(
        "barnabas cluster init",
        added,
        files.isSecured(),
        ClusterLayout.REPLACED.asMatchPredicate());
    return true;
  }

  /** The same line may be typed on another machine, which must not take the first one's name. */
  private String ownHost(ClusterLayout layout) {
    String present = layout.interBroker().host();
    if (hosts.contains(present)) {
      return present;
    }
    String first = hosts.getFirst();
    LocalNode.requireOwn(first);
    if (!LocalNode.isOwn(first)
        && ((LocalNode.isOwn(present) && layout.controllers().size() > 1)
            || hosts.stream().anyMatch(LocalNode::isOwn))) {
      throw new ClientException(
          "nothing was changed, because %s is another machine. Run this on the node that has the data, and name that first"
              .formatted(first));
    }
    return first;
  }

  /** Moves the voters from the settings into the log, for which the node must run (KIP-853). */
  private void makeVotersChangeable(NodeFiles files) throws IOException {
    var update =
        new FeatureUpdateKey()
            .feature(FeatureRange.KRAFT_VERSION.name())
            .maxVersionLevel((short) 1)
            .upgradeType((byte) 1);
    try (Cluster cluster = JoinToken.of(files).connect(commandConfig)) {
      var response =
          cluster.askController(
              new UpdateFeaturesRequest().featureUpdates(List.of(update)),
              UpdateFeaturesResponse.class);
      ServerErrorException.check(response.errorCode(), response.errorMessage());
    }
  }

  private void tell(NodeFiles files, String restart) throws IOException {
    PrintStream out = console.out();
    if (!restart.isEmpty()) {
      out.println("The settings are in " + files.file() + ". Restart this node now:\n  " + restart);
    }
    out.println(
        "On each new machine, run this. It has the node's settings and passwords, so keep it secret.");
    out.println(
        "  "
            + LocalNode.toolPrefix(files)
            + "barnabas cluster join --token "
            + JoinToken.of(files).text());
    Listener listener = new ClusterLayout(files.config()).interBroker();
    out.printf(
        "The machines must reach each other's ports %d and %d.%n",
        listener.port(), new ClusterLayout(files.config()).controller().port());
    if (listener.protocol() == Listener.SecurityProtocol.PLAINTEXT
        && !ClusterLayout.isLoopback(listener.host())) {
      out.println(
          "Whoever reaches those ports can read and delete everything, until you run barnabas secure.");
    }
  }
}
