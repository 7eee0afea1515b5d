package io.barnabas.registry.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.QualifiedSubject;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.protobuf.ProtoFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A submitted schema, parsed for a subject. Used only within one {@link ParsedSchemas#inTurn} call.
 */
final class Candidate {
  private static final int MAX_VIOLATIONS = 20;

  private final ParsedSchemas schemas;
  private final RegistryState state;
  private final String subject;
  private final String context;
  private final Submission submission;
  private final ObjectNode config;
  private final boolean isNormalized;
  private final SchemaText sent;
  private final ParsedSchema parsed;

  /** The content to store if the schema gets a new id. */
  private final SchemaContent content;

  /** The canonical or normalized text, which is used to compare schemas. */
  private final SchemaText comparable;

  private final int normalHash;
  private @Nullable List<String> sentWords;

  Candidate(ParsedSchemas schemas, RegistryState state, String subject, Submission submission) {
    this.schemas = schemas;
    this.state = state;
    this.subject = subject;
    this.context = QualifiedSubject.contextOf(subject);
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
            ? withSchema(pinned, proto.file().asNormalizingWriterCounts(submission.isFromJava()))
            : pinned;
    this.parsed = parse(sent);
    this.comparable = withReferencesAsSent(spelling(parsed));
    this.normalHash = parsed.normalized().schema().hashCode();
    // An imported schema inherits no metadata or rules, because it must equal the original.
    Optional<SchemaContent> base = latest.filter(_ -> submission.id() == 0);
    String metadata = orInherited(submission.metadata(), base, SchemaContent::metadata);
    this.content =
        new SchemaContent(
            isNormalized ? comparable : withSchema(sent, parsed.source()),
            submission.id() == 0
                ? Contracts.forVersion(metadata, state.highestVersion(subject) + 1)
                : metadata,
            orInherited(submission.ruleSet(), base, SchemaContent::ruleSet));
  }

  private static boolean isNormalized(Submission submission, ObjectNode config) {
    return submission.normalize() || config.path("normalize").asBoolean();
  }

  private static SchemaText withSchema(SchemaText text, String schema) {
    return new SchemaText(text.type(), schema, text.references());
  }

  /**
   * Restores the references' subject names as the client sent them. The parser has qualified the
   * references, and may have sorted them.
   */
  private SchemaText withReferencesAsSent(SchemaText text) {
    Map<SchemaReference, SchemaReference> asSent = new HashMap<>();
    sent.references().forEach(it -> asSent.putIfAbsent(QualifiedSubject.resolve(context, it), it));
    return new SchemaText(
        text.type(),
        text.schema(),
        text.references().stream().map(it -> asSent.getOrDefault(it, it)).toList());
  }

  private static String orInherited(
      @Nullable String given, Optional<SchemaContent> base, Function<SchemaContent, String> part) {
    return given != null ? given : base.map(part).orElse("");
  }

  private ParsedSchema parse(SchemaText text) {
    try {
      return schemas.parse(state, QualifiedSubject.resolve(context, text));
    } catch (InvalidSchemaException e) {
      throw invalid(e);
    }
  }

  private static RegistryException invalid(InvalidSchemaException e) {
    return RegistryError.INVALID_SCHEMA.because("Invalid schema: " + e.getMessage());
  }

  /** Resolves a reference to version -1 to the current latest version. */
  private SchemaReference pin(SchemaReference reference) {
    String target = QualifiedSubject.resolve(context, reference.subject());
    Optional<StoredVersion> found =
        reference.version() == -1
            ? state.latest(target, false)
            : state.version(target, reference.version());
    int version = found.orElseThrow(() -> badReference(reference, "does not exist")).version();
    return new SchemaReference(reference.name(), reference.subject(), version);
  }

  /** Runs the stricter checks that apply only to new versions, on the text as it will be stored. */
  private void requireValid() {
    SchemaText text = QualifiedSubject.resolve(context, content.text());
    try {
      ParsedSchemas.validate(state, text);
    } catch (InvalidSchemaException e) {
      throw invalid(e);
    }
    for (SchemaReference reference : text.references()) {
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

  /**
   * Whether the canonical text is ambiguous. Before 0.3.0, it was also stored for Protobuf files
   * with different message indexes.
   */
  private boolean isShifted() {
    return parsed instanceof ProtobufSchema proto && proto.file().isShifted();
  }

  /**
   * Builds the version to store under a new id. Equivalent texts get the same GUID, which is how
   * {@link #twin} finds them.
   */
  StoredVersion stored(int version, int id) {
    boolean isImport = submission.id() != 0;
    // Hash an imported Protobuf text unchanged, because the source registry computed its GUID from
    // exactly that text.
    boolean keepsGuid = isImport && sent.type() == SchemaType.PROTOBUF;
    UUID guid = guidOf(keepsGuid ? content.text() : identity());
    boolean isCanonical = !isImport && content.text().equals(comparable) && !isShifted();
    String others = isImport || isCanonical ? "" : StoredVersion.fieldsOf(normalHash);
    return new StoredVersion(subject, version, id, guid, content, false, isCanonical, others);
  }

  /**
   * The text from which the GUID is computed. It must differ from any text whose message indexes
   * are unknown.
   */
  private SchemaText identity() {
    return isShifted()
        ? withSchema(comparable, ProtoFile.withKnownIndexes(comparable.schema()))
        : comparable;
  }

  private UUID guidOf(SchemaText text) {
    return new SchemaContent(text, content.metadata(), content.ruleSet()).foreignGuid();
  }

  /**
   * Finds an equal schema in any subject of the context, so that its id can be reused. An exact
   * text match is preferred.
   */
  Optional<StoredVersion> twin() {
    List<StoredVersion> holders =
        Stream.of(content.text(), identity())
            .distinct()
            .flatMap(text -> state.servedWithGuid(context, guidOf(text)).stream())
            .distinct()
            .sorted(Comparator.comparingInt(StoredVersion::id))
            .filter(it -> !(it.isCanonical() && isShifted()))
            .filter(this::isSameAs)
            .toList();
    return holders.stream()
        .filter(it -> it.content().equals(content))
        .findFirst()
        .or(() -> holders.stream().findFirst());
  }

  String context() {
    return context;
  }

  ObjectNode config() {
    return config;
  }

  /**
   * Finds a version by exact text, without parsing. The registry that stored it may have accepted a
   * schema that we can't parse.
   */
  static Optional<StoredVersion> registeredAsSent(
      RegistryState state, String subject, Submission submission, boolean withDeleted) {
    return isNormalized(submission, Settings.config(state, subject))
        ? Optional.empty()
        : Optional.ofNullable(submission.text())
            .flatMap(text -> withText(state, subject, submission, text, withDeleted));
  }

  private static Optional<StoredVersion> withText(
      RegistryState state,
      String subject,
      Submission submission,
      SchemaText text,
      boolean withDeleted) {
    return state
        .search(subject, it -> it.withHash(new int[] {text.hashCode()}, withDeleted))
        .stream()
        .filter(it -> it.content().text().equals(text) && isPossible(submission, it))
        .findFirst();
  }

  /** Finds the subject's version that matches this schema most closely; on a tie, the newest. */
  Optional<StoredVersion> registered(boolean withDeleted) {
    return withText(state, subject, submission, isNormalized ? comparable : sent, withDeleted)
        .or(
            () ->
                withText(state, subject, submission, isNormalized ? sent : comparable, withDeleted))
        .or(() -> closestOf(similar(withDeleted)));
  }

  private Optional<StoredVersion> closestOf(List<StoredVersion> similar) {
    return Stream.<Predicate<StoredVersion>>of(
            it -> isReprinted(it, UnaryOperator.identity()),
            it -> isReprinted(it, words -> words.stream().sorted().toList()),
            this::isSpeltOtherwise,
            this::isStoredOtherwise,
            it -> isNormalized && it.isForeign() && matches(it, parsed::mayBeNormalizedAs))
        .flatMap(isMatch -> similar.stream().filter(isMatch).findFirst().stream())
        .findFirst();
  }

  /** The versions that may be this schema in another text, newest first. */
  private List<StoredVersion> similar(boolean withDeleted) {
    for (StoredVersion stored : state.search(subject, it -> it.unhashed(withDeleted))) {
      // An unparsable version is tried again, because its references may be imported later.
      parsed(stored).ifPresent(it -> state.noteMatchHashes(stored, it.matchHashes()));
    }
    int[] hashes =
        IntStream.concat(
                IntStream.of(SubjectVersions.hashOf(normalHash, parsed.canonical())),
                IntStream.of(parsed.matchHashes()))
            .toArray();
    return state.search(subject, it -> it.withHash(hashes, withDeleted)).stream()
        .filter(it -> isPossible(submission, it))
        .toList();
  }

  /** Whether a version has the submission's id, version, metadata and rules. */
  private static boolean isPossible(Submission submission, StoredVersion stored) {
    return (submission.id() == 0 || submission.id() == stored.id())
        && (submission.version() == 0 || submission.version() == stored.version())
        && Contracts.match(submission, stored);
  }

  /** Whether this schema may share an id with a stored version of any subject. */
  boolean isSameAs(StoredVersion stored) {
    SchemaContent other = stored.content();
    return other.metadata().equals(content.metadata())
        && other.ruleSet().equals(content.ruleSet())
        && (other.text().equals(content.text())
            || other.text().equals(comparable)
            || isSpeltOtherwise(stored));
  }

  /**
   * Whether the stored version is another registry's reformatting of the submitted Protobuf file:
   * the same words, though declarations may have moved. Needed because other registries give
   * separate versions to texts that we treat as equal.
   */
  private boolean isReprinted(StoredVersion stored, UnaryOperator<List<String>> order) {
    return sent.type() == SchemaType.PROTOBUF
        && stored.isForeign()
        && order
            .apply(ProtoFile.words(stored.content().text().schema()))
            .equals(order.apply(sentWords()))
        && (isSpeltOtherwise(stored) || isStoredOtherwise(stored));
  }

  private List<String> sentWords() {
    if (sentWords == null) {
      sentWords = ProtoFile.words(sent.schema());
    }
    return sentWords;
  }

  private boolean isSpeltOtherwise(StoredVersion stored) {
    return mayHaveSameNormalForm(stored)
        && matches(stored, it -> spelling(it).equals(spelling(parsed)));
  }

  private boolean isStoredOtherwise(StoredVersion stored) {
    boolean mayBeInPlace = sent.references().isEmpty() && stored.hasAvroReferences();
    return (mayBeInPlace || mayHaveSameNormalForm(stored))
        && matches(stored, parsed::mayBeStoredAs);
  }

  /**
   * A cheap filter that avoids parsing most versions. Canonical texts that differ only in order
   * have the same length.
   */
  private boolean mayHaveSameNormalForm(StoredVersion stored) {
    return stored.isCanonical()
        ? isNormalized || stored.content().text().schema().length() == comparable.schema().length()
        : stored.isForeign() || stored.normalHash() == normalHash;
  }

  private boolean matches(StoredVersion stored, Predicate<ParsedSchema> test) {
    return stored.content().text().type() == sent.type() && parsed(stored).filter(test).isPresent();
  }

  private Optional<ParsedSchema> parsed(StoredVersion stored) {
    try {
      return Optional.of(schemas.parse(state, stored.parsable()));
    } catch (InvalidSchemaException _) {
      return Optional.empty();
    }
  }

  /**
   * Why this schema violates the subject's compatibility level. Throws if the schema is invalid.
   */
  List<String> violations() {
    String group = config.path("compatibilityGroup").asText("");
    return violations(
        state
            .newestFirst(subject, false)
            .filter(
                it ->
                    group.isEmpty() || it.content().property(group).equals(content.property(group)))
            .limit(level().isTransitive() ? Long.MAX_VALUE : 1)
            .toList());
  }

  /**
   * Compares one version at a time, so that memory use does not grow with the subject's history.
   */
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
