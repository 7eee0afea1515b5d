package io.barnabas.schedule;

import io.barnabas.broker.feature.FeatureMetrics;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.topic.ValidationSettings;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.metrics.MetricType;
import io.barnabas.observability.metrics.Samples;
import io.barnabas.observability.topics.ScheduleStatus;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeProducersResponse;
import io.barnabas.protocol.message.DescribeProducersResponse.PartitionResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.schedule.ScheduleDetailsRequest;
import io.barnabas.protocol.schedule.ScheduleDetailsResponse;
import io.barnabas.record.BatchRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The schedule partitions that a broker leads on all its shards, and what it reports about them.
 * Thread-safe.
 */
final class BrokerSchedules implements FeatureMetrics {
  private static final MetricType TYPE = new MetricType("barnabas", "Schedule");
  private static final int MAX_ALERTS = 100;

  final ScheduleContext context;
  private final Partitions partitions;
  private final List<ShardSchedules> shards;

  BrokerSchedules(ScheduleContext context, Partitions partitions) {
    this.context = context;
    this.partitions = partitions;
    shards = context.shards().stream().map(it -> new ShardSchedules(context, it)).toList();
  }

  void start() {
    partitions.orderAll(it -> it.follow(shards.get(it.shard().index())));
  }

  void tellAll(Consumer<ShardSchedules> message) {
    partitions.orderAll(it -> message.accept(shards.get(it.shard().index())));
  }

  private ShardSchedules ownerOf(TopicPartition name) {
    return shards.get(partitions.shardOf(name).index());
  }

  BatchRule ruleFor(Call<?> call, Route route) {
    var sender =
        new ScheduleRule.Sender(
            call.info().clientId(),
            Objects.toString(((ProduceRequest) call.request()).transactionalId(), ""));
    if (!call.rights().allow(ResourceType.TOPIC, route.target())) {
      String why =
          "Writing to %s also needs the permission WRITE on its target, the topic %s"
              .formatted(route.source().topic(), route.target());
      context.refusals().note(route.source().topic(), sender.clientId(), why);
      throw new RefusedException(ErrorCode.TOPIC_AUTHORIZATION_FAILED, why);
    }
    Map<String, String> ofTarget = context.configsOf(route.target());
    BatchRule schemas =
        ValidationSettings.of(ofTarget).filter(it -> !it.onlyReports()).isPresent()
            ? call.apis()
                .produceRule()
                .forBatch(call, new TopicPartition(route.target(), 0), ofTarget)
            : null;
    return new ScheduleRule(route, sender, context, ownerOf(route.source()), schemas);
  }

  void describe(Call<DescribeProducersRequest> call, ApiHandler<DescribeProducersRequest> next) {
    var query = ScheduleStatus.Query.in(call.request().unknownTaggedFields());
    var details = ScheduleStatus.detailsAskedIn(call.request().unknownTaggedFields());
    if (query.isEmpty() && details.isEmpty()) {
      next.handle(call);
      return;
    }
    call.answer(
        Stages.gather(
                call.request().topics(),
                topic ->
                    Stages.gather(
                            topic.partitionIndexes().stream().distinct().toList(),
                            index -> {
                              boolean listsRefusals =
                                  query.isPresent()
                                      && index.equals(topic.partitionIndexes().getFirst());
                              return describe(
                                  call,
                                  new TopicPartition(topic.name(), index),
                                  schedule ->
                                      tagsOf(
                                          schedule,
                                          query,
                                          details,
                                          listsRefusals
                                              ? context.refusals().of(topic.name())
                                              : List.of()));
                            })
                        .thenApply(
                            new DescribeProducersResponse.TopicResponse().name(topic.name())
                                ::partitions))
            .thenApply(new DescribeProducersResponse()::topics));
  }

  private static CompletionStage<List<RawTaggedField>> tagsOf(
      PartitionSchedule schedule,
      Optional<ScheduleStatus.Query> query,
      Optional<ScheduleDetailsRequest> details,
      List<ScheduleDetailsResponse.RefusalData> refusals) {
    List<RawTaggedField> status = query.map(it -> schedule.status(it).toTags()).orElse(List.of());
    return details.isEmpty()
        ? CompletableFuture.completedStage(status)
        : schedule
            .details(details.get())
            .thenApply(
                found ->
                    Stream.concat(
                            status.stream(),
                            found.stream()
                                .map(it -> ScheduleStatus.detailsTag(it.refusals(refusals))))
                        .toList());
  }

  private CompletionStage<PartitionResponse> describe(
      Call<?> call,
      TopicPartition name,
      Function<PartitionSchedule, CompletionStage<List<RawTaggedField>>> tags) {
    PartitionQuestion<PartitionResponse> question =
        _ -> {
          PartitionSchedule schedule = ownerOf(name).schedules().get(name);
          return schedule == null
              ? CompletableFuture.completedStage(new PartitionResponse())
              : tags.apply(schedule).thenApply(new PartitionResponse()::unknownTaggedFields);
        };
    return call.rights()
        .ifAllowed(
            ResourceType.TOPIC, name.topic(), () -> partitions.ask(call.shard(), name, question))
        .exceptionally(Failure.coded(new PartitionResponse()::errorCode))
        .thenApply(it -> it.partitionIndex(name.partition()));
  }

  private <R> List<R> askAll(Function<ShardSchedules, R> question) {
    return context.shards().stream()
        .map(it -> CompletableFuture.supplyAsync(() -> question.apply(shards.get(it.index())), it))
        .toList()
        .stream()
        .map(CompletableFuture::join)
        .toList();
  }

  private Map<String, List<ScheduleStatus>> byTopic() {
    Map<String, List<ScheduleStatus>> all = new TreeMap<>();
    askAll(
            shard ->
                shard.schedules().entrySet().stream()
                    .map(
                        it ->
                            Map.entry(
                                it.getKey().topic(),
                                it.getValue().status(new ScheduleStatus.Query(0, 0))))
                    .toList())
        .stream()
        .flatMap(List::stream)
        .forEach(it -> all.computeIfAbsent(it.getKey(), _ -> new ArrayList<>()).add(it.getValue()));
    return all;
  }

  @Override
  public MetricSource read() {
    Map<String, List<ScheduleStatus>> topics = byTopic();
    Samples lateness =
        askAll(ShardSchedules::latenessMs).stream().reduce(Samples::plus).orElseThrow();
    return out -> {
      BiConsumer<String, ToLongFunction<ScheduleStatus>> gauge =
          (name, value) ->
              topics.forEach(
                  (topic, led) ->
                      out.gauge(TYPE, name, led.stream().mapToLong(value).sum(), "topic", topic));
      gauge.accept("PendingRecords", ScheduleStatus::pending);
      gauge.accept("OverdueRecords", ScheduleStatus::overdue);
      gauge.accept("BlockedPartitions", it -> it.problem().isEmpty() ? 0 : 1);
      out.histogram(TYPE, "LatenessMs", lateness);
    };
  }

  @Override
  public Map<String, String> blockedSchedules() {
    Map<String, String> blocked = new TreeMap<>();
    byTopic()
        .forEach(
            (topic, led) ->
                led.stream()
                    .map(ScheduleStatus::problem)
                    .filter(it -> !it.isEmpty() && blocked.size() < MAX_ALERTS)
                    .findFirst()
                    .ifPresent(it -> blocked.put(topic, it)));
    return blocked;
  }
}
