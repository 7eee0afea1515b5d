package io.barnabas.mirror.early;

import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorQuestion;
import io.barnabas.protocol.mirror.OffsetSpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Remembers the offsets at which this broker's consumers started to read mirror partitions.
 * Applications may share a client id, as librdkafka clients do by default, so a commit is matched
 * to the highest start offset among the candidate connections. May be used from any shard.
 */
public final class ConsumerReads {
  private static final int MAX_READS_PER_SHARD = 10_000;

  /**
   * A connection that has fetched within this time counts as running. Longer than a consumer's
   * fetch interval, but shorter than an operator needs to reset a group.
   */
  private static final long RUNNING_NS = 10_000_000_000L;

  private final LinkedTopics topics;
  private final List<? extends Shard> shards;

  /** Indexed by the connection's shard. */
  private final List<Readers> byShard;

  /** The reads of one connection. */
  private static final class Reader {
    /** Only the hash is stored, so that a long client id costs no extra memory. */
    private final int clientIdHash;

    private final Map<TopicPartition, Start> starts = new HashMap<>();
    private long fetchedNs;

    Reader(int clientIdHash) {
      this.clientIdHash = clientIdHash;
    }
  }

  /** The lowest offset that a connection has fetched, and the time of its first fetch. */
  private record Start(long offset, long timeNs) {}

  private record Candidate(TopicPartition partition, Start start, boolean isRunning) {}

  /** The connections of one shard. */
  private static final class Readers {
    /** Keyed by connection id, with the most recent fetcher last. */
    private final SequencedMap<Long, Reader> all = new LinkedHashMap<>(16, 0.75f, true);

    private int reads;

    /**
     * Updates the fetch time on every request, because an incremental fetch omits idle partitions.
     */
    void onFetch(Call<?> call) {
      Reader reader = all.get(call.connection().id());
      if (reader != null) {
        reader.fetchedNs = call.receivedNs();
      }
    }

    void note(Call<?> call, TopicPartition partition, long offset) {
      Reader reader =
          all.computeIfAbsent(
              call.connection().id(), _ -> new Reader(call.info().clientId().hashCode()));
      reader.fetchedNs = call.receivedNs();
      Start known = reader.starts.get(partition);
      if (known == null) {
        reader.starts.put(partition, new Start(offset, call.receivedNs()));
        reads++;
      } else if (offset < known.offset) {
        reader.starts.put(partition, new Start(offset, known.timeNs));
      }
      while (reads > MAX_READS_PER_SHARD) {
        reads -= all.pollFirstEntry().getValue().starts.size();
      }
    }

    void clear() {
      all.clear();
      reads = 0;
    }

    List<Candidate> of(int clientIdHash, Set<TopicPartition> partitions, long nowNs) {
      List<Candidate> found = new ArrayList<>();
      for (Reader reader : all.values()) {
        if (reader.clientIdHash == clientIdHash) {
          boolean isRunning = nowNs - reader.fetchedNs < RUNNING_NS;
          reader.starts.forEach(
              (partition, start) -> {
                if (partitions.contains(partition)) {
                  found.add(new Candidate(partition, start, isRunning));
                }
              });
        }
      }
      return found;
    }
  }

  public ConsumerReads(LinkedTopics topics, List<? extends Shard> shards) {
    this.topics = topics;
    this.shards = shards;
    this.byShard = shards.stream().map(_ -> new Readers()).toList();
  }

  public void onFetch(Call<FetchRequest> call, ApiHandler<FetchRequest> next) {
    FetchRequest request = call.request();
    Readers readers = byShard.get(call.shard().index());
    if (!topics.hasMirrors()) {
      readers.clear();
    } else if (request.replicaId() < 0 && request.replicaState().replicaId() < 0) {
      readers.onFetch(call);
      for (FetchRequest.FetchTopic topic : request.topics()) {
        String name = topics.mirrorOf(topic.topicId(), topic.topic());
        if (name != null) {
          for (FetchRequest.FetchPartition it : topic.partitions()) {
            readers.note(call, new TopicPartition(name, it.partition()), it.fetchOffset());
          }
        }
      }
    }
    next.handle(call);
  }

  /** Completes on the calling shard. */
  public CompletionStage<MirrorAnswer.Reads> find(Shard asker, MirrorQuestion.FindReads question) {
    int hash = question.clientId().hashCode();
    Map<TopicPartition, OffsetSpan> commits = new LinkedHashMap<>();
    question
        .partitions()
        .forEach(it -> commits.put(new TopicPartition(it.topic(), it.partition()), it));
    return Stages.gather(
            shards,
            shard ->
                Stages.ask(
                    asker,
                    shard,
                    () ->
                        CompletableFuture.completedStage(
                            byShard
                                .get(shard.index())
                                .of(hash, commits.keySet(), shard.clock().monotonicNs()))))
        .thenApply(
            answers -> {
              Map<TopicPartition, List<Candidate>> found =
                  answers.stream()
                      .flatMap(List::stream)
                      .collect(Collectors.groupingBy(Candidate::partition));
              List<OffsetSpan> spans = new ArrayList<>();
              commits.forEach(
                  (partition, commit) ->
                      startOf(found.getOrDefault(partition, List.of()), commit.toOffset())
                          .ifPresent(it -> spans.add(commit.from(it))));
              return new MirrorAnswer.Reads(spans);
            });
  }

  /**
   * The newest connection counts even if it has stopped fetching, because its consumer may be
   * paused.
   */
  private static OptionalLong startOf(List<Candidate> candidates, long committed) {
    long newestNs = candidates.stream().mapToLong(it -> it.start.timeNs).max().orElse(0);
    return candidates.stream()
        .filter(it -> it.isRunning || it.start.timeNs == newestNs)
        .mapToLong(it -> it.start.offset)
        .filter(start -> start <= committed)
        .max();
  }
}
