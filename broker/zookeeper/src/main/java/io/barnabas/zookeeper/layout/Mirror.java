package io.barnabas.zookeeper.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.zookeeper.session.Change;
import io.barnabas.zookeeper.session.Znode;
import io.barnabas.zookeeper.session.Znodes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps a copy of the znodes that hold a cluster's state, and watches those that tools write. Each
 * write names the version in the copy, so nothing unseen is overwritten. After a {@link
 * ZnodeException} the copy is of no use any more. Blocking.
 */
public final class Mirror {
  private static final int MAX_WRITE_BYTES = 256 << 10;

  /** Header, rights and chroot of one change, generously. */
  private static final int OVERHEAD_BYTES = 128;

  private static final Znode FOLDER = new Znode("", 0, 0);

  private final Znodes znodes;
  private final NavigableMap<String, Znode> copy = new TreeMap<>();

  /** Made by this mirror; only a read sets a watch. */
  private final Set<String> unwatched = new HashSet<>();

  private Mirror(Znodes znodes) {
    this.znodes = znodes;
  }

  /** Reads all of a cluster. */
  public static Mirror of(Znodes znodes) {
    Mirror mirror = new Mirror(znodes);
    mirror.refresh(ClusterZnodes.ROOTS);
    return mirror;
  }

  public Optional<Znode> find(String path) {
    return Optional.ofNullable(copy.get(path));
  }

  /** A znode's data; empty where it has none or is not there. */
  public String text(String path) {
    return copy.getOrDefault(path, FOLDER).text();
  }

  public Json json(String path) {
    return Json.parse(path, text(path));
  }

  void putIfOther(String path, String text, Edits edits) {
    if (!text.equals(text(path))) {
      edits.put(path, text);
    }
  }

  /** The paths of all znodes below one, without its own part. */
  List<String> descendants(String path) {
    return below(path).keySet().stream().map(it -> it.substring(path.length() + 1)).toList();
  }

  /** The names of a znode's children. */
  public List<String> children(String path) {
    return below(path).keySet().stream()
        .filter(it -> it.lastIndexOf('/') == path.length())
        .map(it -> it.substring(path.length() + 1))
        .toList();
  }

  /** The digit 0 is the character after the slash. */
  private NavigableMap<String, Znode> below(String path) {
    return copy.subMap(path + "/", true, path + "0", false);
  }

  /**
   * Reads znodes again, and what is new below them. Returns whether somebody else has changed any.
   */
  public boolean refresh(Collection<String> paths) {
    if (paths.isEmpty()) {
      return false;
    }
    Map<String, Znode> found = znodes.read(paths, Mirror::isWatched);
    boolean differs = false;
    for (String path : paths) {
      Znode znode = found.get(path);
      unwatched.remove(path);
      differs |= znode == null ? forget(path) : !znode.equals(copy.put(path, znode));
    }
    List<String> next = new ArrayList<>();
    znodes
        .children(
            found.keySet().stream().filter(Mirror::mayHaveChildren).toList(), Mirror::isWatched)
        .forEach((parent, names) -> names.forEach(name -> visit(parent, name, next)));
    return refresh(next) || differs;
  }

  /** A partition's folder holds its state and nothing else, which saves two of three reads. */
  private void visit(String parent, String name, List<String> next) {
    String path = parent + "/" + name;
    if (TopicZnodes.isOfPartitions(parent)) {
      copy.putIfAbsent(path, FOLDER);
      next.add(path + TopicZnodes.STATE);
    } else if (!copy.containsKey(path) || unwatched.contains(path)) {
      next.add(path);
    }
  }

  /** Only the controller writes the states of partitions. */
  private static boolean isWatched(String path) {
    return !TopicZnodes.isOfPartitions(path);
  }

  private static boolean mayHaveChildren(String path) {
    return isWatched(path)
        ? !path.startsWith(ConfigZnodes.TOPICS + "/")
        : !path.endsWith(TopicZnodes.STATE);
  }

  private boolean forget(String path) {
    below(path).clear();
    return copy.remove(path) != null;
  }

  /**
   * Writes in order, and in several parts where it is much. A failure may leave the first parts
   * written.
   *
   * @param guard checked with each part
   */
  public void write(Edits edits, Change.Check guard) {
    List<Change> part = new ArrayList<>(List.of(guard));
    int bytes = 0;
    for (Change change : changes(edits)) {
      int size = (change.path() + change.text()).getBytes(UTF_8).length + OVERHEAD_BYTES;
      if (bytes > 0 && bytes + size > MAX_WRITE_BYTES) {
        znodes.write(part);
        part = new ArrayList<>(List.of(guard));
        bytes = 0;
      }
      part.add(change);
      bytes += size;
    }
    if (bytes > 0) {
      znodes.write(part);
    }
  }

  private List<Change> changes(Edits edits) {
    List<Change> changes = new ArrayList<>();
    for (Edits.Edit edit : edits.all()) {
      String text = edit.text();
      if (text != null) {
        put(edit.path(), text, changes);
      } else {
        List.copyOf(below(edit.path()).descendingKeySet()).forEach(path -> delete(path, changes));
        delete(edit.path(), changes);
      }
    }
    return changes;
  }

  private void put(String path, String text, List<Change> changes) {
    Znode known = copy.get(path);
    copy.put(path, new Znode(text, known == null ? 0 : known.version() + 1, 0));
    if (known != null) {
      changes.add(new Change.Update(path, text, known.version()));
      return;
    }
    String parent = path.substring(0, path.lastIndexOf('/'));
    if (!copy.containsKey(parent) && !ClusterZnodes.ROOTS.contains(path)) {
      put(parent, "", changes);
    }
    changes.add(new Change.Create(path, text, false));
    if (isWatched(path)) {
      unwatched.add(path);
    }
  }

  private void delete(String path, List<Change> changes) {
    Znode known = copy.remove(path);
    unwatched.remove(path);
    if (known != null) {
      changes.add(new Change.Delete(path, known.version()));
    }
  }
}
