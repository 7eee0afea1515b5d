package io.barnabas.simulator.mixed;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AddOffsetsToTxnRequest;
import io.barnabas.protocol.message.AddOffsetsToTxnResponse;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.EndTxnResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.message.TxnOffsetCommitResponse;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.mixed.SiteClient.Committed;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Applications that move before the cutover, and resume from their mirrored offsets. They skip no
 * record, so they must not block the cutover. They move while there are no faults, because a leader
 * that fails before a consumer's first commit forgets where that consumer started.
 */
final class EarlyMovers {
  private static final int TIMEOUT_MS = 2_000;

  private final Scene scene;
  private final Link link;
  private final SiteClient target;
  private final Partition partition;
  private final Map<String, Long> positions = new TreeMap<>();

  private enum Kind {
    /**
     * Uses manual assignment, starts at its savepoint, and commits without a member id or leader
     * epoch.
     */
    JOB,
    MEMBER,
    /** Uses manual assignment, and commits offsets in a transaction. */
    COPIER
  }

  EarlyMovers(Scene scene, Link link, Partition partition) {
    this.scene = scene;
    this.link = link;
    this.target = link.target();
    this.partition = partition;
  }

  void arrive(Storms storms) {
    List<Kind> kinds =
        Stream.of(Kind.values())
            .filter(it -> it != Kind.COPIER || target.site().mix().has(Feature.TRANSACTIONS))
            .filter(_ -> scene.chance().chance(600))
            .toList();
    scene.tell("early " + kinds);
    long last = scene.chance().nextLong(link.source().endOffset(partition) + 1);
    kinds.forEach(it -> link.source().commit(groupOf(it), partition, last));
    storms.awaitCalm();
    target.site().awaitRest();
    kinds.forEach(it -> move(it, last));
    createDeadLetters();
  }

  private String groupOf(Kind kind) {
    return kind + "-" + link.source();
  }

  private void move(Kind kind, long last) {
    String group = groupOf(kind);
    long copy =
        target
            .insist(
                () -> Optional.ofNullable(target.offsets(group, false).get(partition)),
                it -> it.offset() >= last)
            .offset();
    List<Integer> epochs = leaderEpochs();
    long end = target.endOffset(partition);
    switch (kind) {
      case JOB -> commitAsJob(group, copy, end);
      case MEMBER -> commitAsMember(group, end);
      case COPIER -> target.insist(() -> tryTransaction(group, end), ErrorCode.NONE::equals);
    }
    scene.patience().waitFor(() -> false, 300 * Scene.MS);
    if (epochs.equals(leaderEpochs())) {
      positions.put(group, end);
    } else {
      link.exclude(Set.of(group));
    }
  }

  private List<Integer> leaderEpochs() {
    return target.partitions().stream()
        .filter(it -> it.equals(partition) || it.topic().equals(InternalTopics.OFFSETS))
        .map(target::leaderEpoch)
        .toList();
  }

  private void commitAsJob(String group, long from, long end) {
    SiteClient job = target.named(group);
    var wanted =
        new FetchRequest.FetchPartition()
            .partition(partition.index())
            .fetchOffset(from)
            .partitionMaxBytes(1_000);
    var topic = new FetchRequest.FetchTopic().topic(partition.topic()).partitions(List.of(wanted));
    job.insist(
        () ->
            job.ask(
                job.leader(partition),
                12,
                new FetchRequest().topics(List.of(topic)),
                FetchResponse.class),
        _ -> true);
    job.insist(
        () ->
            job.tryCommit(
                new OffsetCommitRequest().groupId(group), partition, new Committed(end, -1)),
        ErrorCode.NONE::equals);
  }

  /** Joins the group and commits. The member stays until its session times out. */
  private void commitAsMember(String group, long end) {
    target.insist(
        () ->
            target
                .tryJoin(group, partition.topic())
                .filter(it -> it.errorCode() == 0)
                .map(
                    it ->
                        new OffsetCommitRequest()
                            .groupId(group)
                            .memberId(Objects.requireNonNull(it.memberId()))
                            .generationIdOrMemberEpoch(it.memberEpoch()))
                .flatMap(
                    it ->
                        target.tryCommit(
                            it, partition, new Committed(end, target.leaderEpoch(partition)))),
        ErrorCode.NONE::equals);
  }

  /**
   * Commits the offset in a transaction, with pre-KIP-890 request versions, which every cluster
   * supports.
   */
  private Optional<ErrorCode> tryTransaction(String group, long end) {
    int transactions = target.site().routes().coordinator(InternalTopics.TRANSACTIONS, group);
    var position =
        new OffsetFetchRequest.OffsetFetchRequestTopic()
            .name(partition.topic())
            .partitionIndexes(List.of(partition.index()));
    var init = new InitProducerIdRequest().transactionalId(group).transactionTimeoutMs(TIMEOUT_MS);
    return target
        .ask(
            target.coordinator(group),
            7,
            new OffsetFetchRequest().groupId(group).topics(List.of(position)),
            OffsetFetchResponse.class)
        .filter(it -> it.errorCode() == 0)
        .flatMap(_ -> target.ask(transactions, 4, init, InitProducerIdResponse.class))
        .filter(it -> it.errorCode() == 0)
        .filter(producer -> tryCommitOffset(transactions, producer, group, end))
        .map(
            it ->
                new EndTxnRequest()
                    .transactionalId(group)
                    .producerId(it.producerId())
                    .producerEpoch(it.producerEpoch())
                    .committed(true))
        .flatMap(it -> target.ask(transactions, 3, it, EndTxnResponse.class))
        .map(it -> WireClient.errorOf(it.errorCode()));
  }

  private boolean tryCommitOffset(
      int transactions, InitProducerIdResponse producer, String group, long end) {
    var add =
        new AddOffsetsToTxnRequest()
            .transactionalId(group)
            .producerId(producer.producerId())
            .producerEpoch(producer.producerEpoch())
            .groupId(group);
    var offset =
        new TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition()
            .partitionIndex(partition.index())
            .committedOffset(end);
    var topic =
        new TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic()
            .name(partition.topic())
            .partitions(List.of(offset));
    var commit =
        new TxnOffsetCommitRequest()
            .transactionalId(group)
            .groupId(group)
            .producerId(producer.producerId())
            .producerEpoch(producer.producerEpoch())
            .topics(List.of(topic));
    return target
        .ask(transactions, 3, add, AddOffsetsToTxnResponse.class)
        .filter(it -> it.errorCode() == 0)
        .flatMap(
            _ -> target.ask(target.coordinator(group), 3, commit, TxnOffsetCommitResponse.class))
        .filter(it -> it.topics().getFirst().partitions().getFirst().errorCode() == 0)
        .isPresent();
  }

  /** Auto-creates a topic that matches the link's filter but does not exist at the source. */
  private void createDeadLetters() {
    String topic = link.deadLetters();
    target.insist(() -> target.tryLookUp(topic), ErrorCode.NONE::equals);
    target.site().awaitKnown(it -> it.topics().find(topic) != null, topic + " is not created");
    target.deleteTopic(topic);
  }

  /** Requires, after the promotion, that no offset sync has rewound these groups. */
  void requirePositionsKept() {
    positions.forEach(
        (group, position) -> {
          Committed found = target.offsets(group, true).get(partition);
          if (found == null || found.offset() < position) {
            throw new Violation(
                "%s had read %s up to %d on %s, but resumes at %s"
                    .formatted(group, partition, position, target, found));
          }
        });
  }
}
