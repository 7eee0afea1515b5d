package io.barnabas.registry.store;

import java.util.UUID;

/**
 * A version of a subject.
 *
 * @param isDeleted soft-deleted: its id is still served
 * @param isCanonical false where the text is as a client or another registry spelt it
 * @param otherFields of its record, as a JSON object, to be written again with it; empty for none
 */
public record StoredVersion(
    String subject,
    int version,
    int id,
    UUID guid,
    SchemaContent content,
    boolean isDeleted,
    boolean isCanonical,
    String otherFields)
    implements SchemaRecord {
  /** Its objects, its entries in all indexes, and a subject of its own. */
  private static final int FIXED_BYTES = 700;

  static StoredVersion of(String subject, int version, int id, SchemaContent content) {
    return of(subject, version, id, content, true);
  }

  static StoredVersion of(
      String subject, int version, int id, SchemaContent content, boolean isCanonical) {
    return new StoredVersion(subject, version, id, content.guid(), content, false, isCanonical, "");
  }

  StoredVersion deleted() {
    return new StoredVersion(subject, version, id, guid, content, true, isCanonical, otherFields);
  }

  public boolean isLive() {
    return !isDeleted;
  }

  long heapBytes() {
    return FIXED_BYTES
        + SchemaContent.bytesOf(subject)
        + SchemaContent.bytesOf(otherFields)
        + content.heapBytes();
  }
}
