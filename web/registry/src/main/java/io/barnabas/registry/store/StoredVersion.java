package io.barnabas.registry.store;

import io.barnabas.environment.Internal;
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
 * @param isDeleted soft-deleted: its id is still served
 * @param isCanonical whether the text is as Barnabas prints it, which all of the first release are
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

  private static final int OTHER_GUIDS_BYTES = 250;

  /** All that records may name it by. */
  List<UUID> guids() {
    return content.hasContract()
        ? Stream.of(guid, content.guid(), content.foreignGuid()).distinct().toList()
        : List.of(guid);
  }

  /** The one to which its id belongs. */
  @Internal
  public String context() {
    return QualifiedSubject.contextOf(subject);
  }

  /** With qualified references. */
  @Internal
  public SchemaText qualifiedText() {
    return QualifiedSubject.resolve(context(), content.text());
  }

  /** The text for a parser. Only the first release left message indexes in doubt. */
  @Internal
  public SchemaText parsable() {
    SchemaText text = qualifiedText();
    return text.type() == SchemaType.PROTOBUF && !isCanonical
        ? new SchemaText(text.type(), ProtoFile.withKnownIndexes(text.schema()), text.references())
        : text;
  }

  /** Another version with this id, which keeps its text and GUID. */
  StoredVersion sharedWith(String otherSubject, int otherVersion) {
    return new StoredVersion(
        otherSubject, otherVersion, id, guid, content, false, isCanonical, fieldsOf(normalHash()));
  }

  StoredVersion deleted() {
    return new StoredVersion(subject, version, id, guid, content, true, isCanonical, otherFields);
  }

  /** Of the normalized text, so that a look-up need not parse it; 0 if unknown. */
  int normalHash() {
    return otherFields.contains(RecordFormat.NORMAL_HASH)
        ? StoredJson.object(otherFields).path(RecordFormat.NORMAL_HASH).asInt()
        : 0;
  }

  /** The other fields of a version that has only this one. */
  static String fieldsOf(int normalHash) {
    return normalHash == 0
        ? ""
        : StoredJson.object().put(RecordFormat.NORMAL_HASH, normalHash).toString();
  }

  /** Whether another registry may have spelt it. */
  boolean isForeign() {
    return !isCanonical && normalHash() == 0;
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
