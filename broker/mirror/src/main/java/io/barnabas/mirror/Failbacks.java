package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.handler.mirror.MirrorRequests;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.config.TopicConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.mirrorsource.SourceCluster;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorTopicDescription;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.mirror.OffsetSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Handles failbacks and recoveries: plans the truncations, rewinds this cluster's groups, and
 * submits the truncations. Nothing is stored in between, so an interrupted run has at most rewound
 * groups. Confined to the home shard.
 */
public final class Failbacks implements MirrorRequests.Cuts {
  private final MirrorContext context;
  private final NodeServices node;
  private final GroupRewinds rewinds;
  private boolean isRunning;

  public Failbacks(MirrorContext context) {
    this.context = context;
    this.node = context.node();
    this.rewinds =
        new GroupRewinds(
            context.config().nodeId(), node, context.groups(), context.shares().coordinators());
  }

  @Override
  public CompletionStage<?> run(Shard asker, String link, MirrorCommand command) {
    return Stages.ask(asker, node.home(), () -> Stages.attempt(() -> serve(link, command)));
  }

  private CompletionStage<Void> serve(String name, MirrorCommand command) {
    MirrorLink link =
        MirrorLink.of(node.image().get(), name).orElseThrow(() -> MirrorLink.unknown(name));
    if (command instanceof MirrorCommand.Rewind rewind) {
      return rewinds.serve(rewind);
    }
    if (isRunning) {
      throw TruncationPlan.tryAgain("Another failback or recovery is under way");
    }
    Run run = new Run(link);
    isRunning = true;
    return Stages.attempt(() -> run.start(command))
        .whenComplete(
            (_, _) -> {
              isRunning = false;
              run.close();
            })
        .exceptionallyCompose(recovery(Responses::toTryAgain));
  }

  /** Executes one command, and owns the connections that it needs. */
  private final class Run {
    private final MirrorLink link;
    private final SourceCluster source;
    private final Destination local = new Destination(context);
    private final OtherBrokers others = context.otherBrokers();

    Run(MirrorLink link) {
      this.link = link;
      source = context.hosted().connect(node.home(), link);
    }

    CompletionStage<Void> start(MirrorCommand command) {
      return (command instanceof MirrorCommand.Failback(List<String> topics)
              ? failback(topics)
                  .thenCompose(
                      it ->
                          topics.isEmpty()
                              ? sparingSchemas(it)
                              : CompletableFuture.completedStage(it))
              : recovery(((MirrorCommand.Recover) command).topics()))
          .thenCompose(plans -> plans.isEmpty() ? Stages.done() : carryOut(plans));
    }

    private CompletionStage<List<TruncationPlan>> failback(List<String> names) {
      return source
          .metadata(List.of())
          .thenCompose(_ -> promotions())
          .thenCompose(
              theirs -> {
                if (link.sourceClusterId().isEmpty()) {
                  throw TruncationPlan.tryAgain(
                      "The mirror " + link.name() + " has not reached its source yet");
                }
                ClusterImage image = local.image();
                List<MirrorTopicDescription> chosen =
                    new FailbackChoice(image, link, theirs).of(names);
                return Source.of(
                        node.home(),
                        source,
                        chosen.stream().map(MirrorTopicDescription::name).toList())
                    .thenApply(
                        seen -> {
                          return chosen.stream()
                              .map(
                                  it ->
                                      TruncationPlan.ofFailback(image, it, origin(seen, it.name())))
                              .toList();
                        });
              });
    }

    /**
     * Schemas that were registered here since the promotion may belong to topics that never left.
     */
    private CompletionStage<List<TruncationPlan>> sparingSchemas(List<TruncationPlan> plans) {
      Predicate<TruncationPlan> isOptional = it -> link.takesAlong(it.topic().name());
      return local
          .ranges(plans.stream().filter(isOptional).map(TruncationPlan::topic).toList())
          .thenApply(
              ranges ->
                  plans.stream()
                      .filter(it -> !isOptional.test(it) || it.tail(ranges).offsets().isEmpty())
                      .toList());
    }

    private CompletionStage<List<MirrorTopicDescription>> promotions() {
      return Source.mirrorsOf(source)
          .exceptionallyCompose(
              Stages.recovery(
                  failure ->
                      CompletableFuture.failedStage(
                          failure instanceof RefusedException
                              ? new RefusedException(
                                  ErrorCode.POLICY_VIOLATION,
                                  "A failback needs a Barnabas source, and DescribeConfigs on that cluster. The source responds: "
                                      + failure.getMessage())
                              : failure)));
    }

    private CompletionStage<List<TruncationPlan>> recovery(List<String> names) {
      Map<String, MirrorTopic> mirrors = new TreeMap<>();
      local
          .mirrors(link.name(), MirrorState.MIRRORING, MirrorState.PAUSED, MirrorState.DRAINING)
          .forEach(it -> mirrors.put(it.name(), it));
      for (String name : names) {
        TruncationPlan.require(
            mirrors.containsKey(name),
            name,
            "it is not a mirror topic of " + link.name() + ", or its promotion has begun");
      }
      if (!names.isEmpty()) {
        mirrors.keySet().retainAll(Set.copyOf(names));
      }
      return local
          .progress(link.name(), mirrors.values())
          .thenCompose(
              progress ->
                  Source.of(node.home(), source, mirrors.keySet())
                      .thenApply(
                          seen -> {
                            List<TruncationPlan> plans = new ArrayList<>();
                            for (MirrorTopic mirror : mirrors.values()) {
                              List<Integer> failed = failed(mirror, progress);
                              if (!failed.isEmpty()) {
                                plans.add(
                                    TruncationPlan.ofRecovery(
                                        mirror, failed, origin(seen, mirror.name())));
                              }
                            }
                            return plans;
                          }));
    }

    private CompletionStage<Void> carryOut(List<TruncationPlan> plans) {
      return local
          .ranges(plans.stream().map(TruncationPlan::topic).toList())
          .thenCompose(
              ranges ->
                  diverged(plans, ranges)
                      .thenCompose(
                          found ->
                              cut(plans.stream().map(it -> it.without(found)).toList(), ranges)));
    }

    /**
     * Finds the diverged partitions of restored topics. A compacted log always counts as diverged,
     * because the record to compare may be gone.
     */
    private CompletionStage<List<OffsetSpan>> diverged(
        List<TruncationPlan> plans, Map<TopicPartition, LogRange> ranges) {
      List<OffsetSpan> unproven = new ArrayList<>();
      List<OffsetSpan> spans = new ArrayList<>();
      plans.forEach(
          it ->
              (settings(it.topic()).isCleaned() ? unproven : spans).addAll(it.lastRecords(ranges)));
      return spans.isEmpty()
          ? CompletableFuture.completedStage(unproven)
          : Source.of(
                  node.home(), source, spans.stream().map(OffsetSpan::topic).distinct().toList())
              .thenCompose(it -> new RecordComparison(link.name(), local, it).all(spans))
              .thenApply(it -> Stream.concat(it.stream(), unproven.stream()).toList());
    }

    private CompletionStage<Void> cut(
        List<TruncationPlan> plans, Map<TopicPartition, LogRange> ranges) {
      var cut =
          new MirrorCommand.Cut(
              plans.stream().map(it -> it.cut(settings(it.topic()), ranges)).toList());
      var tails =
          plans.stream().map(it -> it.tail(ranges)).filter(it -> !it.offsets().isEmpty()).toList();
      return rewinds
          .everywhere(others, link.name(), tails)
          .thenCompose(
              _ ->
                  local.submit(
                      new Command.IncrementalAlterConfigs(MirrorWire.request(link.name(), cut))))
          .thenAccept(MirrorWire::check);
    }

    private TopicConfig settings(TopicImage topic) {
      return TopicConfig.resolve(
          local.config().layers(), local.image().configs(ConfigResource.ofTopic(topic.name())));
    }

    void close() {
      source.close();
      local.close();
      others.close();
    }
  }

  private static List<Integer> failed(
      MirrorTopic mirror, Map<TopicPartition, MirrorProgress> progress) {
    List<Integer> failed = new ArrayList<>();
    for (int number = 0; number < mirror.topic().partitions().size(); number++) {
      TopicPartition name = new TopicPartition(mirror.name(), number);
      MirrorProgress known = progress.get(name);
      if (known == null) {
        throw TruncationPlan.tryAgain("No leader of " + name + " responds");
      }
      if (known.phase() == MirrorProgress.Phase.FAILED) {
        failed.add(number);
      }
    }
    return failed;
  }

  private static MetadataResponseTopic origin(Source source, String name) {
    MetadataResponseTopic found = source.topics().get(name);
    if (found == null || found.errorCode() != ErrorCode.NONE.code()) {
      throw TruncationPlan.refusal(
          name, "the source has no such topic, or hides it from the link's user");
    }
    return found;
  }
}
