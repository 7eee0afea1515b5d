package io.barnabas.registry.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A submission that has been parsed for a subject. It lives within one turn of the parser. */
final class Candidate {
  private static final int MAX_VIOLATIONS = 20;

  private final ParsedSchemas schemas;
  private final RegistryState state;
  private final String subject;
  private final Submission submission;
  private final ObjectNode config;
  private final boolean isNormalized;
  private final SchemaText sent;
  private final ParsedSchema parsed;
  private final SchemaContent content;

  Candidate(ParsedSchemas schemas, RegistryState state, String subject, Submission submission) {
    this.schemas = schemas;
    this.state = state;
    this.subject = subject;
    this.submission = submission;
    this.config = Settings.config(state, subject);
    this.isNormalized = isNormalized(submission, config);
    Optional<SchemaContent> latest = state.latest(subject, false).map(StoredVersion::content);
    SchemaText given =
        submission.text() == null
            ? latest.map(SchemaContent::text).orElse(null)
            : submission.text();
    if (given == null) {
      throw RegistryError.INVALID_SCHEMA.because("schema is missing");
    }
    SchemaText pinned =
        new SchemaText(
            given.type(), given.schema(), given.references().stream().map(this::pin).toList());
    this.sent =
        submission.normalize()
                && submission.text() != null
                && parse(pinned) instanceof ProtobufSchema proto
            ? withSchema(pinned, proto.file().asNormalizingWriterCounts())
            : pinned;
    this.parsed = parse(sent);
    // An import is to be the same as at its source.
    Optional<SchemaContent> base = latest.filter(_ -> submission.id() == 0);
    this.content =
        new SchemaContent(
            textToStore(),
            orInherited(submission.metadata(), base, SchemaContent::metadata),
            orInherited(submission.ruleSet(), base, SchemaContent::ruleSet));
  }

  private static boolean isNormalized(Submission submission, ObjectNode config) {
    return submission.normalize() || config.path("normalize").asBoolean();
  }

  /** A file is kept as sent in an import, and where printing would leave its indexes in doubt. */
  private SchemaText textToStore() {
    return !isNormalized
            && parsed instanceof ProtobufSchema proto
            && (submission.id() != 0 || proto.file().isShifted())
        ? withSchema(sent, proto.file().source())
        : spelling(parsed);
  }

  private static SchemaText withSchema(SchemaText text, String schema) {
    return new SchemaText(text.type(), schema, text.references());
  }

  private static String orInherited(
      @Nullable String given, Optional<SchemaContent> base, Function<SchemaContent, String> part) {
    return given != null ? given : base.map(part).orElse("");
  }

  private ParsedSchema parse(SchemaText text) {
    try {
      return schemas.parse(state, text);
    } catch (InvalidSchemaException e) {
      throw invalid(e);
    }
  }

  private static RegistryException invalid(InvalidSchemaException e) {
    return RegistryError.INVALID_SCHEMA.because("Invalid schema: " + e.getMessage());
  }

  /** Version -1 is the latest at this moment. */
  private SchemaReference pin(SchemaReference reference) {
    Optional<StoredVersion> found =
        reference.version() == -1
            ? state.latest(reference.subject(), false)
            : state.version(reference.subject(), reference.version());
    int version = found.orElseThrow(() -> badReference(reference, "does not exist")).version();
    return new SchemaReference(reference.name(), reference.subject(), version);
  }

  /** What is asked only of a new version. The text is checked as it will be stored. */
  private void requireValid() {
    try {
      ParsedSchemas.validate(state, content.text());
    } catch (InvalidSchemaException e) {
      throw invalid(e);
    }
    for (SchemaReference reference : content.text().references()) {
      if (state
          .version(reference.subject(), reference.version())
          .filter(StoredVersion::isLive)
          .isEmpty()) {
        throw badReference(reference, "is deleted");
      }
    }
  }

  private static RegistryException badReference(SchemaReference reference, String problem) {
    return RegistryError.INVALID_SCHEMA.because(
        "Invalid schema: references: version %d of '%s' %s"
            .formatted(reference.version(), reference.subject(), problem));
  }

  private SchemaText spelling(ParsedSchema schema) {
    return isNormalized ? schema.normalized() : schema.canonical();
  }

  /** As a version with an id that is new. */
  StoredVersion stored(int version, int id) {
    boolean isCanonical = submission.id() == 0 && content.text().equals(spelling(parsed));
    return StoredVersion.of(subject, version, id, content, isCanonical);
  }

  /** A version, of any subject, whose id this is to share. */
  Optional<StoredVersion> twin() {
    SchemaContent exact = new SchemaContent(sent, content.metadata(), content.ruleSet());
    return (isNormalized ? Optional.<StoredVersion>empty() : holder(exact))
        .or(() -> holder(content));
  }

  private Optional<StoredVersion> holder(SchemaContent wanted) {
    return state.withGuid(wanted.guid()).stream()
        .filter(it -> it.content().equals(wanted))
        .map(StoredVersion::id)
        .distinct()
        .sorted()
        .map(id -> state.withId(id).getLast())
        .filter(it -> it.content().equals(wanted))
        .findFirst();
  }

  ObjectNode config() {
    return config;
  }

  /** Finds a version by its very text, unparsed: its writer may have accepted more than we do. */
  static Optional<StoredVersion> registeredAsSent(
      RegistryState state, String subject, Submission submission, boolean withDeleted) {
    return isNormalized(submission, Settings.config(state, subject))
        ? Optional.empty()
        : possible(state, subject, submission, withDeleted)
            .filter(it -> it.content().text().equals(submission.text()))
            .findFirst();
  }

  /** The version of the subject that is most like this schema; of several, the newest. */
  Optional<StoredVersion> registered(boolean withDeleted) {
    List<StoredVersion> possible = possible(state, subject, submission, withDeleted).toList();
    return Stream.<Predicate<StoredVersion>>of(
            it -> it.content().text().equals(isNormalized ? content.text() : sent),
            it -> it.content().text().equals(isNormalized ? sent : spelling(parsed)),
            this::isSpeltOtherwise,
            this::isStoredOtherwise)
        .flatMap(isMatch -> possible.stream().filter(isMatch).findFirst().stream())
        .findFirst();
  }

  /** The versions that have what was submitted beside the text, newest first. */
  private static Stream<StoredVersion> possible(
      RegistryState state, String subject, Submission submission, boolean withDeleted) {
    return state.versions(subject).reversed().stream()
        .filter(it -> withDeleted || it.isLive())
        .filter(it -> submission.id() == 0 || submission.id() == it.id())
        .filter(it -> submission.version() == 0 || submission.version() == it.version())
        .filter(it -> isOpenOr(submission.metadata(), it.content().metadata()))
        .filter(it -> isOpenOr(submission.ruleSet(), it.content().ruleSet()));
  }

  private static boolean isOpenOr(@Nullable String submitted, String stored) {
    return submitted == null || submitted.equals(stored);
  }

  /** Whether a stored version, of any subject, may have the same id as this. */
  boolean isSameAs(StoredVersion stored) {
    SchemaContent other = stored.content();
    return other.metadata().equals(content.metadata())
        && other.ruleSet().equals(content.ruleSet())
        && (other.text().equals(spelling(parsed)) || isSpeltOtherwise(stored));
  }

  private boolean isSpeltOtherwise(StoredVersion stored) {
    return (isNormalized || !stored.isCanonical())
        && matches(stored, it -> spelling(it).equals(spelling(parsed)));
  }

  /** Most of what we printed need not be parsed: another order leaves the length as it is. */
  private boolean isStoredOtherwise(StoredVersion stored) {
    SchemaText text = stored.content().text();
    boolean mayBeReordered =
        text.type() != SchemaType.JSON
            && text.schema().length() == parsed.canonical().schema().length();
    boolean mayBeInPlace =
        text.type() == SchemaType.AVRO
            && sent.references().isEmpty()
            && !text.references().isEmpty();
    return (!stored.isCanonical() || mayBeReordered || mayBeInPlace)
        && matches(stored, parsed::mayBeStoredAs);
  }

  private boolean matches(StoredVersion stored, Predicate<ParsedSchema> test) {
    SchemaText text = stored.content().text();
    try {
      return text.type() == sent.type() && test.test(schemas.parse(state, text));
    } catch (InvalidSchemaException _) {
      return false;
    }
  }

  /** Why the subject's level refuses this as the next version; throws if it is invalid. */
  List<String> violations() {
    String group = config.path("compatibilityGroup").asText("");
    return violations(
        state.versions(subject).reversed().stream()
            .filter(StoredVersion::isLive)
            .filter(
                it ->
                    group.isEmpty() || it.content().property(group).equals(content.property(group)))
            .limit(level().isTransitive() ? Long.MAX_VALUE : 1)
            .toList());
  }

  /** One version at a time, so that a long history needs no more memory than a short one. */
  List<String> violations(List<StoredVersion> earlier) {
    requireValid();
    List<String> found = new ArrayList<>();
    CompatibilityLevel level = level();
    for (StoredVersion version :
        level == CompatibilityLevel.NONE ? List.<StoredVersion>of() : earlier) {
      level
          .violations(parsed, List.of(schemas.parse(state, version)))
          .forEach(why -> found.add("Version %d: %s".formatted(version.version(), why)));
      if (found.size() > MAX_VIOLATIONS) {
        found.subList(MAX_VIOLATIONS, found.size()).clear();
        found.add("There are more");
        break;
      }
    }
    return found;
  }

  CompatibilityLevel level() {
    String name = config.path(Settings.LEVEL).asText();
    return Settings.named(CompatibilityLevel.values(), name)
        .orElseThrow(
            () ->
                RegistryError.INVALID_LEVEL.because(
                    "The stored compatibility level '" + name + "' is unknown; set another"));
  }
}
