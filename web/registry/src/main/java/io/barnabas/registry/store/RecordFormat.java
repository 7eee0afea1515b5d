package io.barnabas.registry.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.store.SchemaRecord.Context;
import io.barnabas.registry.store.SchemaRecord.HighestId;
import io.barnabas.registry.store.SchemaRecord.HighestVersion;
import io.barnabas.registry.store.SchemaRecord.Kind;
import io.barnabas.registry.store.SchemaRecord.Noop;
import io.barnabas.registry.store.SchemaRecord.Setting;
import io.barnabas.registry.store.SchemaRecord.SkippedGaps;
import io.barnabas.registry.store.SchemaRecord.SubjectDeletion;
import io.barnabas.registry.store.SchemaRecord.VersionTombstone;
import io.barnabas.schema.QualifiedSubject;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the records of {@code _schemas} in the format of other registries. Barnabas-specific
 * records use the key type NOOP, which other registries skip.
 */
final class RecordFormat {
  private static final String HIGHEST_ID = "__barnabas.highest.id";
  private static final String SKIPPED_GAPS = "__barnabas.skipped.gaps";
  private static final String HIGHEST_VERSION = "__barnabas.highest.version:";

  /** This field also marks a schema that Barnabas stored as sent, rather than in canonical form. */
  static final String NORMAL_HASH = "normalHash";

  private static final List<String> SCHEMA_FIELDS =
      List.of(
          "subject",
          "version",
          "id",
          "schemaType",
          "references",
          "metadata",
          "ruleSet",
          "schema",
          "deleted",
          "guid");

  private RecordFormat() {}

  /** Compaction compares bytes, so the order of the fields is part of the format. */
  static ByteBuffer key(SchemaRecord record) {
    return StoredJson.bytes(
        switch (record) {
          case StoredVersion it -> schemaKey(it.subject(), it.version());
          case VersionTombstone it -> schemaKey(it.subject(), it.version());
          case SubjectDeletion it -> key("DELETE_SUBJECT", it.subject());
          case Setting it -> key(it.kind().name(), it.subject());
          case Context it ->
              StoredJson.object()
                  .put("keytype", "CONTEXT")
                  .<ObjectNode>setAll(context(it))
                  .put("magic", 0);
          case HighestId it -> key("NOOP", HIGHEST_ID + QualifiedSubject.resolve(it.context(), ""));
          case SkippedGaps it ->
              key("NOOP", SKIPPED_GAPS + QualifiedSubject.resolve(it.context(), ""));
          case HighestVersion it -> key("NOOP", HIGHEST_VERSION + it.subject());
          case Noop _ -> StoredJson.object().put("keytype", "NOOP").put("magic", 0);
        });
  }

  private static ObjectNode key(String type, @Nullable String subject) {
    return StoredJson.object().put("keytype", type).put("subject", subject).put("magic", 0);
  }

  private static ObjectNode schemaKey(String subject, int version) {
    return StoredJson.object()
        .put("keytype", "SCHEMA")
        .put("subject", subject)
        .put("version", version)
        .put("magic", 1);
  }

  private static ObjectNode context(Context context) {
    return StoredJson.object().put("tenant", "default").put("context", context.name());
  }

  /** Null for a tombstone. */
  static @Nullable ByteBuffer value(SchemaRecord record) {
    ObjectNode value =
        switch (record) {
          case StoredVersion it -> schemaValue(it);
          case SubjectDeletion it -> versionValue(it.subject(), it.version());
          case HighestVersion it -> versionValue(it.subject(), it.version());
          case Setting it -> it.json() == null ? null : StoredJson.object(it.json());
          case Context it -> it.exists() ? context(it) : null;
          case HighestId it -> StoredJson.object().put("id", it.id());
          case SkippedGaps it -> StoredJson.object().put("sum", it.sum());
          case VersionTombstone _, Noop _ -> null;
        };
    return value == null ? null : StoredJson.bytes(value);
  }

  private static @Nullable ObjectNode versionValue(String subject, int version) {
    return version == 0
        ? null
        : StoredJson.object().put("subject", subject).put("version", version);
  }

  private static ObjectNode schemaValue(StoredVersion stored) {
    ObjectNode value =
        StoredJson.object()
            .put("subject", stored.subject())
            .put("version", stored.version())
            .put("id", stored.id());
    if (!stored.isCanonical()) {
      value.put(NORMAL_HASH, stored.normalHash());
    }
    if (!stored.guid().equals(stored.content().guid()) || stored.content().hasContract()) {
      value.put("guid", stored.guid().toString());
    }
    return StoredJson.put(value, stored.content())
        .put("deleted", stored.isDeleted())
        .setAll(StoredJson.object(stored.otherFields()));
  }

  /**
   * Decodes a record. An unknown key type decodes to a no-op.
   *
   * @param isOurs whether Barnabas wrote the record
   * @throws IllegalArgumentException if the record is malformed
   */
  static SchemaRecord decode(ObjectNode key, @Nullable ByteBuffer bytes, boolean isOurs) {
    String type = StoredJson.text(key, "keytype");
    return switch (type) {
      case "SCHEMA" -> schema(key, bytes, isOurs);
      case "DELETE_SUBJECT" -> new SubjectDeletion(StoredJson.text(key, "subject"), version(bytes));
      case "CONFIG", "MODE" ->
          new Setting(
              Kind.valueOf(type),
              key.hasNonNull("subject") ? StoredJson.text(key, "subject") : null,
              bytes == null ? null : value(bytes).toString());
      case "CONTEXT" -> new Context(StoredJson.text(key, "context"), bytes != null);
      case "NOOP" -> marker(key.path("subject").asText(""), bytes);
      default -> new Noop();
    };
  }

  private static SchemaRecord marker(String name, @Nullable ByteBuffer bytes) {
    if (name.startsWith(HIGHEST_VERSION)) {
      return new HighestVersion(name.substring(HIGHEST_VERSION.length()), version(bytes));
    }
    if (name.startsWith(SKIPPED_GAPS) && bytes != null) {
      return new SkippedGaps(
          QualifiedSubject.contextOf(name.substring(SKIPPED_GAPS.length())),
          StoredJson.number(value(bytes), "sum"));
    }
    return name.startsWith(HIGHEST_ID) && bytes != null
        ? new HighestId(
            QualifiedSubject.contextOf(name.substring(HIGHEST_ID.length())),
            StoredJson.number(value(bytes), "id"))
        : new Noop();
  }

  private static SchemaRecord schema(ObjectNode key, @Nullable ByteBuffer bytes, boolean isOurs) {
    String subject = StoredJson.text(key, "subject");
    int version = StoredJson.number(key, "version");
    if (bytes == null) {
      return new VersionTombstone(subject, version);
    }
    ObjectNode value = value(bytes);
    int id = StoredJson.number(value, "id");
    boolean isDeleted = value.path("deleted").asBoolean();
    boolean isCanonical = isOurs && !value.has(NORMAL_HASH);
    SchemaContent content =
        new SchemaContent(
            StoredJson.schemaText(value),
            StoredJson.sorted(value, "metadata"),
            StoredJson.sorted(value, "ruleSet"));
    UUID guid =
        statedGuid(value)
            .orElseGet(
                () ->
                    isOurs
                        ? content.guid()
                        : content.foreignGuid(
                            value.hasNonNull("metadata"), value.hasNonNull("ruleSet")));
    String others = value.remove(SCHEMA_FIELDS).isEmpty() ? "" : value.toString();
    return new StoredVersion(subject, version, id, guid, content, isDeleted, isCanonical, others);
  }

  private static Optional<UUID> statedGuid(ObjectNode value) {
    if (value.hasNonNull("guid")) {
      return Optional.of(UUID.fromString(StoredJson.text(value, "guid")));
    }
    try {
      return Optional.ofNullable(value.path("md5").textValue())
          .map(md5 -> SchemaContent.uuid(Base64.getDecoder().decode(md5)));
    } catch (IllegalArgumentException _) {
      // A malformed hash does not keep the schema from being served.
      return Optional.empty();
    }
  }

  /**
   * Extracts the id from a record that could not be decoded, so that the id stays reserved. Returns
   * 0 if there is none.
   */
  static int idIn(@Nullable ByteBuffer bytes) {
    try {
      return bytes == null ? 0 : value(bytes).path("id").asInt();
    } catch (IllegalArgumentException _) {
      return 0;
    }
  }

  private static int version(@Nullable ByteBuffer bytes) {
    return bytes == null ? 0 : StoredJson.number(value(bytes), "version");
  }

  private static ObjectNode value(ByteBuffer bytes) {
    return StoredJson.object(bytes, "the value");
  }

  static boolean isOfRegistry(JsonNode key) {
    return key.path("keytype").isTextual();
  }
}
