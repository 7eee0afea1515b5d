package io.barnabas.cli.secure;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ScramAdmin;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.config.SecurityFiles;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.protocol.login.ScramMechanism;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Rotates the passwords of a secured cluster while it runs, and checks whether a change that was
 * made node by node can be finished.
 *
 * @param config as the node runs
 * @param servers empty for this node's own address
 */
record LiveChanges(
    SecurityFolder folder, BrokerConfig config, Optional<String> servers, PrintStream out) {
  private List<String> nodePasswords() throws IOException {
    List<String> passwords =
        config.sets(SecurityFiles.NODE_PASSWORDS) && Files.exists(folder.nodePasswords())
            ? SecurityFiles.nodePasswordsIn(folder.nodePasswords())
            : List.of();
    if (passwords.isEmpty()) {
      throw new ClientException(
          "the nodes have no login of their own yet. Run barnabas secure for each, and restart them one by one");
    }
    return passwords;
  }

  private RunningCluster cluster() throws IOException {
    return new RunningCluster(
        servers.orElseGet(this::ownAddress), folder.authority(), nodePasswords().getFirst());
  }

  private String ownAddress() {
    Listener own =
        config.listeners().advertised().stream()
            .filter(it -> it.name().equalsIgnoreCase(config.interBrokerListener()))
            .findFirst()
            .orElseThrow(() -> new ClientException("name a broker with --bootstrap-server"));
    String host = Listener.isWildcard(own.host()) ? "localhost" : own.host();
    return new BrokerAddress(host, own.port()).toString();
  }

  /**
   * The present password stays in the file, so that nodes without the new one are still reached.
   */
  void rotateNodes() throws IOException {
    List<String> present = nodePasswords();
    if (present.size() > 1) {
      throw new ClientException(
          "a rotation has begun. End it first, with barnabas secure --finish");
    }
    folder.writeNodePasswords(List.of(SecurityFolder.newPassword(), present.getFirst()));
    out.printf(
        """
        The nodes have a new password beside the old one, in %s.
        Copy that file to every other node, as barnabas cluster distribute does; they read it without a restart. Then run: barnabas secure --finish
        """,
        folder.nodePasswords());
  }

  /** Works without the present password, so it also replaces a lost one. */
  void rotateAdmin(Path authorityName) throws IOException {
    RunningCluster running = cluster();
    // A node that still logs in as admin would be cut off.
    var _ =
        statusOrAdvice(
            running,
            "Restart it with the files of barnabas secure. If this is not a node, name one with --bootstrap-server");
    String password = SecurityFolder.newPassword();
    try (Cluster cluster = running.connect()) {
      for (ScramMechanism mechanism : ScramMechanism.values()) {
        new ScramAdmin(cluster)
            .put(SecurityFolder.USER, mechanism, password, ScramMechanism.MIN_ITERATIONS);
      }
    }
    folder.writeClientFiles(password, authorityName);
    out.printf(
        "admin has a new password, in %s and %s. Replace all copies of these files.%n",
        folder.javaClient(), folder.nativeClient());
  }

  private static List<String> statusOrAdvice(RunningCluster cluster, String advice) {
    try {
      return cluster.status();
    } catch (ClientException e) {
      throw new ClientException(
          "nothing was changed, because a node does not let the others in yet (%s). %s"
              .formatted(e.getMessage(), advice),
          e);
    }
  }

  boolean isRotating() throws IOException {
    return nodePasswords().size() > 1;
  }

  /** Refuses while a node lacks the newest password, or a client has no login. */
  void requireFinishable() throws IOException {
    List<String> status =
        statusOrAdvice(
            cluster(),
            "Every node must run with the present folder security. If this is not a node, name one with --bootstrap-server. --force skips this check");
    List<String> present = named(status, TaskStatus.OPEN_CLIENT);
    List<String> past = named(status, TaskStatus.PAST_OPEN_CLIENT);
    if (!past.isEmpty()) {
      out.println("These came without a login earlier, and will need one:");
      past.forEach(it -> out.println("  " + it));
    }
    if (!present.isEmpty()) {
      throw new ClientException(
          "nothing was changed, because these still come without a login:\n  %s\nGive them one, or cut them off with --force"
              .formatted(String.join("\n  ", present)));
    }
  }

  private static List<String> named(List<String> status, String prefix) {
    return status.stream()
        .filter(it -> it.startsWith(prefix))
        .map(it -> it.substring(prefix.length()))
        .distinct()
        .sorted()
        .toList();
  }

  void dropOldNodePassword() throws IOException {
    folder.writeNodePasswords(List.of(nodePasswords().getFirst()));
    out.printf(
        "The nodes' old password is gone from %s. Copy that file to every other node.%n",
        folder.nodePasswords());
  }
}
