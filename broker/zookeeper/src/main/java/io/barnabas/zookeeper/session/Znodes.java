package io.barnabas.zookeeper.session;

import io.barnabas.config.ZooKeeperSettings;
import io.barnabas.metadata.MetadataStoreException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Gives one session's access to the znodes below a chroot, with no more than ZooKeeper 3.4 has. All
 * calls block. They throw {@link ZnodeException}, or {@link MetadataStoreException} for what needs
 * an operator.
 */
public interface Znodes extends AutoCloseable {
  /**
   * Begins a session, and waits for nothing.
   *
   * @param watcher hears, on another thread, the path of each watched znode that changes; and the
   *     empty path when the connection comes or goes
   */
  static Znodes connect(ZooKeeperSettings settings, Consumer<String> watcher) {
    try {
      return Session.begin(settings, watcher);
    } catch (NoClassDefFoundError e) {
      throw new MetadataStoreException(
          "ZooKeeper's client is missing: put the jars of libs/zookeeper on the class path", e);
    }
  }

  /** Begins a session without watches, and waits for some seconds until a server answers. */
  static Znodes visit(ZooKeeperSettings settings) {
    Znodes znodes = connect(settings, _ -> {});
    // Each failure stands for one server that was tried.
    for (int tries = settings.servers().split(",", -1).length + 1; ; tries--) {
      try {
        znodes.catchUp();
        return znodes;
      } catch (MetadataStoreException e) {
        if (tries == 1) {
          znodes.close();
          throw e;
        }
      }
    }
  }

  /** What the session's ephemeral znodes have as their owner. */
  long sessionId();

  /** False once the session has expired; nothing works then. */
  boolean isAlive();

  /** Lets later reads see all that anybody has written until now. */
  void catchUp();

  /** Reads znodes in the given order. Those that are not there are left out, and not watched. */
  Map<String, Znode> read(Collection<String> paths, Predicate<String> isWatched);

  /** Reads one znode without a watch. */
  default Optional<Znode> read(String path) {
    return Optional.ofNullable(read(List.of(path), _ -> false).get(path));
  }

  /** The names of the children of those znodes that are there. */
  Map<String, List<String>> children(Collection<String> paths, Predicate<String> isWatched);

  /** Carries out all changes or none. */
  void write(List<Change> changes);

  /** Makes a znode and its parents, the chroot too, unless they are there. */
  void ensure(String path, String text);

  /**
   * With {@code zookeeper.set.acl}, protects znodes that were made without it.
   *
   * @param roots each is protected with all below it; the last one's ACL shows that all are done
   */
  default void protect(List<String> roots) {}

  /** Ends the session and its ephemeral znodes. */
  @Override
  void close();
}
