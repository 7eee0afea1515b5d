package io.barnabas.zookeeper.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.ZooKeeperSettings;
import io.barnabas.metadata.MetadataStoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks a real ensemble. It puts the chroot before each path itself, so that it can make it too. */
final class Session implements Znodes {
  private static final Logger log = LoggerFactory.getLogger(Session.class);

  /** A server holds all its clients back when a thousand requests wait. */
  private static final int MAX_IN_FLIGHT = 500;

  private static final List<String> SECRET_PATHS =
      List.of("/config/users", "/config/brokers", "/delegation_token");

  private final ZooKeeperSettings settings;
  private final String chroot;
  private final ZooKeeper client;

  private Session(ZooKeeperSettings settings, ZooKeeper client) {
    this.settings = settings;
    this.chroot = settings.chroot();
    this.client = client;
  }

  static Znodes begin(ZooKeeperSettings settings, Consumer<String> watcher) {
    int skipped = settings.chroot().length();
    Watcher events =
        event -> watcher.accept(event.getPath() == null ? "" : event.getPath().substring(skipped));
    try {
      return new Session(
          settings,
          new ZooKeeper(
              settings.servers(),
              settings.sessionTimeoutMs(),
              events,
              ClientSettings.of(settings)));
    } catch (IOException | IllegalArgumentException e) {
      throw new MetadataStoreException(
          "ZooKeeper at %s can't be asked: %s".formatted(settings, e.getMessage()), e);
    }
  }

  @Override
  public long sessionId() {
    return client.getSessionId();
  }

  @Override
  public boolean isAlive() {
    return client.getState().isAlive();
  }

  @Override
  public void catchUp() {
    CompletableFuture<Code> outcome = new CompletableFuture<>();
    client.sync("/", (code, _, _) -> outcome.complete(Code.get(code)), null);
    require(outcome.join(), "/");
  }

  @Override
  public Map<String, Znode> read(Collection<String> paths, Predicate<String> isWatched) {
    return askAll(
        paths,
        (path, answer) ->
            client.getData(
                chroot + path,
                isWatched.test(path),
                (code, _, _, data, stat) ->
                    answer.complete(new Answer<>(Code.get(code), () -> znode(data, stat))),
                null));
  }

  private static Znode znode(byte @Nullable [] data, Stat stat) {
    return new Znode(
        data == null ? "" : new String(data, UTF_8), stat.getVersion(), stat.getEphemeralOwner());
  }

  @Override
  public Map<String, List<String>> children(Collection<String> paths, Predicate<String> isWatched) {
    return askAll(
        paths,
        (path, answer) ->
            client.getChildren(
                chroot + path,
                isWatched.test(path),
                (code, _, _, names) -> answer.complete(new Answer<>(Code.get(code), () -> names)),
                null));
  }

  private record Answer<T>(Code code, Supplier<T> content) {}

  private <T> Map<String, T> askAll(
      Collection<String> paths, BiConsumer<String, CompletableFuture<Answer<T>>> question) {
    List<String> all = List.copyOf(paths);
    Map<String, T> found = new LinkedHashMap<>();
    for (int from = 0; from < all.size(); from += MAX_IN_FLIGHT) {
      Map<String, CompletableFuture<Answer<T>>> asked = new LinkedHashMap<>();
      all.subList(from, Math.min(from + MAX_IN_FLIGHT, all.size()))
          .forEach(path -> asked.put(path, new CompletableFuture<>()));
      asked.forEach(question);
      asked.forEach(
          (path, answer) -> {
            if (answer.join().code() != Code.NONODE) {
              require(answer.join().code(), path);
              found.put(path, answer.join().content().get());
            }
          });
    }
    return found;
  }

  @Override
  public void write(List<Change> changes) {
    require(multi(changes.stream().map(this::operation).toList()), changes.getLast().path());
  }

  private Code multi(List<Op> operations) {
    CompletableFuture<Code> outcome = new CompletableFuture<>();
    client.multi(operations, (code, _, _, _) -> outcome.complete(Code.get(code)), null);
    return outcome.join();
  }

  private Op operation(Change change) {
    String path = chroot + change.path();
    return switch (change) {
      case Change.Create it ->
          Op.create(
              path,
              bytes(it.text()),
              rights(path),
              it.isEphemeral() ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT);
      case Change.Update it -> Op.setData(path, bytes(it.text()), it.version());
      case Change.Delete it -> Op.delete(path, it.version());
      case Change.Check it -> Op.check(path, it.version());
    };
  }

  /** Kafka tells no data from empty data, which it would try to parse. */
  private static byte @Nullable [] bytes(String text) {
    return text.isEmpty() ? null : text.getBytes(UTF_8);
  }

  private List<ACL> rights(String fullPath) {
    Id anyone = new Id("world", "anyone");
    if (!settings.protectsZnodes() || fullPath.equals(chroot + "/consumers")) {
      return Arrays.asList(new ACL(Perms.ALL, anyone));
    }
    ACL creator = new ACL(Perms.ALL, new Id("auth", ""));
    boolean isSecret = SECRET_PATHS.stream().anyMatch(it -> fullPath.startsWith(chroot + it));
    return isSecret ? Arrays.asList(creator) : Arrays.asList(creator, new ACL(Perms.READ, anyone));
  }

  @Override
  public void protect(List<String> roots) {
    if (!settings.protectsZnodes()) {
      return;
    }
    protectTop(roots);
    if (!isOpenToAll(roots.getLast())) {
      return;
    }
    List<String> paths = new ArrayList<>();
    for (List<String> level = roots; !level.isEmpty(); ) {
      paths.addAll(0, level);
      level =
          children(level, _ -> false).entrySet().stream()
              .flatMap(it -> it.getValue().stream().map(name -> it.getKey() + "/" + name))
              .toList();
    }
    setRights(paths);
  }

  /** ZooKeeper checks the creation and deletion of a znode on its parent. */
  private void protectTop(List<String> roots) {
    String top = chroot.isEmpty() ? "/" : "";
    if (!isOpenToAll(top)) {
      return;
    }
    List<String> foreign =
        children(List.of(top), _ -> false).getOrDefault(top, List.of()).stream()
            .filter(
                it ->
                    chroot.isEmpty()
                        && !it.equals("zookeeper")
                        && !it.equals("migration")
                        && !roots.contains("/" + it))
            .toList();
    if (foreign.isEmpty()) {
      setRights(List.of(top));
    } else {
      log.warn(
          "Anybody can create and delete znodes in ZooKeeper's root, which stays open because other programs have {} there. Protect it with setAcl in zookeeper-shell.sh",
          foreign);
    }
  }

  private void setRights(List<String> paths) {
    askAll(
        paths,
        (path, answer) ->
            client.setACL(
                chroot + path,
                rights(chroot + path),
                -1,
                (code, _, _, _) -> answer.complete(new Answer<>(Code.get(code), () -> true)),
                null));
  }

  private boolean isOpenToAll(String path) {
    Map<String, List<ACL>> found =
        askAll(
            List.of(path),
            (_, answer) ->
                client.getACL(
                    chroot + path,
                    new Stat(),
                    (code, _, _, acls, _) ->
                        answer.complete(new Answer<>(Code.get(code), () -> acls)),
                    null));
    return found.getOrDefault(path, List.of()).stream()
        .anyMatch(it -> it.getId().getScheme().equals("world") && it.getPerms() != Perms.READ);
  }

  @Override
  public void ensure(String path, String text) {
    if (read(path).isEmpty()) {
      require(create(chroot + path, text), path);
    }
  }

  private Code create(String fullPath, String text) {
    Code code =
        multi(List.of(Op.create(fullPath, bytes(text), rights(fullPath), CreateMode.PERSISTENT)));
    if (code == Code.NONODE) {
      Code ofParent = create(fullPath.substring(0, fullPath.lastIndexOf('/')), "");
      return ofParent == Code.OK ? create(fullPath, text) : ofParent;
    }
    return code == Code.NODEEXISTS ? Code.OK : code;
  }

  private void require(Code code, String path) {
    switch (code) {
      case OK -> {}
      case NONODE, NODEEXISTS, BADVERSION, NOTEMPTY ->
          throw new ZnodeException.Conflict(
              "Somebody else wrote to ZooKeeper first (%s, in a write of %s)"
                  .formatted(code, path));
      case NOAUTH, AUTHFAILED, INVALIDACL, SESSIONCLOSEDREQUIRESASLAUTH ->
          throw new MetadataStoreException(
              "ZooKeeper at %s refuses access to %s (%s): give the login in the section Client of the JAAS file that KAFKA_OPTS names"
                  .formatted(settings, path, code));
      default -> throw new ZnodeException.Unanswered("No ZooKeeper answers at " + settings);
    }
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
