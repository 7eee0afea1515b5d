package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.mirrorsource.SourceCluster;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.Difference.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Makes the source reject producers by setting the topic config {@code read.only}. A source that
 * does not list this config in DescribeConfigs is never altered. Confined to the home shard.
 */
record SourceLock(Source source) {
  private static final int BATCH = 500;
  private static final int SHOWN_TOPICS = 10;

  /** A topic's lock state at the source, with the warning to show for it. */
  private enum State {
    LOCKED("it refuses writes to %s. To undo that, delete the topics' setting read.only there"),
    OPEN(
        "it still takes writes to %s. Set read.only=true on the topics there; a cutover does that unless the link has mirror.source.lock.enable=false, or its user lacks AlterConfigs on them"),
    UNSUPPORTED(
        "it still takes writes to %s, because some of its brokers lack the setting read.only, as those of Apache Kafka do. Deny Write on the topics there"),
    UNKNOWN(
        "it may still take writes to %s: the topics' configs can't be read. Deny Write on the topics there, or set read.only=true if the source runs Barnabas");

    private final String remark;

    State(String remark) {
      this.remark = remark;
    }
  }

  /** Completes with true if another attempt is needed. Fails if the source does not respond. */
  CompletionStage<Boolean> lock(List<MirrorTopic> topics) {
    Map<String, State> states = all(topics, State.LOCKED);
    // Retry if a topic is missing, because the Metadata response may be stale.
    List<Boolean> pending = new ArrayList<>(List.of(states.size() < topics.size()));
    // Start with any one broker, so that a broker that has just died cannot prevent the lock.
    return describe(SourceCluster.ANY, states)
        .thenCompose(
            _ -> states.containsValue(State.OPEN) ? Stages.done() : describeEverywhere(states))
        .thenCompose(
            _ ->
                source.inBatches(
                    namesIn(states, State.OPEN),
                    BATCH,
                    batch -> set(batch).thenAccept(pending::add)))
        .thenApply(_ -> pending.contains(true));
  }

  /**
   * Completes with true unless the change was denied. An accepted change stays pending until every
   * broker reports it.
   */
  private CompletionStage<Boolean> set(List<String> topics) {
    var change = new AlterableConfig().name(TopicLock.SETTING).value("true");
    var request =
        new IncrementalAlterConfigsRequest()
            .resources(
                topics.stream()
                    .map(
                        it ->
                            new AlterConfigsResource()
                                .resourceType(ConfigResource.Type.TOPIC.id())
                                .resourceName(it)
                                .configs(List.of(change)))
                    .toList());
    return source
        .ask(ApiKey.INCREMENTAL_ALTER_CONFIGS, request, IncrementalAlterConfigsResponse.class)
        .thenApply(
            response ->
                response.responses().stream()
                    .map(it -> Responses.error(it.errorCode()))
                    .anyMatch(it -> !Responses.isDenial(it) && it != ErrorCode.INVALID_CONFIG));
  }

  /** Reports whether a leftover producer could still write to the source. Never fails. */
  CompletionStage<List<Difference>> remarks(List<MirrorTopic> topics) {
    Map<String, State> found = all(topics, State.LOCKED);
    return describeEverywhere(found)
        .thenApply(_ -> found)
        .exceptionally(recovery(_ -> all(topics, State.UNKNOWN)))
        .thenApply(
            states ->
                Stream.of(State.values())
                    .filter(states::containsValue)
                    .map(
                        it ->
                            new Note(
                                "source", "*", it.remark.formatted(shown(namesIn(states, it)))))
                    .map(it -> it.as(Severity.REMARK, ""))
                    .toList());
  }

  private static String shown(List<String> names) {
    return names.size() <= SHOWN_TOPICS
        ? String.join(", ", names)
        : "%s and %d more"
            .formatted(
                String.join(", ", names.subList(0, SHOWN_TOPICS)), names.size() - SHOWN_TOPICS);
  }

  /**
   * Any broker may become leader, so a topic counts as locked only if all brokers report the lock.
   */
  private CompletionStage<Void> describeEverywhere(Map<String, State> states) {
    CompletionStage<Void> asked = Stages.done();
    for (int broker : source.brokers()) {
      asked = asked.thenCompose(_ -> describe(broker, states));
    }
    return asked;
  }

  private CompletionStage<Void> describe(int broker, Map<String, State> states) {
    return source.inBatches(
        namesIn(states, State.LOCKED, State.OPEN), BATCH, batch -> describe(broker, batch, states));
  }

  /**
   * Omits topics that the source has recreated, because the link must not lock a different topic
   * with the same name.
   */
  private Map<String, State> all(List<MirrorTopic> topics, State state) {
    Map<String, State> states = new TreeMap<>();
    topics.stream()
        .filter(it -> source.originOf(it).isPresent())
        .forEach(it -> states.put(it.name(), state));
    return states;
  }

  private CompletionStage<Void> describe(
      int broker, List<String> topics, Map<String, State> states) {
    var request = Source.configRequest(topics, List.of(TopicLock.SETTING));
    return source
        .ask(broker, ApiKey.DESCRIBE_CONFIGS, request, DescribeConfigsResponse.class)
        .thenAccept(
            response -> {
              for (DescribeConfigsResult result : response.results()) {
                State found = stateOf(result);
                if (found != State.LOCKED) {
                  states.replace(result.resourceName(), found);
                }
              }
            })
        .exceptionallyCompose(
            recovery(
                failure -> {
                  topics.forEach(it -> states.put(it, State.UNKNOWN));
                  return Responses.isDenial(failure)
                      ? Stages.done()
                      : CompletableFuture.failedStage(failure);
                }));
  }

  private static State stateOf(DescribeConfigsResult result) {
    if (Responses.isDenial(Responses.error(result.errorCode()))) {
      return State.UNKNOWN;
    }
    Responses.check(result.errorCode(), "Reading the settings of " + result.resourceName());
    return result.configs().stream()
        .filter(it -> it.name().equals(TopicLock.SETTING))
        .map(it -> Boolean.parseBoolean(it.value()) ? State.LOCKED : State.OPEN)
        .findAny()
        .orElse(State.UNSUPPORTED);
  }

  private static List<String> namesIn(Map<String, State> states, State... wanted) {
    return states.keySet().stream().filter(it -> List.of(wanted).contains(states.get(it))).toList();
  }
}
