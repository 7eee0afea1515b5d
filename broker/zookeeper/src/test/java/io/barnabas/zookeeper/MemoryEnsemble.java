package io.barnabas.zookeeper;

import io.barnabas.zookeeper.session.Change;
import io.barnabas.zookeeper.session.Znode;
import io.barnabas.zookeeper.session.ZnodeException;
import io.barnabas.zookeeper.session.Znodes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Plays ZooKeeper in memory: versions, sessions, watches that fire once, and answers that get lost.
 */
final class MemoryEnsemble {
  private final NavigableMap<String, Znode> tree = new TreeMap<>(Map.of("", new Znode("", 0, 0)));
  private final List<Client> clients = new ArrayList<>();

  /** A new session. */
  Client connect() {
    clients.add(new Client(clients.size() + 1));
    return clients.getLast();
  }

  private static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  private Set<String> below(String path) {
    return tree.subMap(path + "/", path + "0").keySet();
  }

  private void apply(List<Change> changes, long session) {
    Map<String, Znode> before = new TreeMap<>(tree);
    for (Change change : changes) {
      if (!applies(change, session)) {
        tree.clear();
        tree.putAll(before);
        throw new ZnodeException.Conflict(change.toString());
      }
    }
    clients.forEach(client -> changes.forEach(client::hear));
  }

  private boolean applies(Change change, long session) {
    String path = change.path();
    Znode old = tree.get(path);
    return switch (change) {
      case Change.Create it ->
          tree.containsKey(parent(path))
              && tree.put(path, new Znode(it.text(), 0, it.isEphemeral() ? session : 0)) == null;
      case Change.Update it ->
          has(old, it.version())
              && tree.replace(path, old, new Znode(it.text(), old.version() + 1, old.owner()));
      case Change.Delete it ->
          has(old, it.version()) && below(path).isEmpty() && tree.remove(path, old);
      case Change.Check it -> has(old, it.version());
    };
  }

  private static boolean has(Znode znode, int version) {
    return znode != null && (version == -1 || version == znode.version());
  }

  final class Client implements Znodes {
    private final long id;
    private final Set<String> dataWatches = new HashSet<>();
    private final Set<String> childWatches = new HashSet<>();
    private final Set<String> fired = new LinkedHashSet<>();
    private boolean isAlive = true;
    private int messagesUntilLoss = -1;

    private Client(long id) {
      this.id = id;
    }

    /** Loses a write or its answer, after so many of both have passed. */
    void loseAfter(int messages) {
      messagesUntilLoss = messages;
    }

    List<String> takeFired() {
      List<String> paths = List.copyOf(fired);
      fired.clear();
      return paths;
    }

    private void hear(Change change) {
      if (!(change instanceof Change.Check) && dataWatches.remove(change.path())) {
        fired.add(change.path());
      }
      if ((change instanceof Change.Create || change instanceof Change.Delete)
          && childWatches.remove(parent(change.path()))) {
        fired.add(parent(change.path()));
      }
    }

    /** Writes as a tool does, whatever is there. Single quotes stand for double ones. */
    void put(String path, String json) {
      ensure(parent(path), "");
      String text = json.replace('\'', '"');
      write(
          List.of(
              tree.containsKey(path)
                  ? new Change.Update(path, text, -1)
                  : new Change.Create(path, text, false)));
    }

    void deleteAll(String path) {
      write(
          Stream.concat(Stream.of(path), below(path).stream())
              .filter(tree::containsKey)
              .<Change>map(it -> new Change.Delete(it, -1))
              .toList()
              .reversed());
    }

    @Override
    public long sessionId() {
      return id;
    }

    @Override
    public boolean isAlive() {
      return isAlive;
    }

    @Override
    public void catchUp() {}

    @Override
    public Map<String, Znode> read(Collection<String> paths, Predicate<String> isWatched) {
      paths.stream().filter(isWatched.and(tree::containsKey)).forEach(dataWatches::add);
      return ask(paths, tree::get);
    }

    @Override
    public Map<String, List<String>> children(
        Collection<String> paths, Predicate<String> isWatched) {
      paths.stream().filter(isWatched.and(tree::containsKey)).forEach(childWatches::add);
      return ask(
          paths,
          path ->
              below(path).stream()
                  .filter(it -> it.lastIndexOf('/') == path.length())
                  .map(it -> it.substring(path.length() + 1))
                  .toList());
    }

    private <T> Map<String, T> ask(Collection<String> paths, Function<String, T> question) {
      Map<String, T> found = new LinkedHashMap<>();
      paths.stream()
          .filter(tree::containsKey)
          .forEach(path -> found.put(path, question.apply(path)));
      return found;
    }

    @Override
    public void write(List<Change> changes) {
      pass();
      apply(changes, id);
      pass();
    }

    private void pass() {
      if (!isAlive || messagesUntilLoss-- == 0) {
        throw new ZnodeException.Unanswered("The connection is lost");
      }
    }

    @Override
    public void ensure(String path, String text) {
      if (!tree.containsKey(path)) {
        ensure(parent(path), "");
        write(List.of(new Change.Create(path, text, false)));
      }
    }

    @Override
    public void close() {
      isAlive = false;
      dataWatches.clear();
      childWatches.clear();
      apply(
          tree.keySet().stream()
              .filter(it -> tree.get(it).owner() == id)
              .<Change>map(it -> new Change.Delete(it, -1))
              .toList(),
          id);
    }
  }
}
