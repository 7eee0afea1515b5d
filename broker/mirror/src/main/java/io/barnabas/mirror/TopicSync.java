package io.barnabas.mirror;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.partition.Failure;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorPlaceholder;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.Difference.Severity;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorOrigin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Creates a link's mirror topics, and keeps their partition counts and configs in sync with the
 * source. Confined to the home shard.
 */
final class TopicSync {
  static final String GONE =
      "the source has deleted or recreated it, or hides it from the link's user";

  /** The number of topics per request, and of topics whose configs are compared in each sync. */
  private static final int BATCH = 100;

  /** The controller's limit for one request. */
  private static final int MAX_NEW_PARTITIONS = 10_000;

  private final MirrorLink link;
  private final Destination local;
  private final Map<String, List<Note>> settingNotes = new TreeMap<>();
  private final Map<String, Long> deniedUntilMs = new HashMap<>();
  private List<Difference> differences = new ArrayList<>();
  private String lastCompared = "";

  TopicSync(MirrorLink link, Destination local) {
    this.link = link;
    this.local = local;
  }

  /** Returns the differences that the last sync found. */
  List<Difference> differences() {
    return differences;
  }

  Stream<Note> settingsNotCopied() {
    return settingNotes.values().stream().flatMap(List::stream);
  }

  /** Starts a sync, and returns the topics that need a mirror. */
  List<String> discover(List<Difference> missing) {
    settingNotes.keySet().removeIf(it -> MirrorTopic.of(local.image(), it).isEmpty());
    deniedUntilMs.values().removeIf(it -> it <= local.nowMs());
    differences = new ArrayList<>(missing);
    differences.removeIf(it -> it.severity() == Severity.PASSING);
    return missing.stream()
        .filter(it -> it.severity() == Severity.PASSING)
        .map(Difference::topic)
        .toList();
  }

  CompletionStage<Void> create(Source source, List<String> names) {
    List<TopicImage> present =
        names.stream()
            .filter(
                it ->
                    it.equals(SchemasTopic.NAME)
                        || MirrorPlaceholder.isFor(link.name(), local.image(), it))
            .map(local.image().topics()::find)
            .filter(Objects::nonNull)
            .toList();
    List<String> absent =
        names.stream().filter(it -> local.image().topics().find(it) == null).toList();
    int widest =
        absent.stream().mapToInt(it -> origin(source, it).partitions().size()).reduce(1, Math::max);
    return source
        .inBatches(
            absent,
            Math.clamp(MAX_NEW_PARTITIONS / widest, 1, BATCH),
            batch -> describe(source, batch).thenCompose(it -> createDescribed(source, it)))
        .thenCompose(
            _ -> Stages.each(local.home(), present, 1, it -> adopt(it, origin(source, it.name()))));
  }

  private CompletionStage<Void> createDescribed(
      Source source, List<DescribeConfigsResult> described) {
    CopiedSettings settings = new CopiedSettings(local.config());
    // With fewer brokers, the controller chooses the factor, and raises it as the cluster grows.
    int wanted = local.config().defaultReplicationFactor(BrokerConfig.FULL_REPLICATION_FACTOR);
    List<CreatableTopic> topics = new ArrayList<>();
    for (DescribeConfigsResult result : described) {
      String name = result.resourceName();
      if (!isFinal(result)) {
        note(name, "reading its settings failed: " + Responses.error(result.errorCode()));
        continue;
      }
      MetadataResponseTopic origin = origin(source, name);
      int replicas = local.replicasFor(origin);
      var outcome = settings.of(result, Map.of(), replicas);
      noteSettings(name, outcome.notCopied());
      topics.add(
          new MirrorOrigin(link.name(), origin.topicId())
              .addTo(
                  new CreatableTopic()
                      .name(name)
                      .numPartitions(origin.partitions().size())
                      .replicationFactor((short) (replicas < wanted ? -1 : replicas))
                      .configs(
                          outcome.overrides().entrySet().stream()
                              .map(
                                  it ->
                                      new CreatableTopicConfig()
                                          .name(it.getKey())
                                          .value(it.getValue()))
                              .toList())));
    }
    return local
        .submit(new Command.CreateTopics(new CreateTopicsRequest().topics(topics)))
        .thenCompose(this::onCreated);
  }

  /**
   * Waits until the image has the new topics, so that the link's report is not ahead of the
   * metadata.
   */
  private CompletionStage<Void> onCreated(CreateTopicsResponse response) {
    List<String> created = new ArrayList<>();
    for (var it : response.topics()) {
      if (it.errorCode() == ErrorCode.NONE.code()
          || it.errorCode() == ErrorCode.TOPIC_ALREADY_EXISTS.code()) {
        created.add(it.name());
      } else {
        note(
            it.name(),
            "creating it failed: " + Responses.describe(it.errorCode(), it.errorMessage()));
      }
    }
    return local.awaitImage(
        image -> created.stream().allMatch(it -> image.topics().find(it) != null));
  }

  /**
   * Turns a {@link MirrorPlaceholder}, or the empty topic that the schema registry creates at
   * startup, into a mirror. Truncating to offset 0 sets aside any concurrent write.
   */
  private CompletionStage<Void> adopt(TopicImage topic, MetadataResponseTopic origin) {
    return local
        .isUnused(topic.name())
        .thenCompose(
            isUnused -> {
              if (!isUnused || topic.partitions().size() > origin.partitions().size()) {
                note(
                    topic.name(),
                    topic.name().equals(SchemasTopic.NAME)
                        ? "this cluster has schemas of its own, which only a failback or deleting the topic replaces"
                        : Selection.IN_THE_WAY);
                return Stages.done();
              }
              Map<Integer, Long> starts = new TreeMap<>();
              IntStream.range(0, topic.partitions().size()).forEach(it -> starts.put(it, 0L));
              var cut =
                  new MirrorCommand.TopicCut(
                      new MirrorCommand.Seen(topic.id(), 0), origin.topicId(), 0, starts);
              return local.submit(link.name(), new MirrorCommand.Cut(List.of(cut)));
            });
  }

  /** Adds missing partitions, and syncs the configs of the next batch of topics. */
  CompletionStage<Void> follow(Source source) {
    Map<String, MirrorCommand> growth = new TreeMap<>();
    List<MirrorTopic> due = new ArrayList<>();
    int left = 0;
    for (MirrorTopic mirror : local.following(link.name())) {
      int partitions = source.originOf(mirror).map(it -> it.partitions().size()).orElse(0);
      if (partitions == 0) {
        differences.add(Selection.of(Severity.OMITTED, mirror.name(), GONE));
      } else if (mirror.name().compareTo(lastCompared) > 0
          && !deniedUntilMs.containsKey(mirror.name())
          && left++ < BATCH) {
        due.add(mirror);
      }
      if (partitions > mirror.topic().partitions().size()) {
        growth.put(mirror.name(), new MirrorCommand.Grow(mirror.seen(), partitions));
      }
    }
    lastCompared = left > BATCH ? due.getLast().name() : "";
    return Stages.each(
            local.home(),
            growth.entrySet(),
            1,
            it ->
                local
                    .submit(link.name(), it.getValue())
                    .exceptionally(
                        recovery(
                            failure -> {
                              note(
                                  it.getKey(),
                                  "adding partitions failed: " + Responses.messageOf(failure));
                              return null;
                            })))
        .thenCompose(_ -> copySettings(source, due));
  }

  CompletionStage<Void> copySettings(Source source, List<MirrorTopic> mirrors) {
    return source.inBatches(
        mirrors.stream().map(MirrorTopic::name).toList(),
        BATCH,
        batch ->
            describe(source, batch)
                .thenCompose(
                    described ->
                        alter(described)
                            .thenRun(
                                () ->
                                    described.stream()
                                        .filter(it -> !isFinal(it))
                                        .forEach(
                                            it ->
                                                Responses.check(
                                                    it.errorCode(),
                                                    "Reading the settings of "
                                                        + it.resourceName())))));
  }

  private CompletionStage<Void> alter(List<DescribeConfigsResult> described) {
    CopiedSettings settings = new CopiedSettings(local.config());
    return Stages.all(
        described.stream().filter(TopicSync::isFinal).toList(), it -> alter(it, settings));
  }

  private CompletionStage<Void> alter(DescribeConfigsResult described, CopiedSettings settings) {
    String name = described.resourceName();
    MirrorTopic mirror = MirrorTopic.of(local.image(), name).orElse(null);
    if (mirror == null || mirror.isPromoted()) {
      return Stages.done();
    }
    if (described.errorCode() != ErrorCode.NONE.code()) {
      deniedUntilMs.put(name, local.nowMs() + Responses.DENIAL_PAUSE_MS);
    }
    Map<String, String> current = local.image().configs(ConfigResource.ofTopic(name));
    var outcome = settings.of(described, current, 0);
    noteSettings(name, outcome.notCopied());
    Map<String, String> set = new TreeMap<>(outcome.overrides());
    List<String> remove = current.keySet().stream().filter(it -> !set.containsKey(it)).toList();
    current.forEach(set::remove);
    return set.isEmpty() && remove.isEmpty()
        ? Stages.done()
        : local
            .submit(link.name(), new MirrorCommand.Configure(mirror.seen(), set, remove))
            .exceptionallyCompose(
                recovery(
                    failure -> {
                      Failure refusal = Failure.of(failure);
                      return CompletableFuture.failedStage(
                          new RefusedException(
                              refusal.error(),
                              "Copying the settings of " + name + " failed: " + refusal.message()));
                    }));
  }

  private static CompletionStage<List<DescribeConfigsResult>> describe(
      Source source, List<String> topics) {
    var request = Source.configRequest(topics, null);
    return source
        .ask(ApiKey.DESCRIBE_CONFIGS, request, DescribeConfigsResponse.class)
        .thenApply(
            response ->
                response.results().stream()
                    .filter(it -> topics.contains(it.resourceName()))
                    .toList())
        .exceptionallyCompose(
            recovery(
                failure ->
                    Responses.isDenial(failure)
                        ? CompletableFuture.completedStage(
                            topics.stream()
                                .map(
                                    it ->
                                        new DescribeConfigsResult()
                                            .resourceName(it)
                                            .errorCode(ErrorCode.UNSUPPORTED_VERSION.code()))
                                .toList())
                        : CompletableFuture.failedStage(failure)));
  }

  private static boolean isFinal(DescribeConfigsResult result) {
    return result.errorCode() == ErrorCode.NONE.code()
        || Responses.isDenial(Responses.error(result.errorCode()));
  }

  private static MetadataResponseTopic origin(Source source, String name) {
    return Objects.requireNonNull(source.topics().get(name));
  }

  private void note(String topic, String reason) {
    differences.add(Selection.of(Severity.LASTING, topic, reason));
  }

  private void noteSettings(String topic, List<Note> notes) {
    settingNotes.compute(topic, (_, _) -> notes.isEmpty() ? null : notes);
  }
}
