package io.barnabas.registry.store;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A version of a subject.
 *
 * @param isDeleted soft-deleted: its id is still served
 * @param isCanonical false where the text is as a client or another registry spelt it
 * @param otherFields of its record, as a JSON object, to be written again with it; empty for none
 * @param timestampMs of its record; -1 if that has none, or is not written yet
 */
public record StoredVersion(
    String subject,
    int version,
    int id,
    UUID guid,
    SchemaContent content,
    boolean isDeleted,
    boolean isCanonical,
    String otherFields,
    long timestampMs)
    implements SchemaRecord {
  /** Its objects, its entries in all indexes, and a subject of its own. */
  private static final int FIXED_BYTES = 700;

  private static final int OTHER_GUIDS_BYTES = 250;

  /**
   * @deprecated it has no timestamp; use the canonical constructor
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public StoredVersion(
      String subject,
      int version,
      int id,
      UUID guid,
      SchemaContent content,
      boolean isDeleted,
      boolean isCanonical,
      String otherFields) {
    this(subject, version, id, guid, content, isDeleted, isCanonical, otherFields, -1);
  }

  static StoredVersion of(String subject, int version, int id, SchemaContent content) {
    return of(subject, version, id, content, true);
  }

  static StoredVersion of(
      String subject, int version, int id, SchemaContent content, boolean isCanonical) {
    return new StoredVersion(
        subject, version, id, guidOf(content, isCanonical), content, false, isCanonical, "", -1);
  }

  /** What came from elsewhere keeps the GUID that it had there. */
  static UUID guidOf(SchemaContent content, boolean isCanonical) {
    return isCanonical || !content.hasContract() ? content.guid() : content.foreignGuid();
  }

  /** All that records may name it by. */
  List<UUID> guids() {
    return content.hasContract()
        ? Stream.of(guid, content.guid(), content.foreignGuid()).distinct().toList()
        : List.of(guid);
  }

  /** Another version with this id, which keeps its text. */
  StoredVersion sharedWith(String otherSubject, int otherVersion) {
    return of(otherSubject, otherVersion, id, content, isCanonical);
  }

  StoredVersion deleted() {
    return new StoredVersion(
        subject, version, id, guid, content, true, isCanonical, otherFields, timestampMs);
  }

  public boolean isLive() {
    return !isDeleted;
  }

  long heapBytes() {
    return FIXED_BYTES
        + (content.hasContract() ? OTHER_GUIDS_BYTES : 0)
        + SchemaContent.bytesOf(subject)
        + SchemaContent.bytesOf(otherFields)
        + content.heapBytes();
  }
}
