package io.barnabas.registry.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.registry.store.SchemaRecord.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Registers schemas, looks them up, and tests whether they would be accepted. */
public final class Registrations {
  /** Config fields that affect registration but that this registry does not implement. */
  static final List<String> UNSUPPORTED_CONFIG =
      List.of(
          "defaultMetadata",
          "overrideMetadata",
          "defaultRuleSet",
          "overrideRuleSet",
          "validateFields",
          "validateRules");

  private final SchemaLog log;
  private final ParsedSchemas schemas;

  /**
   * The outcome of a registration.
   *
   * @param isNew false if the subject had the schema already
   */
  public record Registered(StoredVersion version, boolean isNew) {}

  public Registrations(SchemaLog log, ParsedSchemas schemas) {
    this.log = log;
    this.schemas = schemas;
  }

  /** Whether a config field has a value other than null, empty or false. */
  public static boolean isSet(JsonNode field) {
    return field.isContainerNode()
        ? !field.isEmpty()
        : !field.asText("").isEmpty() && !field.asText().equals("false");
  }

  /**
   * Registers a schema, resolving the subject in the same state on which the write is based.
   *
   * @param subject resolves the subject, and may throw to reject the write
   */
  public Registered register(Function<RegistryState, String> subject, Submission submission) {
    return log.write(state -> decide(state, subject.apply(state), submission));
  }

  private Change<Registered> decide(RegistryState state, String subject, Submission submission) {
    return Candidate.registeredAsSent(state, subject, submission, false)
        .map(Registrations::known)
        .orElseGet(
            () ->
                with(
                    state,
                    subject,
                    submission,
                    candidate ->
                        candidate
                            .registered(false)
                            .map(Registrations::known)
                            .orElseGet(() -> add(state, subject, submission, candidate))));
  }

  private static Change<Registered> known(StoredVersion version) {
    return Change.none(new Registered(version, false));
  }

  /** A name without a context is also tried in the other contexts. */
  public StoredVersion lookUp(
      RegistryState state, String subject, Submission submission, boolean withDeleted) {
    RegistryException invalid = null;
    for (String name : state.namesakes(subject)) {
      try {
        Optional<StoredVersion> found = find(state, name, submission, withDeleted);
        if (found.isPresent()) {
          return found.get();
        }
      } catch (RegistryException e) {
        // The schema may be valid in another context, where its references exist.
        if (e.error() != RegistryError.INVALID_SCHEMA) {
          throw e;
        }
        invalid = name.equals(subject) ? e : invalid;
      }
    }
    state.require(subject, -1, withDeleted);
    throw invalid != null ? invalid : RegistryError.SCHEMA_NOT_FOUND.because("Schema not found");
  }

  private Optional<StoredVersion> find(
      RegistryState state, String subject, Submission submission, boolean withDeleted) {
    return state.latest(subject, withDeleted).isEmpty()
        ? Optional.empty()
        : Candidate.registeredAsSent(state, subject, submission, withDeleted)
            .or(
                () ->
                    with(
                        state,
                        subject,
                        submission,
                        candidate -> candidate.registered(withDeleted)));
  }

  /**
   * Why a schema is incompatible with the subject; empty if it is compatible or already registered.
   */
  public List<String> violations(String subject, Submission submission) {
    RegistryState state = log.current();
    if (Candidate.registeredAsSent(state, subject, submission, false).isPresent()) {
      return List.of();
    }
    return with(
        state,
        subject,
        submission,
        candidate -> candidate.registered(false).isPresent() ? List.of() : candidate.violations());
  }

  /**
   * Why a schema is incompatible with one version of the subject.
   *
   * @param version -1 for the latest version, if there is one
   */
  public List<String> violations(String subject, int version, Submission submission) {
    RegistryState state = log.current();
    List<StoredVersion> earlier =
        version == -1
            ? state.latest(subject, false).stream().toList()
            : List.of(state.require(subject, version, false));
    return with(state, subject, submission, candidate -> candidate.violations(earlier));
  }

  private <R> R with(
      RegistryState state, String subject, Submission submission, Function<Candidate, R> work) {
    return schemas.inTurn(() -> work.apply(new Candidate(schemas, state, subject, submission)));
  }

  private static Change<Registered> add(
      RegistryState state, String subject, Submission submission, Candidate candidate) {
    Settings.requireWritable(state, subject);
    boolean isImport = Settings.mode(state, subject) == Mode.IMPORT;
    if (isImport != (submission.id() != 0)) {
      throw RegistryError.NOT_PERMITTED.because(
          isImport
              ? "Subject '" + subject + "' is in import mode, so a schema needs an id"
              : "Subject '" + subject + "' is not in import mode, so a schema can't name its id");
    }
    StoredVersion added =
        isImport
            ? imported(state, subject, submission, candidate)
            : evolved(state, subject, submission, candidate);
    List<SchemaRecord> records = new ArrayList<>();
    if (!state.hasContext(added.context())) {
      records.add(new Context(added.context(), true));
    }
    state.gapsSkippedBy(added).ifPresent(records::add);
    records.add(added);
    return new Change<>(records, new Registered(added, true));
  }

  private static StoredVersion evolved(
      RegistryState state, String subject, Submission submission, Candidate candidate) {
    requireSupported(candidate.config());
    int version = after(state.highestVersion(subject), "versions");
    if (submission.version() != 0 && submission.version() != version) {
      throw RegistryError.INVALID_SCHEMA.because(
          "version is %d, but the next version is %d".formatted(submission.version(), version));
    }
    List<String> violations = candidate.violations();
    if (!violations.isEmpty()) {
      throw RegistryError.INCOMPATIBLE_SCHEMA.because(
          "The schema is incompatible with an earlier schema of subject '%s' at level %s. %s"
              .formatted(subject, candidate.level(), String.join("; ", violations)));
    }
    return candidate
        .twin()
        .map(twin -> twin.sharedWith(subject, version))
        .orElseGet(
            () ->
                candidate.stored(version, after(state.lastUnusableId(candidate.context()), "ids")));
  }

  private static StoredVersion imported(
      RegistryState state, String subject, Submission submission, Candidate candidate) {
    int version =
        submission.version() != 0
            ? submission.version()
            : after(state.highestVersion(subject), "versions");
    // A soft-deleted version may be imported again with the same id.
    if (state
        .version(subject, version)
        .filter(it -> it.isLive() || it.id() != submission.id())
        .isPresent()) {
      throw RegistryError.NOT_PERMITTED.because(
          "Version %d of '%s' exists, and can't be overwritten; delete it permanently first"
              .formatted(version, subject));
    }
    Optional<StoredVersion> holder = state.lastWithId(candidate.context(), submission.id());
    if (holder.isPresent() && !candidate.isSameAs(holder.get())) {
      throw RegistryError.NOT_PERMITTED.because(
          "Id " + submission.id() + " belongs to another schema, and can't be overwritten");
    }
    return holder
        .map(it -> it.sharedWith(subject, version))
        .orElseGet(() -> candidate.stored(version, submission.id()));
  }

  private static void requireSupported(JsonNode config) {
    for (String field : UNSUPPORTED_CONFIG) {
      if (isSet(config.path(field))) {
        throw RegistryError.NOT_PERMITTED.because(
            "The stored config has " + field + ", which is not supported; delete that config");
      }
    }
  }

  private static int after(int highest, String what) {
    if (highest == Integer.MAX_VALUE) {
      throw RegistryError.NOT_PERMITTED.because("All " + what + " are used up");
    }
    return highest + 1;
  }
}
