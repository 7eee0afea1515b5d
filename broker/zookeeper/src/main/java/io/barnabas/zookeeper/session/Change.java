package io.barnabas.zookeeper.session;

/** Describes one part of a write. A version is the one that the znode has to have before. */
public sealed interface Change {
  String path();

  /** The data that is written; empty for none. */
  default String text() {
    return "";
  }

  /** An ephemeral znode ends with the session. */
  record Create(String path, String text, boolean isEphemeral) implements Change {}

  /** Raises the version by one. */
  record Update(String path, String text, int version) implements Change {}

  /** Only a znode without children can go. */
  record Delete(String path, int version) implements Change {}

  /** Changes nothing, but guards the other parts. */
  record Check(String path, int version) implements Change {}
}
