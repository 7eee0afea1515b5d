package io.barnabas.console.message;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.group.GroupOffsets;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.RecordMetadata;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Resends a share group's dead letters to their original partitions, at least once. They stay in
 * the dead-letter topic, and a consumer group's offsets record the progress. Each instance is
 * single-use.
 */
public final class DeadLetterResend {
  /** Ends the id of the group that records the progress. It has no consumer, and so no lag. */
  public static final String PROGRESS_SUFFIX = ".dead-letters-resent";

  private static final int MAX_OFFSETS = 10_000;
  private static final long MAX_NS = TimeUnit.SECONDS.toNanos(15);
  private static final int PIECE_OFFSETS = 100;
  private static final int PIECE_BYTES = 1 << 20;

  private final Cluster cluster;
  private final String group;
  private final TopicView topic;
  private final long startNs = System.nanoTime();
  private final Set<String> recreated = new TreeSet<>();
  private final Set<String> newer = new TreeSet<>();
  private int offsetsRead;
  private long sent;
  private long skipped;

  /**
   * The outcome of a resend.
   *
   * @param skipped the number of dead letters whose record is gone, too large, invalid for its
   *     topic, or not from one of the group's topics
   * @param remaining the number of offsets not yet processed
   * @param failure why the resend stopped early, and which topics were recreated; empty if nothing
   *     failed
   */
  public record Result(long sent, long skipped, long remaining, String failure) {}

  /** The unprocessed offset range of one partition. */
  private static final class Rest {
    final TopicPartition partition;
    final long end;
    long from;

    Rest(TopicPartition partition, long from, long end) {
      this.partition = partition;
      this.from = from;
      this.end = end;
    }
  }

  public DeadLetterResend(Cluster cluster, String group, TopicView topic) {
    this.cluster = cluster;
    this.group = group;
    this.topic = topic;
  }

  private String progressGroup() {
    return group + PROGRESS_SUFFIX;
  }

  /** The group's own dead letters that were not resent yet; other groups may share the topic. */
  public DeadLetterCounts.Count unsent(DeadLetterCounts counts) {
    DeadLetterCounts.Count sum = new DeadLetterCounts.Count(0, true);
    for (Rest rest : rests()) {
      sum =
          sum.plus(
              counts.of(cluster, topic.id(), rest.partition, group, rest.from, rest.end, startNs));
    }
    return sum;
  }

  private static long sizeOf(List<Rest> rests) {
    return rests.stream().mapToLong(rest -> rest.end - rest.from).sum();
  }

  private List<Rest> rests() {
    Map<TopicPartition, CommittedOffset> done = new GroupOffsets(cluster).fetchAll(progressGroup());
    Map<TopicPartition, Long> starts = offsets(OffsetSpec.EARLIEST);
    List<Rest> rests = new ArrayList<>();
    offsets(OffsetSpec.LATEST)
        .forEach(
            (partition, end) -> {
              long start = starts.getOrDefault(partition, end);
              long committed = done.getOrDefault(partition, CommittedOffset.at(0)).offset();
              long from = Math.min(end, Math.max(start, committed));
              rests.add(new Rest(partition, from, end));
            });
    return rests;
  }

  private Map<TopicPartition, Long> offsets(OffsetSpec spec) {
    List<TopicPartition> all =
        topic.partitions().stream()
            .map(it -> new TopicPartition(topic.name(), it.index()))
            .toList();
    return new OffsetLookup(cluster).findAll(all, spec);
  }

  /** Resends only to the given topics, whatever topic a dead letter names. */
  public Result sendTo(Set<String> topics) {
    List<Rest> rests = rests();
    Map<String, TopicView> targets = new HashMap<>();
    topics.forEach(name -> targets.put(name, cluster.topic(name)));
    String failure = "";
    try (Producer<ByteBuffer, ByteBuffer> producer = Sending.open(cluster)) {
      for (Rest rest : rests) {
        while (rest.from < rest.end && offsetsRead < MAX_OFFSETS && hasTime()) {
          sendPiece(rest, targets, producer);
        }
      }
    } catch (ClientException | BadRequestException e) {
      // Return the failure in the result, so that the records already sent are reported and
      // audited.
      failure = String.valueOf(e.getMessage());
    }
    return new Result(sent, skipped, sizeOf(rests), (refusal() + failure).strip());
  }

  private String refusal() {
    return refusal(recreated, "their records are gone: topic ", " was deleted and created again")
        + refusal(newer, "the records at their offsets in ", " are newer than the letters");
  }

  private static String refusal(Set<String> topics, String before, String after) {
    return topics.isEmpty()
        ? ""
        : "Dead letters without a copy were skipped, because %s%s%s. "
            .formatted(before, String.join(", ", topics), after);
  }

  private boolean hasTime() {
    return System.nanoTime() - startNs < MAX_NS;
  }

  /**
   * Finishes reading a piece before sending it, because all console pages share a few read leases.
   */
  private void sendPiece(
      Rest rest, Map<String, TopicView> targets, Producer<ByteBuffer, ByteBuffer> producer) {
    Piece piece = read(rest.partition, rest.from, Math.min(rest.end, rest.from + PIECE_OFFSETS));
    offsetsRead += (int) (piece.end - rest.from);
    try {
      for (ConsumerRecord<ByteBuffer, ByteBuffer> letter : piece.records) {
        if (!hasTime()) {
          return;
        }
        if (DeadLetter.header(letter, "group").equals(group)) {
          send(letter, targets, producer);
        }
        rest.from = letter.offset() + 1;
      }
      skipped += piece.oversized;
      rest.from = piece.end;
    } finally {
      new GroupOffsets(cluster)
          .commit(
              progressGroup(),
              Committer.OUTSIDE,
              Map.of(rest.partition, CommittedOffset.at(rest.from)));
    }
  }

  private void send(
      ConsumerRecord<ByteBuffer, ByteBuffer> letter,
      Map<String, TopicView> targets,
      Producer<ByteBuffer, ByteBuffer> producer) {
    Optional<ProducerRecord<ByteBuffer, ByteBuffer>> record =
        DeadLetter.of(letter)
            .filter(it -> isAmong(it.source(), targets))
            .flatMap(it -> recordOf(it, Objects.requireNonNull(targets.get(it.source().topic()))));
    if (record.isPresent() && trySend(record.get(), producer)) {
      sent++;
    } else {
      skipped++;
    }
  }

  /**
   * Returns false for a record that would always be rejected, so that it does not block later
   * records.
   */
  private static boolean trySend(
      ProducerRecord<ByteBuffer, ByteBuffer> record, Producer<ByteBuffer, ByteBuffer> producer) {
    try {
      RecordMetadata _ = producer.send(record).await();
      return true;
    } catch (ClientException e) {
      if (e.kind() == ClientException.Kind.RECORD_TOO_LARGE
          || ServerErrorException.isAmong(
              e,
              ErrorCode.MESSAGE_TOO_LARGE,
              ErrorCode.RECORD_LIST_TOO_LARGE,
              ErrorCode.INVALID_RECORD)) {
        return false;
      }
      throw e;
    }
  }

  private static boolean isAmong(TopicPartition partition, Map<String, TopicView> targets) {
    TopicView target = targets.get(partition.topic());
    return target != null && partition.partition() < target.partitions().size();
  }

  private Optional<ProducerRecord<ByteBuffer, ByteBuffer>> recordOf(
      DeadLetter dead, TopicView target) {
    TopicPartition source = dead.source();
    if (dead.hasCopy()) {
      return Optional.of(copy(source, dead.letter(), dead.ownHeaders()));
    }
    if (dead.pointsElsewhereThan(target.id())) {
      recreated.add(target.name());
      return Optional.empty();
    }
    Long end = new OffsetLookup(cluster).findAll(Set.of(source), OffsetSpec.LATEST).get(source);
    Optional<ConsumerRecord<ByteBuffer, ByteBuffer>> found =
        end == null || dead.sourceOffset() >= end
            ? Optional.empty()
            : read(source, dead.sourceOffset(), dead.sourceOffset() + 1).records.stream()
                .findFirst();
    if (found.filter(dead::predates).isPresent()) {
      newer.add(target.name());
      return Optional.empty();
    }
    return found.map(it -> copy(source, it, it.headers()));
  }

  private static ProducerRecord<ByteBuffer, ByteBuffer> copy(
      TopicPartition to, ConsumerRecord<ByteBuffer, ByteBuffer> from, List<RecordHeader> headers) {
    return new ProducerRecord<>(
        to.topic(), to.partition(), null, from.key(), from.value(), headers);
  }

  private static final class Piece {
    final List<ConsumerRecord<ByteBuffer, ByteBuffer>> records = new ArrayList<>();
    long end;
    long bytes;
    int oversized;

    boolean add(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
      records.add(record);
      bytes += sizeOf(record.key()) + sizeOf(record.value());
      record.headers().forEach(it -> bytes += 64L + it.key().length() + sizeOf(it.value()));
      end = bytes < PIECE_BYTES ? end : record.offset() + 1;
      return bytes < PIECE_BYTES;
    }

    /**
     * An oversized message gets its own piece, so that it is counted as skipped before the offset
     * moves past it.
     */
    boolean endAt(OversizedMessage message) {
      oversized = records.isEmpty() ? 1 : 0;
      end = message.offset() + oversized;
      return false;
    }

    private static long sizeOf(@Nullable ByteBuffer bytes) {
      return bytes == null ? 0 : bytes.remaining();
    }
  }

  private Piece read(TopicPartition partition, long from, long to) {
    Piece piece = new Piece();
    piece.end = to;
    new PartitionReader(cluster, Isolation.READ_UNCOMMITTED)
        .read(
            partition,
            from,
            to,
            (record, status) -> status == TransactionStatus.ABORTED || piece.add(record),
            piece::endAt);
    return piece;
  }
}
