package io.barnabas.registry.store;

import static io.barnabas.registry.store.SchemasPartition.TOPIC;

import io.barnabas.client.ClientException;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.registry.store.SchemaRecord.HighestId;
import io.barnabas.registry.store.SchemasPartition.Route;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings this node's state up to the end of the log. Concurrent callers share the work. */
final class LogFollower {
  private static final Logger log = LoggerFactory.getLogger(LogFollower.class);
  private static final int RETRY_MS = 50;

  private final SchemasPartition partition;
  private final SchemasTopic topic;
  private final long limitBytes;
  private final IntSupplier deletions;
  private final IntSupplier idGaps;
  private final Consumer<ByteBuffer> onWriteId;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicLong attempts = new AtomicLong();
  private volatile @Nullable LogReader reader;
  private volatile @Nullable View last;
  private volatile @Nullable String trouble;

  /**
   * The outcome of catching up.
   *
   * @param attempt the sequence number of the attempt, in order of starting
   */
  record View(Route route, LogReader reader, long attempt) {}

  LogFollower(
      SchemasPartition partition,
      SchemasTopic topic,
      long limitBytes,
      IntSupplier deletions,
      IntSupplier idGaps,
      Consumer<ByteBuffer> onWriteId) {
    this.partition = partition;
    this.topic = topic;
    this.limitBytes = limitBytes;
    this.deletions = deletions;
    this.idGaps = idGaps;
    this.onWriteId = onWriteId;
  }

  /**
   * Returns when the state has every write that any node acknowledged before this call.
   *
   * @throws RegistryException if the deadline comes first
   */
  View catchUp(Deadline deadline) {
    long firstUsable = attempts.get();
    while (deadline.acquire(lock)) {
      try {
        View shared = last;
        return shared != null && shared.attempt() >= firstUsable ? shared : attempt(deadline);
      } catch (ClientException e) {
        trouble = e.getMessage();
      } finally {
        lock.unlock();
      }
      if (deadline.hasPassed()) {
        break;
      }
      Deadline.pauseMs(RETRY_MS);
    }
    throw RegistryError.UNAVAILABLE.because(
        "The schema registry can't read %s now, try again: %s"
            .formatted(TOPIC, Optional.ofNullable(trouble).orElse("it is loading or waiting")));
  }

  /** The current local state, without catching up; empty until it has been loaded. */
  Optional<RegistryState> known() {
    return Optional.ofNullable(reader).filter(LogReader::isLoaded).map(LogReader::state);
  }

  /** Whether the last attempt to catch up failed. */
  boolean isCutOff() {
    return trouble != null;
  }

  private View attempt(Deadline deadline) {
    long attempt = attempts.getAndIncrement();
    Route route = partition.locate().orElseThrow(this::createTopic);
    partition.confirmLeader(route);
    topic.requireOnePartitionInUse(route);
    long end = partition.end(route);
    LogReader current = reader;
    if (current == null) {
      current = startOver(route);
    } else if (!current.topicId().equals(route.topic().id())) {
      log.error("{} was deleted and created again: the registry has only what it holds now", TOPIC);
      current = startOver(route);
    }
    if (current.offset() != end || !hasSameLeader(route)) {
      current = readTo(end, route, current, deadline);
    }
    current.state().requireGaps(idGaps.getAsInt());
    current.reachedEnd();
    View view = new View(route, current, attempt);
    last = view;
    trouble = null;
    return view;
  }

  /**
   * After a leader change, a fetch is needed to detect truncation, even if the end offset is
   * unchanged.
   */
  private boolean hasSameLeader(Route route) {
    View before = last;
    return before != null
        && before.route().partition().leaderEpoch() == route.partition().leaderEpoch();
  }

  private LogReader readTo(long end, Route route, LogReader from, Deadline deadline) {
    LogReader current = from;
    do {
      long before = current.offset();
      Optional<PartitionData> data = partition.fetch(route, before, current.lastEpoch());
      if (data.isEmpty() || !current.read(data.get())) {
        log.warn("Loading {} again: it was truncated or compacted at offset {}", TOPIC, before);
        current = startOver(route);
      } else if (current.offset() == before && before < end) {
        throw SchemasPartition.retriable("the leader sends nothing at offset " + before);
      }
      if (current.offset() < end && deadline.hasPassed()) {
        throw SchemasPartition.retriable(
            "it is loading, at offset %d of %d".formatted(current.offset(), end));
      }
    } while (current.offset() < end);
    return current;
  }

  /**
   * Starts reading the log from the beginning. The highest ids are kept, because produced records
   * may use ids that the log has lost.
   */
  private LogReader startOver(Route route) {
    LogReader before = reader;
    List<HighestId> highestIds = before == null ? List.of() : before.state().highestIds();
    LogReader fresh =
        new LogReader(
            route.topic().id(),
            partition.start(),
            highestIds,
            limitBytes,
            onWriteId,
            LogReader.Observer.NONE);
    fresh.state().skipDeletedIds(deletions.getAsInt());
    last = null;
    reader = fresh;
    return fresh;
  }

  /**
   * Creates the topic, unless this node has read it before. Replacing a deleted topic with an empty
   * one would report every schema as missing.
   */
  private ClientException createTopic() {
    if (reader != null) {
      return SchemasPartition.retriable(
          "the topic was deleted; restore it, or create it again to start empty");
    }
    topic.create();
    return SchemasPartition.retriable("the topic is being created");
  }
}
