package io.barnabas.mirror.early;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorPlaceholder;
import io.barnabas.mirrorsource.SourceCluster;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.MetadataResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents the auto-creation of a topic that a link's source has, because the new topic would block
 * the mirror. If the source does not respond, the topic is created. Confined to the home shard.
 */
public final class AutoCreation implements ControllerClient.CreationReview {
  private static final Logger LOG = LoggerFactory.getLogger(AutoCreation.class);

  /** The longest that the check may delay a client's Metadata response. */
  private static final long PATIENCE_MS = 3_000;

  /**
   * Results are cached this long, because clients retry at once and each source request needs a new
   * connection.
   */
  private static final long REMEMBERED_MS = 2_000;

  private final Shard home;
  private final LinkedTopics topics;
  private final Function<MirrorLink, SourceCluster> sources;

  /** By topic, whether the source has it. */
  private final Map<String, CompletionStage<Boolean>> answers = new HashMap<>();

  public AutoCreation(
      Shard home, LinkedTopics topics, Function<MirrorLink, SourceCluster> sources) {
    this.home = home;
    this.topics = topics;
    this.sources = sources;
  }

  @Override
  public CompletionStage<Map<String, String>> refusals(List<CreatableTopic> wanted) {
    Map<MirrorLink, List<String>> byLink = new LinkedHashMap<>();
    for (CreatableTopic topic : wanted) {
      topics
          .linkSelecting(topic.name())
          .ifPresent(
              link -> {
                MirrorPlaceholder.mark(topic, link.name());
                byLink.computeIfAbsent(link, _ -> new ArrayList<>()).add(topic.name());
              });
    }
    Map<String, String> refusals = new TreeMap<>();
    List<CompletionStage<?>> checks = new ArrayList<>();
    byLink.forEach(
        (link, names) -> {
          ask(link, names.stream().filter(it -> !answers.containsKey(it)).toList());
          String why = "the mirror link " + link.name() + " is about to copy it from its source";
          for (String name : names) {
            checks.add(
                Objects.requireNonNull(answers.get(name))
                    .thenAccept(
                        isAtSource -> {
                          if (isAtSource) {
                            refusals.put(name, why);
                          }
                        }));
          }
        });
    return Stages.all(checks).thenApply(_ -> refusals);
  }

  private void ask(MirrorLink link, List<String> names) {
    if (names.isEmpty()) {
      return;
    }
    SourceCluster source = sources.apply(link);
    var deadline = home.timers().schedule(PATIENCE_MS, source::close);
    CompletionStage<Set<String>> found =
        source
            .metadata(names)
            .thenApply(AutoCreation::existing)
            .exceptionally(
                recovery(
                    _ -> {
                      LOG.warn(
                          "Creating {}, although the source of the mirror link {} could not be checked for these topics",
                          names,
                          link.name());
                      return Set.of();
                    }));
    Stages.watch(
        found.thenAccept(
            waiting -> {
              if (!waiting.isEmpty()) {
                LOG.info(
                    "Not creating {} automatically: the mirror link {} is about to copy them from its source",
                    waiting,
                    link.name());
              }
            }));
    names.forEach(name -> answers.put(name, found.thenApply(it -> it.contains(name))));
    Stages.runAfter(
        found,
        () -> {
          deadline.cancel();
          source.close();
          home.timers().schedule(REMEMBERED_MS, () -> names.forEach(answers::remove));
        });
  }

  /**
   * A topic that is hidden from the link's user counts as absent, because it will not be mirrored.
   */
  private static Set<String> existing(MetadataResponse response) {
    return response.topics().stream()
        .filter(
            it ->
                it.errorCode() == ErrorCode.NONE.code()
                    || it.errorCode() == ErrorCode.LEADER_NOT_AVAILABLE.code())
        .map(it -> String.valueOf(it.name()))
        .collect(Collectors.toSet());
  }
}
