package io.barnabas.mirror;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorPlaceholder;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.NameFilter;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.Difference.Severity;
import io.barnabas.protocol.mirror.MirrorState;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The topics that a link's settings ask for. */
final class Selection {
  static final String NO_MIRROR = "it has no mirror here yet";
  static final String IN_THE_WAY =
      "a topic of this name exists here, and is not a mirror of this link. Delete it here, fail it back, or exclude it";

  private final MirrorLink link;
  private final NameFilter filter;
  private final Predicate<String> chosen;
  private final Set<String> deleted;
  private final Set<String> named;
  private final SchemaSelection schemas;

  Selection(MirrorLink link) {
    this.link = link;
    filter = link.topics();
    chosen = link.chosenTopics();
    deleted = Set.copyOf(link.deletedTopics());
    named = new TreeSet<>(filter.names());
    named.addAll(deleted);
    schemas = new SchemaSelection(link);
    if (link.requiresSchemas()) {
      named.add(SchemasTopic.NAME);
    }
  }

  /** The topics whose metadata is needed; null for all. */
  @Nullable Set<String> ofInterest(Destination local) {
    if (filter.hasPatterns()) {
      return null;
    }
    Set<String> names = new TreeSet<>(named);
    if (schemas.isOfInterest(local)) {
      names.add(SchemasTopic.NAME);
    }
    if (!local.mirrors(link.name(), MirrorState.DRAINING).isEmpty()) {
      names.add(InternalTopics.OFFSETS);
    }
    local.mirrors(link.name(), MirrorState.values()).forEach(it -> names.add(it.name()));
    return names;
  }

  /**
   * Returns a difference for each selected topic that has no mirror. Its severity is PASSING if the
   * link will create the mirror.
   */
  CompletionStage<List<Difference>> missing(Source source, Destination local) {
    // Take over no topic once all are promoted: the applications have moved, and an empty topic may
    // be their dead letter queue.
    if (MirrorTopic.areAllPromoted(local.mirrors(link.name(), MirrorState.values()))) {
      return missing(source, local, Set.of());
    }
    List<String> placeholders =
        source.topics().keySet().stream()
            .filter(
                it ->
                    MirrorPlaceholder.isFor(link.name(), local.image(), it)
                        && fits(it, source, local))
            .toList();
    Set<String> unused = new HashSet<>(placeholders);
    // If the check fails, assume that the topic is unused. The link checks again before taking it
    // over.
    return Stages.each(
            local.home(),
            placeholders,
            8,
            name ->
                Stages.settled(
                    local.isUnused(name).thenApply(isUnused -> isUnused || unused.remove(name))))
        .thenCompose(_ -> missing(source, local, unused));
  }

  /**
   * Whether the local topic can become the mirror: it has no more partitions than the source, and
   * enough replicas.
   */
  private static boolean fits(String name, Source source, Destination local) {
    TopicImage here = local.image().topics().find(name);
    MetadataResponseTopic origin = Objects.requireNonNull(source.topics().get(name));
    return here != null
        && here.partitions().size() <= origin.partitions().size()
        && here.partitions().getFirst().replicas().size() >= local.replicasFor(origin);
  }

  /** {@code unused} names the local topics that the link may take over. */
  private CompletionStage<List<Difference>> missing(
      Source source, Destination local, Set<String> unused) {
    Set<String> mirrored =
        local.mirrors(link.name(), MirrorState.values()).stream()
            .map(MirrorTopic::name)
            .collect(Collectors.toSet());
    List<Difference> all =
        Stream.concat(named.stream(), source.topics().keySet().stream())
            .filter(it -> !mirrored.contains(it) && chosen.test(it))
            .filter(
                it ->
                    named.contains(it)
                        || !(InternalTopics.contains(it) || it.equals(SchemasTopic.NAME)))
            .distinct()
            .sorted()
            .map(it -> difference(it, source.topics().get(it), local.image(), unused))
            .toList();
    // A comparison covers the link's own mirror of the schemas, unless it is optional and promoted.
    if (named.contains(SchemasTopic.NAME)
        || (mirrored.contains(SchemasTopic.NAME)
            && (chosen.test(SchemasTopic.NAME)
                || MirrorTopic.isReadOnly(local.image(), SchemasTopic.NAME)))) {
      return CompletableFuture.completedStage(all);
    }
    boolean hasTopics =
        all.stream().anyMatch(it -> it.severity() == Severity.PASSING)
            || !local
                .mirrors(
                    link.name(), MirrorState.MIRRORING, MirrorState.PAUSED, MirrorState.DRAINING)
                .isEmpty();
    return schemas
        .missing(source, local, hasTopics)
        .thenApply(it -> Stream.concat(it.stream(), all.stream()).toList());
  }

  private Difference difference(
      String name, @Nullable MetadataResponseTopic origin, ClusterImage image, Set<String> unused) {
    boolean isAbsent =
        origin == null || origin.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code();
    if (InternalTopics.contains(name)) {
      return of(Severity.REMARK, name, "it is internal to each cluster");
    }
    if (deleted.contains(name)) {
      return of(
          isAbsent ? Severity.REMARK : Severity.OMITTED,
          name,
          "it was deleted here; --start mirrors it again");
    }
    if (!named.contains(name) && name.startsWith("__")) {
      return of(
          Severity.REMARK, name, "a topic that begins with __ is copied only if the link names it");
    }
    if (origin == null || isAbsent) {
      return of(
          Severity.OMITTED, name, "the source has no such topic, or hides it from the link's user");
    }
    if (origin.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
      return of(
          Severity.OMITTED,
          name,
          "the source responds with TOPIC_AUTHORIZATION_FAILED. Check the name, and grant the link's user READ and DESCRIBE_CONFIGS on the topic");
    }
    if (origin.errorCode() != ErrorCode.NONE.code()) {
      return of(
          Severity.OMITTED,
          name,
          "the source responds with " + Responses.error(origin.errorCode()));
    }
    return image.topics().find(name) == null
            || unused.contains(name)
            || (name.equals(SchemasTopic.NAME) && MirrorTopic.of(image, name).isEmpty())
        ? of(Severity.PASSING, name, NO_MIRROR)
        : of(Severity.LASTING, name, IN_THE_WAY);
  }

  static Difference of(Severity severity, String topic, String reason) {
    return new Note("topic", topic, reason).as(severity, topic);
  }
}
