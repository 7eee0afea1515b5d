package io.barnabas.console.alert;

/**
 * Something that is wrong in a sample.
 *
 * @param about what it is about: a group, a broker's number, a folder; empty for the whole cluster
 * @param text a sentence
 * @param end the sentence that is told when it is over
 */
record Finding(Kind kind, String about, String text, String end) {
  /** What can be wrong. */
  enum Kind {
    GROUP_BEHIND,
    WITHOUT_LEADER,
    BROKER_GONE,
    DISK_FILLS,
    DIRECTORY_FAILED,
    REPLICA_CORRUPT,
    REPLICA_UNWRITABLE
  }

  /** The same trouble has the same name as long as it lasts. */
  String name() {
    return kind + " " + about;
  }
}
