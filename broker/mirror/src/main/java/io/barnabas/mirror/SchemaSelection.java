package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.Difference.Severity;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.replication.LogBound;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Decides whether a link that does not name {@code _schemas} mirrors it. If no pattern selects the
 * topic either, the source may not use schemas for the link's topics, so an obstacle is only a
 * warning. Confined to the home shard.
 */
final class SchemaSelection {
  private static final TopicPartition LOG = new TopicPartition(SchemasTopic.NAME, 0);

  private final MirrorLink link;
  private final boolean isChosen;
  private long deniedUntilMs = Long.MIN_VALUE;

  SchemaSelection(MirrorLink link) {
    this.link = link;
    isChosen = link.chosenTopics().test(SchemasTopic.NAME);
  }

  /** Whether the source's metadata of the topic is needed. */
  boolean isOfInterest(Destination local) {
    return link.copiesSchemas() && local.nowMs() >= deniedUntilMs;
  }

  /**
   * Completes with why the topic has no mirror, or with empty if it needs none. The severity is
   * PASSING if the link will create the mirror.
   *
   * @param hasTopics whether the link has other topics to copy
   */
  CompletionStage<Optional<Difference>> missing(
      Source source, Destination local, boolean hasTopics) {
    if (!isChosen && !(link.copiesSchemas() && hasTopics)) {
      return completedStage(Optional.empty());
    }
    if (local.nowMs() < deniedUntilMs) {
      return completedStage(refused(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
    }
    MetadataResponseTopic origin = source.topics().get(SchemasTopic.NAME);
    if (origin == null || origin.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()) {
      return completedStage(Optional.empty());
    }
    if (origin.errorCode() != ErrorCode.NONE.code()) {
      return completedStage(onError(Responses.error(origin.errorCode()), local));
    }
    // The applications of promoted topics have moved, and need a writable registry.
    boolean isWanted =
        link.copiesSchemas()
            && (hasTopics || local.mirrors(link.name(), MirrorState.values()).isEmpty());
    return source
        .offsets(LogBound.LATEST, List.of(LOG))
        .thenCompose(
            ends -> {
              Long end = ends.get(LOG);
              if (end == null) {
                return completedStage(refused(ErrorCode.LEADER_NOT_AVAILABLE));
              }
              // A registry creates the topic at startup, even if nobody uses schemas.
              if (end == 0 && !(isChosen && isWanted)) {
                return completedStage(Optional.empty());
              }
              return isWanted
                  ? ifReplaceable(source, local, end)
                  : completedStage(
                      obstacle(
                          Severity.OMITTED,
                          "set " + LinkSettings.SCHEMAS_ENABLE + "=true to copy the schemas"));
            })
        .exceptionally(recovery(it -> obstacle(Severity.OMITTED, Responses.messageOf(it))));
  }

  private CompletionStage<Optional<Difference>> ifReplaceable(
      Source source, Destination local, long end) {
    return isUnused(source, local)
        .thenCompose(
            isUnused -> {
              if (!isUnused) {
                return completedStage(
                    obstacle(
                            Severity.LASTING,
                            "this cluster has schemas of its own, so its registry may decode mirrored records with the wrong schema. Only --failback --topics _schemas, or deleting the topic, replaces them")
                        .filter(_ -> end > 0));
              }
              // A mirror that can't be copied would only make the registry read-only.
              return source
                  .probeFetch(LOG, end)
                  .thenApply(
                      it ->
                          it == ErrorCode.NONE
                              ? Optional.of(
                                  Selection.of(
                                      Severity.PASSING, SchemasTopic.NAME, Selection.NO_MIRROR))
                              : onError(it, local));
            });
  }

  private static CompletionStage<Boolean> isUnused(Source source, Destination local) {
    TopicImage here = local.image().topics().find(SchemasTopic.NAME);
    return here != null
            && (MirrorTopic.of(local.image(), SchemasTopic.NAME).isPresent()
                || here.partitions().size() > source.partitionsOf(SchemasTopic.NAME).size())
        ? completedStage(false)
        : local.isUnused(SchemasTopic.NAME);
  }

  private Optional<Difference> onError(ErrorCode error, Destination local) {
    if (error == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
      deniedUntilMs = local.nowMs() + Responses.DENIAL_PAUSE_MS;
    }
    return refused(error);
  }

  private Optional<Difference> refused(ErrorCode error) {
    String remedy =
        Responses.isDenial(error)
            ? ". If the topics use schemas, grant the link's user READ on it; otherwise exclude it"
            : "";
    return obstacle(Severity.OMITTED, "the source responds with " + error + remedy);
  }

  private Optional<Difference> obstacle(Severity ifChosen, String reason) {
    return Optional.of(
        Selection.of(isChosen ? ifChosen : Severity.REMARK, SchemasTopic.NAME, reason));
  }
}
