package io.barnabas.config.acl;

/**
 * The resources that an ACL is about.
 *
 * @param isPrefix whether the name is the beginning of theirs; else it is all of it, or {@link
 *     #ANY_NAME} for every one of the type
 */
public record ResourcePattern(ResourceType type, String name, boolean isPrefix) {
  public static final String ANY_NAME = "*";

  /** Kafka's ids of the kinds of patterns. */
  public static final byte LITERAL_ID = 3;

  public static final byte PREFIXED_ID = 4;

  /** Whether a resource of its type with this name comes under it. */
  public boolean covers(String resource) {
    return isPrefix ? resource.startsWith(name) : name.equals(resource) || name.equals(ANY_NAME);
  }

  /** The id of the pattern's kind, on the wire and in records. */
  public byte kindId() {
    return isPrefix ? PREFIXED_ID : LITERAL_ID;
  }
}
