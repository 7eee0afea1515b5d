package io.barnabas.registry.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.store.SchemaRecord.Kind;
import io.barnabas.registry.store.SchemaRecord.Setting;
import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.QualifiedSubject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes configs and modes. As a subject argument, {@code :.name:} means a context and
 * null means the default context. A subject inherits from its context, which inherits from {@code
 * :.__GLOBAL:}.
 */
public final class Settings {
  public static final String LEVEL = "compatibilityLevel";
  public static final String ALIAS = "alias";

  private final SchemaLog log;

  public Settings(SchemaLog log) {
    this.log = log;
  }

  public static Optional<ObjectNode> ownConfig(RegistryState state, @Nullable String subject) {
    return state
        .setting(Kind.CONFIG, subject)
        .map(json -> StoredJson.object(json).removeNulls().<ObjectNode>without("subject"));
  }

  /**
   * The effective config. Each field comes from the most specific scope that sets it, but an alias
   * is not inherited.
   */
  public static ObjectNode config(RegistryState state, @Nullable String subject) {
    ObjectNode config = StoredJson.object().put(LEVEL, CompatibilityLevel.BACKWARD.name());
    for (String scope : scopes(subject)) {
      config.remove(ALIAS);
      ownConfig(state, scope).ifPresent(config::setAll);
    }
    return config;
  }

  /** The scopes whose settings apply to a subject, most general first. */
  static List<@Nullable String> scopes(@Nullable String subject) {
    String context =
        subject == null ? "" : QualifiedSubject.resolve(QualifiedSubject.contextOf(subject), "");
    return Arrays.asList(SubjectNames.ALL_CONTEXTS, context.isEmpty() ? null : context, subject);
  }

  /**
   * Returns an alias's target, or the name itself if it is not an alias. Only one level of aliases
   * is followed.
   */
  public static String target(RegistryState state, String subject) {
    return state
        .setting(Kind.CONFIG, subject)
        .filter(json -> json.contains(ALIAS))
        .map(json -> StoredJson.object(json).path(ALIAS).textValue())
        .filter(alias -> !alias.isEmpty())
        .map(alias -> QualifiedSubject.resolve(QualifiedSubject.contextOf(subject), alias))
        .orElse(subject);
  }

  /** The names of all aliases, sorted. */
  public static Stream<String> aliases(RegistryState state) {
    return state.scopesWith(Kind.CONFIG).stream().filter(it -> !target(state, it).equals(it));
  }

  public static Optional<Mode> ownMode(RegistryState state, @Nullable String subject) {
    // Treat an unknown mode, written by another registry, as read-only.
    return state
        .setting(Kind.MODE, subject)
        .map(json -> StoredJson.object(json).path("mode").asText())
        .map(name -> named(Mode.values(), name).orElse(Mode.READONLY));
  }

  public static Mode mode(RegistryState state, @Nullable String subject) {
    Mode mode = Mode.READWRITE;
    for (String scope : scopes(subject)) {
      mode = mode == Mode.READONLY_OVERRIDE ? mode : ownMode(state, scope).orElse(mode);
    }
    return mode;
  }

  public static <E extends Enum<E>> Optional<E> named(E[] values, String name) {
    return Arrays.stream(values).filter(it -> it.name().equalsIgnoreCase(name)).findFirst();
  }

  static void requireWritable(RegistryState state, @Nullable String subject) {
    Mode mode = mode(state, subject);
    if (mode == Mode.READONLY || mode == Mode.READONLY_OVERRIDE) {
      throw RegistryError.NOT_PERMITTED.because(nameOf(subject) + " is in read-only mode");
    }
  }

  private static String nameOf(@Nullable String subject) {
    return subject == null
        ? "The registry"
        : (SubjectNames.isContext(subject) ? "Context '" : "Subject '") + subject + "'";
  }

  /** Sets the given config fields and keeps the others. Returns false if nothing changed. */
  public boolean updateConfig(@Nullable String subject, ObjectNode fields) {
    return log.write(
        state -> {
          requireWritable(state, subject);
          ObjectNode config = StoredJson.object(state.setting(Kind.CONFIG, subject).orElse(""));
          return set(state, Kind.CONFIG, subject, config.setAll(fields));
        });
  }

  /** Returns the config that was in effect before the deletion. */
  public ObjectNode deleteConfig(@Nullable String subject) {
    return log.write(
        state -> {
          requireWritable(state, subject);
          return delete(state, Kind.CONFIG, subject, config(state, subject));
        });
  }

  /**
   * Sets a mode. Returns false if nothing changed.
   *
   * @param isForced whether to allow IMPORT even though schemas exist
   */
  public boolean setMode(@Nullable String subject, Mode mode, boolean isForced) {
    return log.write(
        state -> {
          if (mode == Mode.IMPORT && !isForced && mode(state, subject) != Mode.IMPORT) {
            requireNoSchemas(state, subject);
          }
          ObjectNode value = StoredJson.object(state.setting(Kind.MODE, subject).orElse(""));
          return set(state, Kind.MODE, subject, value.put("mode", mode.name()));
        });
  }

  private static void requireNoSchemas(RegistryState state, @Nullable String subject) {
    if (subjectsIn(state, subject).anyMatch(state::isLive)) {
      throw RegistryError.NOT_PERMITTED.because(
          nameOf(subject) + " has schemas; use force=true to import anyway");
    }
  }

  private static Stream<String> subjectsIn(RegistryState state, @Nullable String scope) {
    if (scope != null && !SubjectNames.isContext(scope)) {
      return Stream.of(scope);
    }
    return SubjectNames.ALL_CONTEXTS.equals(scope)
        ? state.subjects("")
        : state.subjects(QualifiedSubject.contextOf(scope == null ? "" : scope), "");
  }

  /** Returns the deleted mode. */
  public Mode deleteMode(@Nullable String subject) {
    return log.write(
        state -> delete(state, Kind.MODE, subject, ownMode(state, subject).orElse(Mode.READWRITE)));
  }

  /** Deletes the modes of a context and of its subjects. Returns the context's previous mode. */
  public Mode deleteModesIn(@Nullable String context) {
    String name = QualifiedSubject.contextOf(context == null ? "" : context);
    return log.write(
        state -> {
          List<SchemaRecord> records = new ArrayList<>();
          state.scopesWith(Kind.MODE).stream()
              .filter(it -> QualifiedSubject.contextOf(it).equals(name))
              .forEach(it -> records.add(new Setting(Kind.MODE, it, null)));
          if (context == null && ownMode(state, null).isPresent()) {
            records.add(new Setting(Kind.MODE, null, null));
          }
          return new Change<>(records, ownMode(state, context).orElse(Mode.READWRITE));
        });
  }

  private static Change<Boolean> set(
      RegistryState state, Kind kind, @Nullable String subject, ObjectNode value) {
    String json = value.toString();
    return state.setting(kind, subject).equals(Optional.of(json))
        ? Change.none(false)
        : new Change<>(List.of(new Setting(kind, subject, json)), true);
  }

  private static <R> Change<R> delete(
      RegistryState state, Kind kind, @Nullable String subject, R result) {
    if (state.setting(kind, subject).isPresent()) {
      return new Change<>(List.of(new Setting(kind, subject, null)), result);
    }
    if (subject != null) {
      throw RegistryState.noSubject(subject);
    }
    return Change.none(result);
  }
}
