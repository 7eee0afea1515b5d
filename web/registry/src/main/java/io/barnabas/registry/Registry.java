package io.barnabas.registry;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.environment.StateMemory;
import io.barnabas.environment.real.BlockingTask;
import io.barnabas.registry.store.Deletions;
import io.barnabas.registry.store.ParsedSchemas;
import io.barnabas.registry.store.Registrations;
import io.barnabas.registry.store.RegistryError;
import io.barnabas.registry.store.RegistryException;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.registry.store.SchemaLog;
import io.barnabas.registry.store.Settings;
import io.barnabas.registry.store.StoreConfig;
import io.barnabas.registry.store.StoredJson;
import io.barnabas.registry.store.StoredVersion;
import io.barnabas.registry.store.SubjectNames;
import io.barnabas.registry.store.Submission;
import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.QualifiedSubject;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The schema registry of one node. It does no authorization. Calls block, so they may be made from
 * any thread except a shard.
 */
public final class Registry implements SchemaCatalog, AutoCloseable {
  private static final Logger logger = LoggerFactory.getLogger(Registry.class);
  private static final long MAINTENANCE_MS = 2_000;

  private final Cluster cluster;
  private final BooleanSupplier lacksClaim;
  private final SchemaLog log;
  private final ParsedSchemas schemas;
  private final BlockingTask maintenance;
  private volatile boolean isClosed;
  private String reported = "";

  private Registry(
      Cluster cluster,
      StoreConfig config,
      StateMemory.Account memory,
      ToLongFunction<String> mirroredEnds,
      IntSupplier deletions,
      IntSupplier idGaps,
      BooleanSupplier lacksClaim) {
    this.cluster = cluster;
    this.lacksClaim = lacksClaim;
    this.log = new SchemaLog(cluster, config, memory, mirroredEnds, deletions, idGaps);
    this.schemas = new ParsedSchemas(config);
    Thread.Builder threads = Thread.ofPlatform().daemon().name("schema-registry");
    maintenance = new BlockingTask(threads, "schema registry", 0, MAINTENANCE_MS, this::maintain);
  }

  /**
   * Returns at once; the topic is created or loaded in the background.
   *
   * @param cluster a client whose bootstrap server is this node; it is closed with the registry
   */
  public static Registry start(Cluster cluster, StoreConfig config) {
    return start(cluster, config, config.ownMemory(), _ -> 0, () -> 0, () -> 0, () -> false);
  }

  /** Starts a registry inside a broker, where the schemas share memory with the broker's state. */
  public static Registry start(
      Cluster cluster,
      StoreConfig config,
      StateMemory.Account memory,
      ToLongFunction<String> mirroredEnds,
      IntSupplier deletions,
      IntSupplier idGaps,
      BooleanSupplier lacksClaim) {
    return new Registry(cluster, config, memory, mirroredEnds, deletions, idGaps, lacksClaim);
  }

  private void maintain() {
    try {
      log.maintain();
      if (lacksClaim.getAsBoolean()) {
        log.claimTopic();
      }
      reported = "";
    } catch (RegistryException | ClientException e) {
      if (!isClosed && !reported.equals(e.getMessage())) {
        reported = String.valueOf(e.getMessage());
        logger.warn("Schema registry: {}", reported);
      }
      throw e;
    }
  }

  public SchemaLog log() {
    return log;
  }

  /** The id of the Kafka cluster. */
  public String clusterId() {
    try {
      return Objects.requireNonNullElse(cluster.view().clusterId(), "");
    } catch (ClientException e) {
      throw RegistryError.UNAVAILABLE.because("The cluster is unreachable: " + e.getMessage());
    }
  }

  /** A stored schema's text, in the form that the API's {@code format} parameter selects. */
  public String formatted(StoredVersion stored, String format) {
    return schemas.formatted(log.known().orElseGet(log::current), stored, format);
  }

  public Registrations registrations() {
    return new Registrations(log, schemas);
  }

  public Deletions deletions() {
    return new Deletions(log);
  }

  public Settings settings() {
    return new Settings(log);
  }

  @Override
  public int addVersion(String subject, SchemaText text) throws IOException {
    try {
      String name = SubjectNames.checked(subject);
      return registrations()
          .register(state -> requireNoAlias(state, name), Submission.of(text))
          .version()
          .id();
    } catch (RegistryException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void delete(String subject, OptionalInt version, boolean isPermanent) throws IOException {
    try {
      String name = requireNoAlias(log.current(), SubjectNames.checked(subject));
      if (version.isPresent()) {
        deletions().deleteVersion(name, version.getAsInt(), isPermanent);
      } else if (isPermanent) {
        deletions().hardDeleteSubject(name);
      } else {
        deletions().softDeleteSubject(name);
      }
    } catch (RegistryException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void setCompatibility(String subject, Optional<CompatibilityLevel> level)
      throws IOException {
    try {
      settings()
          .updateConfig(
              subject.isEmpty() ? null : SubjectNames.checked(subject),
              StoredJson.object().put(Settings.LEVEL, level.map(Enum::name).orElse(null)));
    } catch (RegistryException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Rejects an alias, because the caller has checked permissions on this name but not on its
   * target.
   */
  private static String requireNoAlias(RegistryState state, String subject) {
    String target = Settings.target(state, subject);
    if (!target.equals(subject)) {
      throw RegistryError.NOT_PERMITTED.because(
          "'%s' is an alias of '%s'; use that subject".formatted(subject, target));
    }
    return subject;
  }

  @Override
  public List<String> subjects() throws IOException {
    RegistryState state = current();
    return state.subjects("").filter(state::isLive).toList();
  }

  @Override
  public List<Integer> versions(String subject) throws IOException {
    return current().versions(subject).stream()
        .filter(StoredVersion::isLive)
        .map(StoredVersion::version)
        .toList();
  }

  @Override
  public Optional<Version> version(String subject, int version) throws IOException {
    return current()
        .version(subject, version)
        .map(it -> new Version(subject, version, it.id(), it.qualifiedText()));
  }

  @Override
  public Optional<SchemaText> byId(int id) throws IOException {
    return textOf(find(state -> state.withId(id)));
  }

  @Override
  public Optional<SchemaText> byId(int id, String subject) throws IOException {
    return textOf(withIdUnder(subject, id));
  }

  @Override
  public Optional<SchemaText> byGuid(String guid) throws IOException {
    return textOf(withGuid(guid));
  }

  @Override
  public List<String> subjectsOf(int id) throws IOException {
    return subjectsIn(find(state -> state.withId(id)));
  }

  @Override
  public List<String> subjectsOf(int id, String subject) throws IOException {
    return subjectsIn(withIdUnder(subject, id));
  }

  private List<StoredVersion> withIdUnder(String subject, int id) throws IOException {
    Function<RegistryState, List<StoredVersion>> search =
        state -> state.withIdUnder(Settings.target(state, subject), id);
    List<StoredVersion> found = find(search);
    boolean isSure =
        found.isEmpty()
            || found.stream()
                .anyMatch(it -> QualifiedSubject.of(it.subject()).subject().equals(subject))
            || log.known().filter(state -> state.contexts().size() > 1).isEmpty();
    try {
      // Another node may have just assigned the same id in the subject's own context.
      return isSure ? found : log.findEvenIfCutOff(search);
    } catch (RegistryException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public String targetOf(String subject) throws IOException {
    return Settings.target(current(), subject);
  }

  @Override
  public List<String> subjectsOfGuid(String guid) throws IOException {
    return subjectsIn(withGuid(guid));
  }

  private List<StoredVersion> withGuid(String guid) throws IOException {
    UUID parsed;
    try {
      parsed = UUID.fromString(guid);
    } catch (IllegalArgumentException _) {
      return List.of();
    }
    return find(state -> state.firstWithGuid(parsed));
  }

  /**
   * Checks the log for updates only if the in-memory state has no match, because decoders call this
   * for each message.
   */
  private List<StoredVersion> find(Function<RegistryState, List<StoredVersion>> find)
      throws IOException {
    List<StoredVersion> known = log.known().map(find).orElse(List.of());
    return known.isEmpty() ? find.apply(current()) : known;
  }

  private static Optional<SchemaText> textOf(List<StoredVersion> found) {
    return found.isEmpty() ? Optional.empty() : Optional.of(found.getLast().parsable());
  }

  private static List<String> subjectsIn(List<StoredVersion> found) {
    return found.stream().map(StoredVersion::subject).distinct().sorted().toList();
  }

  @Override
  public String compatibility(String subject) throws IOException {
    return Settings.config(current(), subject.isEmpty() ? null : subject)
        .path(Settings.LEVEL)
        .asText();
  }

  @Override
  public List<String> whyIncompatible(String subject, SchemaText candidate)
      throws IOException, InvalidSchemaException {
    try {
      return registrations().violations(subject, Submission.of(candidate));
    } catch (RegistryException e) {
      if (e.error() == RegistryError.INVALID_SCHEMA) {
        throw new InvalidSchemaException(String.valueOf(e.getMessage()));
      }
      throw new IOException(e.getMessage(), e);
    }
  }

  private RegistryState current() throws IOException {
    try {
      return log.current();
    } catch (RegistryException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    maintenance.close();
    log.close();
    cluster.close();
  }
}
