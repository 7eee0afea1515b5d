package io.barnabas.simulated;

import java.util.Comparator;
import java.util.TreeMap;

/** Holds what a name of a simulated volume stands for. */
sealed interface Node {

  /** A folder; ordered, so that walking it is the same in every run. */
  final class Folder implements Node {
    /** The names as programs see them. */
    TreeMap<String, Node> names;

    /** The names that a crash leaves. */
    final TreeMap<String, Node> durableNames;

    Folder(Comparator<String> order) {
      names = new TreeMap<>(order);
      durableNames = new TreeMap<>(order);
    }
  }

  /** A file, which may have lost its name and still be open. */
  final class File implements Node {
    final FileContent content = new FileContent();
    long modifiedNs;
  }
}
