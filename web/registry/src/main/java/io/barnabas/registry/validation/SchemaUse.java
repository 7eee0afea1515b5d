package io.barnabas.registry.validation;

import io.barnabas.config.topic.ValidationSettings.Strategy;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.registry.store.Settings;
import io.barnabas.registry.store.StoredVersion;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.SchemaParser;
import io.barnabas.schema.decode.RecordNames;
import io.barnabas.schema.decode.SchemaId;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The use of a schema id in the keys or values of one topic.
 *
 * @param indexes Protobuf's message indexes; empty unless the verdict is known to depend on them
 */
record SchemaUse(
    String topic, boolean isKey, Strategy strategy, SchemaId id, List<Integer> indexes) {
  /**
   * @param fault why the use is invalid; empty if it is valid, or depends on the message indexes
   * @param longPaths what is needed of the schema to read message indexes; null unless the verdict
   *     depends on them
   */
  record Verdict(String fault, @Nullable Set<List<Integer>> longPaths) {
    static final Verdict VALID = new Verdict("", null);

    boolean refuses() {
      return !fault.isEmpty();
    }
  }

  static String part(boolean isKey) {
    return isKey ? "key" : "value";
  }

  static String subject(String topic, boolean isKey, Strategy strategy, String recordName) {
    return switch (strategy) {
      case TOPIC -> topic + "-" + part(isKey);
      case RECORD -> recordName;
      case TOPIC_RECORD -> topic + "-" + recordName;
    };
  }

  SchemaUse with(List<Integer> path) {
    return new SchemaUse(topic, isKey, strategy, id, path);
  }

  /** Soft-deleted versions count, because consumers can still read them. May parse the schema. */
  Verdict verdictIn(RegistryState state) {
    List<StoredVersion> versions =
        id instanceof SchemaId.Numeric(int number)
            ? state.withIdUnder(Settings.target(state, topic + "-" + part(isKey)), number)
            : state.withGuid(((SchemaId.Guid) id).guid());
    if (strategy == Strategy.TOPIC || versions.isEmpty()) {
      return under(List.of("<record name>"), versions, state);
    }
    try {
      ParsedSchema schema =
          SchemaParser.parseRegistered(
              versions.getLast().parsable(),
              it -> state.version(it.subject(), it.version()).map(StoredVersion::qualifiedText));
      return schema instanceof ProtobufSchema protobuf && indexes.isEmpty()
          ? new Verdict("", RecordNames.longPathsIn(protobuf))
          : under(RecordNames.of(schema, indexes), versions, state);
    } catch (InvalidSchemaException _) {
      return invalid("can't be parsed, so its record name is unknown");
    }
  }

  private Verdict under(List<String> names, List<StoredVersion> versions, RegistryState state) {
    List<String> subjects = names.stream().map(it -> subject(topic, isKey, strategy, it)).toList();
    if (subjects.isEmpty()) {
      return invalid(
          indexes.isEmpty()
              ? "has no title, which the subject name strategy needs"
              : "has no message at the indexes " + indexes);
    }
    List<String> accepted =
        subjects.stream()
            .flatMap(it -> state.namesakes(Settings.target(state, it)).stream())
            .toList();
    return versions.stream().anyMatch(it -> accepted.contains(it.subject()))
        ? Verdict.VALID
        : invalid(
            (versions.isEmpty()
                    ? "does not exist in this cluster's schema registry; it needs the subject "
                    : "is not registered under the subject ")
                + subjects.getFirst());
  }

  private Verdict invalid(String why) {
    return new Verdict("the %s's schema %s %s".formatted(part(isKey), id, why), null);
  }
}
