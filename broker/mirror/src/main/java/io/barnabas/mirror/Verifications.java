package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.handler.mirror.MirrorRequests;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.NameFilter;
import io.barnabas.mirror.early.ConsumerReads;
import io.barnabas.mirrorsource.SourceCluster;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorQuestion;
import io.barnabas.protocol.mirror.OffsetSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests that inspect and compare a link's two clusters. Keeps no state between
 * requests. Confined to the home shard.
 */
public final class Verifications implements MirrorRequests.Answers {
  private static final int MAX_AT_ONCE = 8;

  /** Covers two syncs of a link with default settings. */
  private static final long MIN_PATIENCE_MS = 12_000;

  /**
   * A comparison may wait this long three times, and must finish within the tool's nine-minute
   * timeout.
   */
  private static final long MAX_PATIENCE_MS = 150_000;

  private final NodeServices node;
  private final MirrorContext context;
  private final ConsumerReads reads;
  private int running;

  public Verifications(MirrorContext context, ConsumerReads reads) {
    this.reads = reads;
    this.context = context;
    this.node = context.node();
  }

  @Override
  public CompletionStage<? extends MirrorAnswer> answer(
      Shard asker, String link, MirrorQuestion question) {
    return switch (question) {
      case MirrorQuestion.ReadOffsets it ->
          context
              .groups()
              .askPartition(
                  asker, it.coordinator(), coordinator -> coordinator.offsets().ofLink(link));
      case MirrorQuestion.FindReads it -> reads.find(asker, it);
      case MirrorQuestion.FindShareStart it -> {
        var key = new SharePartitionKey(it.group(), it.topicId(), it.partition());
        yield context
            .shares()
            .coordinators()
            .ask(asker, key.toString(), coordinator -> coordinator.firstOffset(key))
            .thenApply(MirrorAnswer.ShareStart::new);
      }
      case MirrorQuestion.Compare it ->
          look(
              asker,
              link,
              null,
              (found, local, source) ->
                  new Comparison(found, local, source, choice(it))
                      .naming(it.topics())
                      .run(
                          it.waits()
                              ? Math.clamp(
                                  2L * found.syncIntervalMs() + 2_000,
                                  MIN_PATIENCE_MS,
                                  MAX_PATIENCE_MS)
                              : 0));
      case MirrorQuestion.CompareRecords it ->
          look(
              asker,
              link,
              it.spans().stream().map(OffsetSpan::topic).distinct().toList(),
              (_, local, source) ->
                  new RecordComparison(link, local, source).turn(it.spans(), it.isForwarded()));
    };
  }

  private static Predicate<String> choice(MirrorQuestion.Compare question) {
    List<String> topics = new ArrayList<>(question.topics());
    topics.add(SchemasTopic.NAME);
    return new NameFilter(topics, question.excluded());
  }

  private interface Look<A> {
    CompletionStage<A> at(MirrorLink link, Destination local, Source source);
  }

  /**
   * Connects to the link's source and runs {@code look}.
   *
   * @param topics the topics whose metadata is needed; null for all
   */
  private <A> CompletionStage<A> look(
      Shard asker, String name, @Nullable List<String> topics, Look<A> look) {
    return Stages.ask(asker, node.home(), () -> Stages.attempt(() -> look(name, topics, look)));
  }

  private <A> CompletionStage<A> look(String name, @Nullable List<String> topics, Look<A> look) {
    MirrorLink link =
        MirrorLink.of(node.image().get(), name).orElseThrow(() -> MirrorLink.unknown(name));
    if (link.sourceClusterId().isEmpty()) {
      throw TruncationPlan.tryAgain("The mirror " + name + " has not reached its source yet");
    }
    if (running >= MAX_AT_ONCE) {
      throw TruncationPlan.tryAgain("Other comparisons are under way");
    }
    running++;
    Destination local = new Destination(context);
    SourceCluster cluster = context.hosted().connect(node.home(), link);
    return Source.of(node.home(), cluster, topics)
        .thenCompose(source -> look.at(link, local, source))
        .whenComplete(
            (_, _) -> {
              running--;
              cluster.close();
              local.close();
            })
        .exceptionallyCompose(recovery(Responses::toTryAgain));
  }
}
