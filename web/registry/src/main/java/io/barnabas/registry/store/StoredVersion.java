package io.barnabas.registry.store;

import io.barnabas.environment.StateMemory;
import io.barnabas.schema.QualifiedSubject;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.protobuf.ProtoFile;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A version of a subject.
 *
 * @param isDeleted whether the version is soft-deleted; its id is still served
 * @param isCanonical whether the text is in Barnabas's canonical form, like every text that
 *     Barnabas stored before 0.3.0
 * @param otherFields the record's other fields as a JSON object, preserved when the record is
 *     rewritten; empty for none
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
  /** The heap overhead of a version: its objects, its index entries, and one subject entry. */
  private static final int FIXED_BYTES = 700;

  private static final int OTHER_GUIDS_BYTES = 250;

  /** Every GUID by which a record may refer to this version. */
  List<UUID> guids() {
    return content.hasContract()
        ? Stream.of(guid, content.guid(), content.foreignGuid()).distinct().toList()
        : List.of(guid);
  }

  /** The context to which this version's id belongs. */
  public String context() {
    return QualifiedSubject.contextOf(subject);
  }

  /** The schema text, with its references qualified by this version's context. */
  public SchemaText qualifiedText() {
    return QualifiedSubject.resolve(context(), content.text());
  }

  /**
   * The text to pass to a parser. A non-canonical Protobuf text is marked as having known message
   * indexes, because only canonical texts from before 0.3.0 are ambiguous.
   */
  public SchemaText parsable() {
    SchemaText text = qualifiedText();
    return text.type() == SchemaType.PROTOBUF && !isCanonical
        ? new SchemaText(text.type(), ProtoFile.withKnownIndexes(text.schema()), text.references())
        : text;
  }

  /** Creates another version with the same id, text and GUID. */
  StoredVersion sharedWith(String otherSubject, int otherVersion) {
    return new StoredVersion(
        otherSubject, otherVersion, id, guid, content, false, isCanonical, fieldsOf(normalHash()));
  }

  StoredVersion deleted() {
    return new StoredVersion(subject, version, id, guid, content, true, isCanonical, otherFields);
  }

  /** The hash of the normalized text, which lets lookups skip parsing; 0 if unknown. */
  int normalHash() {
    return otherFields.contains(RecordFormat.NORMAL_HASH)
        ? StoredJson.object(otherFields).path(RecordFormat.NORMAL_HASH).asInt()
        : 0;
  }

  /** Builds an {@code otherFields} value that contains only the hash. */
  static String fieldsOf(int normalHash) {
    return normalHash == 0
        ? ""
        : StoredJson.object().put(RecordFormat.NORMAL_HASH, normalHash).toString();
  }

  /** Whether the text may have been formatted by another registry. */
  boolean isForeign() {
    return !isCanonical && normalHash() == 0;
  }

  /** Whether the record alone does not tell which submitted schemas match this version. */
  boolean needsMatchHashes() {
    return isCanonical || isForeign() || hasAvroReferences();
  }

  /** Such a version also matches a schema that inlines the referenced types. */
  boolean hasAvroReferences() {
    return content.text().type() == SchemaType.AVRO && !content.text().references().isEmpty();
  }

  public boolean isLive() {
    return !isDeleted;
  }

  long heapBytes() {
    return FIXED_BYTES
        + (content.hasContract() ? OTHER_GUIDS_BYTES : 0)
        + StateMemory.bytesOf(subject)
        + StateMemory.bytesOf(otherFields)
        + content.heapBytes();
  }
}
