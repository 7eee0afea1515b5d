package io.barnabas.mirror;

import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorPartition.End;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import io.barnabas.protocol.mirror.MirrorState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Takes the steps that need only this cluster's leaders: marks partitions as begun, and brings
 * stopping topics to PROMOTED. An offline partition holds back only its own topic.
 */
record Promotion(String link, Destination local, OffsetFills fills) {
  /** Returns the topics that need another step. */
  List<MirrorTopic> pending() {
    return Stream.concat(
            local.mirrors(link, MirrorState.STOPPING, MirrorState.SEALING).stream(),
            local.following(link).stream().filter(it -> !numbers(it).allMatch(it::hasBegun)))
        .toList();
  }

  /** Completes with the reasons why promotions are still waiting. */
  CompletionStage<List<Note>> advance(List<MirrorTopic> topics) {
    return local.progress(link, topics).thenCompose(progress -> advance(topics, progress));
  }

  private CompletionStage<List<Note>> advance(
      List<MirrorTopic> topics, Map<TopicPartition, MirrorProgress> progress) {
    List<MirrorCommand.Begun> begun = new ArrayList<>();
    List<MirrorCommand.Ends> stopped = new ArrayList<>();
    List<MirrorCommand.Seen> sealed = new ArrayList<>();
    List<Note> waiting = new ArrayList<>();
    for (MirrorTopic topic : topics) {
      Phase awaited = awaited(topic.state());
      List<MirrorProgress> ready = new ArrayList<>();
      numbers(topic)
          .mapToObj(it -> new TopicPartition(topic.name(), it))
          .forEach(
              name -> {
                MirrorProgress one = progress.get(name);
                if (one != null && one.phase() == awaited) {
                  ready.add(one);
                } else if (awaited != Phase.COPYING) {
                  waiting.add(
                      new Note(
                          "partition",
                          name.toString(),
                          one == null
                              ? Cutover.NO_LEADER
                              : one.problem().isEmpty()
                                  ? "its replicas are finishing the copy"
                                  : one.problem()));
                }
              });
      boolean isWhole = ready.size() == topic.topic().partitions().size();
      if (awaited == Phase.COPYING) {
        begun.add(
            new MirrorCommand.Begun(
                topic.seen(),
                ready.stream()
                    .map(MirrorProgress::partition)
                    .filter(it -> !topic.hasBegun(it))
                    .toList()));
      } else if (isWhole && awaited == Phase.STOPPED) {
        if (topic.isFailover() && fills.holdsBack(topic, ready)) {
          waiting.add(
              new Note("topic", topic.name(), "the missing offsets of its groups are being set"));
        } else {
          stopped.add(ends(topic, ready));
        }
      } else if (isWhole) {
        sealed.add(topic.seen());
      }
    }
    begun.removeIf(it -> it.partitions().isEmpty());
    return submit(sealed, MirrorCommand.Promote::new)
        .thenCompose(_ -> submit(stopped, MirrorCommand.Seal::new))
        .thenCompose(_ -> submit(begun, MirrorCommand.Begin::new))
        .thenApply(_ -> waiting);
  }

  private static Phase awaited(MirrorState state) {
    return switch (state) {
      case MIRRORING, DRAINING, PAUSED -> Phase.COPYING;
      case STOPPING -> Phase.STOPPED;
      case SEALING, PROMOTED -> Phase.SEALED;
    };
  }

  /**
   * A new leader may not know the source's end offset. In a cutover the high watermark stands in,
   * because the two have been compared.
   */
  private static MirrorCommand.Ends ends(MirrorTopic topic, List<MirrorProgress> partitions) {
    return new MirrorCommand.Ends(
        topic.seen(),
        partitions.stream()
            .map(
                it ->
                    new End(
                        it.highWatermark(),
                        topic.isFailover()
                            ? it.sourceEndOffset()
                            : Math.max(it.sourceEndOffset(), it.highWatermark()),
                        it.openTransactions()))
            .toList(),
        partitions.stream().map(MirrorProgress::leaderEpoch).toList());
  }

  private <T> CompletionStage<Void> submit(
      List<T> topics, Function<List<T>, MirrorCommand> command) {
    return topics.isEmpty() ? Stages.done() : local.submit(link, command.apply(topics));
  }

  private static IntStream numbers(MirrorTopic topic) {
    return IntStream.range(0, topic.topic().partitions().size());
  }
}
