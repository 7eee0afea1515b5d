package io.barnabas.broker.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.real.FileRules;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.login.ScramMechanism;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The users who can log in without the metadata: the nodes' own, and those of {@link OwnAccount}.
 * Remembers which of the latter have had a credential in the cluster, so that deleting the
 * credential does not re-enable the password from the JAAS config. The metadata keeps no trace of a
 * deleted user, so each user gets an empty marker file. May be queried from any thread.
 */
public final class BootstrapUsers {
  /** An instance that tracks no users. */
  public static final BootstrapUsers NONE = new BootstrapUsers(Map.of(), Optional.empty());

  private static final Logger log = LoggerFactory.getLogger(BootstrapUsers.class);

  private final Map<User, Path> markers;
  private final Optional<NodePasswords> nodes;
  private final Set<User> created = ConcurrentHashMap.newKeySet();
  private volatile CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

  private record User(String name, ScramMechanism mechanism) {
    String fileName() {
      return "created-" + mechanism.saslName() + "-" + URLEncoder.encode(name, UTF_8);
    }
  }

  private BootstrapUsers(Map<User, Path> markers, Optional<NodePasswords> nodes) {
    this.nodes = nodes;
    this.markers = markers;
    markers.keySet().stream().filter(it -> Files.exists(markers.get(it))).forEach(created::add);
  }

  /**
   * Reads the marker files, which blocks. Tracks no users in ZooKeeper mode if nodes log in as one:
   * there a broker authenticates before it is registered.
   */
  static BootstrapUsers load(BrokerConfig config) {
    Optional<NodePasswords> nodes =
        Optional.ofNullable(config.layers().statics().get(SecurityFiles.NODE_PASSWORDS))
            .filter(it -> !it.isBlank())
            .map(it -> new NodePasswords(Path.of(it.strip())));
    if (config.cluster().zooKeeper().isPresent() && nodes.isEmpty()) {
      return NONE;
    }
    Path directory = Path.of(config.storage().metadataLogDir());
    Map<User, Path> markers = new HashMap<>();
    for (Listener listener :
        Stream.concat(
                config.listeners().bound().stream(), config.listeners().controllers().stream())
            .toList()) {
      for (String enabled : Mechanisms.enabled(config, listener.name())) {
        ScramMechanism.forName(enabled)
            .filter(_ -> listener.protocol().hasLogin())
            .flatMap(
                scram ->
                    Mechanisms.find(config, listener.name(), enabled)
                        .map(entry -> entry.options().get("username"))
                        .map(name -> new User(name, scram)))
            .ifPresent(user -> markers.put(user, directory.resolve(user.fileName())));
      }
    }
    return new BootstrapUsers(markers, nodes);
  }

  /** Empty where nodes log in as the user in their JAAS configuration. */
  Optional<NodePasswords> nodes() {
    return nodes;
  }

  boolean wasCreated(String name, ScramMechanism mechanism) {
    return created.contains(new User(name, mechanism));
  }

  /** Must be called for each new image, always on the same shard. */
  void follow(ClusterImage image) {
    markers.forEach(
        (user, marker) -> {
          if (image.users().find(user.name(), user.mechanism()) != null && created.add(user)) {
            written = written.thenRunAsync(() -> write(marker), Thread::startVirtualThread);
          }
        });
  }

  /** Waits for markers that are being written. */
  void flush() {
    written.join();
  }

  private static void write(Path marker) {
    try {
      Files.write(marker, new byte[0]);
      FileRules.syncFolder(marker.resolveSibling("."));
    } catch (IOException e) {
      log.error(
          "Can't write {}: if that user is deleted, its JAAS password works again after a restart: {}",
          marker,
          e.toString());
    }
  }
}
