package io.barnabas.cli.acls;

import io.barnabas.cli.UsageException;

/** How a name chooses resources, with Kafka's ids. The first two are only for lists and removal. */
enum PatternKind {
  ANY(1),
  MATCH(2),
  LITERAL(3),
  PREFIXED(4);

  private final byte id;

  PatternKind(int id) {
    this.id = (byte) id;
  }

  byte id() {
    return id;
  }

  boolean isSpecific() {
    return this == LITERAL || this == PREFIXED;
  }

  /** The kind of a name in any case. */
  static PatternKind of(String name) {
    for (PatternKind kind : values()) {
      if (kind.name().equalsIgnoreCase(name.trim())) {
        return kind;
      }
    }
    throw new UsageException("--resource-pattern-type is literal, prefixed, match or any");
  }

  static PatternKind of(byte id) {
    for (PatternKind kind : values()) {
      if (kind.id == id) {
        return kind;
      }
    }
    throw new IllegalArgumentException("there is no kind of pattern " + id);
  }
}
