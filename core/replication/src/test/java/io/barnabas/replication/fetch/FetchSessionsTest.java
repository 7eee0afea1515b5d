package io.barnabas.replication.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.StateMemory;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.FetchPartition;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FetchSessionsTest {
  private static final PartitionNews NOTHING_NEW = new PartitionNews(false, false, false, 10, 0);
  private static final PartitionNews RECORDS = new PartitionNews(false, true, false, 10, 0);
  private static final PartitionNews ERROR = new PartitionNews(true, false, false, -1, -1);

  private final SteppedClock clock = new SteppedClock();
  private final FetchSessions sessions =
      new FetchSessions(clock, new Counting(), 2, Long.MAX_VALUE);

  /** What the last request reads, in its order. */
  private List<SessionPartition> read = List.of();

  private static final class SteppedClock implements Clock {
    long ns;

    @Override
    public long wallMs() {
      return 0;
    }

    @Override
    public long monotonicNs() {
      return ns;
    }
  }

  private static final class Counting implements Randomness {
    int next;

    @Override
    public long nextLong() {
      return next++;
    }

    @Override
    public int nextInt(int bound) {
      return next++ % bound;
    }
  }

  private static FetchKey key(int partition) {
    return new FetchKey(Uuid.ZERO, "t", partition);
  }

  private static FetchPartition at(int partition, long offset) {
    return new FetchPartition(key(partition), -1, offset, -1, -1, 1024);
  }

  private FetchContext begin(int sessionId, int epoch, FetchPartition... partitions) {
    return begin(
        sessions, new FetchSessionRequest(sessionId, epoch, false, List.of(partitions), List.of()));
  }

  private FetchContext begin(FetchSessions in, FetchSessionRequest request) {
    FetchContext context = in.begin(request, null, false);
    context.assume(new Object()); // so that all partitions are due
    read = context.takeDue().stream().sorted(SessionPartition.IN_TURN).toList();
    return context;
  }

  private List<FetchPartition> served() {
    return read.stream().map(SessionPartition::wanted).toList();
  }

  private boolean tells(FetchContext context, int partition, PartitionNews news) {
    SessionPartition entry =
        read.stream()
            .filter(it -> it.wanted().key().equals(key(partition)))
            .findAny()
            .orElseThrow();
    return context.tells(entry, news, 0, false);
  }

  @Test
  void a_full_fetch_opens_a_session_and_tells_every_partition() {
    FetchContext context = begin(0, 0, at(0, 5), at(1, 5));

    assertThat(context.sessionId()).isPositive();
    assertThat(tells(context, 0, NOTHING_NEW)).isTrue();
    assertThat(sessions.size()).isEqualTo(1);
  }

  @Test
  void an_incremental_fetch_reads_all_partitions_and_tells_what_changed() {
    FetchContext full = begin(0, 0, at(0, 5), at(1, 5));
    tells(full, 0, NOTHING_NEW);
    tells(full, 1, NOTHING_NEW);

    FetchContext next = begin(full.sessionId(), 1, at(0, 7));

    assertThat(served()).containsExactly(at(0, 7), at(1, 5));
    assertThat(tells(next, 0, NOTHING_NEW)).isFalse();
    assertThat(tells(next, 1, new PartitionNews(false, false, false, 11, 0))).isTrue();
  }

  /** A log that is reopened from a snapshot no longer waits for its markers to be committed. */
  @Test
  void a_last_stable_offset_that_moves_alone_is_told() {
    FetchContext full = begin(0, 0, at(0, 10));
    full.tells(read.getFirst(), NOTHING_NEW, 8, false);

    FetchContext next = begin(full.sessionId(), 1);

    assertThat(next.tells(read.getFirst(), NOTHING_NEW, 10, false)).isTrue();
  }

  @Test
  void a_follower_that_repeats_a_partition_is_told_again() {
    FetchPartition followed = new FetchPartition(key(0), 3, 10, 3, 0, 1024);
    FetchContext full = begin(0, 0, followed, at(1, 10));
    tells(full, 0, NOTHING_NEW);
    tells(full, 1, NOTHING_NEW);

    FetchContext next = begin(full.sessionId(), 1, followed, at(1, 10));

    assertThat(tells(next, 0, NOTHING_NEW)).isTrue();
    assertThat(tells(next, 1, NOTHING_NEW)).isFalse();
    assertThat(tells(begin(full.sessionId(), 2), 0, NOTHING_NEW)).isFalse();
  }

  @Test
  void a_partition_whose_records_fail_goes_behind_the_others() {
    int id = begin(0, 0, at(0, 5), at(1, 5)).sessionId();
    FetchContext next = begin(id, 1);
    tells(next, 0, new PartitionNews(true, true, false, -1, -1));
    tells(next, 1, ERROR);

    begin(id, 2);

    assertThat(served()).containsExactly(at(1, 5), at(0, 5));
  }

  @Test
  void records_and_errors_are_always_told() {
    FetchContext full = begin(0, 0, at(0, 5), at(1, 5));
    tells(full, 0, RECORDS);
    tells(full, 1, ERROR);

    FetchContext next = begin(full.sessionId(), 1);

    assertThat(tells(next, 0, RECORDS)).isTrue();
    assertThat(tells(next, 1, ERROR)).isTrue();
  }

  @Test
  void the_end_of_an_error_is_told() {
    FetchContext full = begin(0, 0, at(0, 5));
    tells(full, 0, NOTHING_NEW);
    tells(begin(full.sessionId(), 1), 0, ERROR);

    assertThat(tells(begin(full.sessionId(), 2), 0, NOTHING_NEW)).isTrue();
  }

  @Test
  void a_partition_that_had_records_goes_behind_the_others() {
    FetchContext full = begin(0, 0, at(0, 5), at(1, 5));
    tells(full, 0, RECORDS);
    tells(full, 1, NOTHING_NEW);

    FetchContext next = begin(full.sessionId(), 1);
    assertThat(served()).as("after a full fetch").containsExactly(at(0, 5), at(1, 5));
    tells(next, 0, RECORDS);

    begin(full.sessionId(), 2);

    assertThat(served()).containsExactly(at(1, 5), at(0, 5));
  }

  @Test
  void forgotten_partitions_are_read_no_more_and_an_empty_session_ends() {
    FetchContext full = begin(0, 0, at(0, 5));
    FetchContext next =
        begin(
            sessions,
            new FetchSessionRequest(full.sessionId(), 1, false, List.of(), List.of(key(0))));

    assertThat(served()).isEmpty();
    assertThat(next.sessionId()).isZero();
    assertThat(sessions.size()).isZero();
  }

  @Test
  void an_unknown_session_a_wrong_epoch_and_mixed_naming_are_refused() {
    int id = begin(0, 0, at(0, 5)).sessionId();

    assertThat(begin(id + 1000, 1).error()).isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
    assertThat(begin(id, 2).error()).isEqualTo(ErrorCode.INVALID_FETCH_SESSION_EPOCH);
    FetchSessionRequest byId = new FetchSessionRequest(id, 1, true, List.of(), List.of());
    assertThat(begin(sessions, byId).error()).isEqualTo(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);
  }

  @Test
  void the_final_epoch_closes_the_session() {
    int id = begin(0, 0, at(0, 5)).sessionId();

    assertThat(begin(id, -1, at(0, 5)).sessionId()).isZero();
    assertThat(sessions.size()).isZero();
  }

  @Test
  void a_session_in_use_is_not_pushed_out_but_an_idle_one_is() {
    int oldest = begin(0, 0, at(0, 5)).sessionId();
    begin(0, 0, at(1, 5));
    assertThat(begin(0, 0, at(2, 5)).sessionId()).isZero();

    clock.ns += TimeUnit.MINUTES.toNanos(3);

    assertThat(begin(0, 0, at(2, 5)).sessionId()).isPositive();
    assertThat(begin(oldest, 1).error()).isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
  }

  @Test
  void sessions_hold_no_more_partitions_than_their_memory() {
    FetchSessions small = new FetchSessions(clock, new Counting(), 100, 3 * 256);
    FetchSessionRequest two =
        new FetchSessionRequest(0, 0, false, List.of(at(0, 0), at(1, 0)), List.of());
    int id = begin(small, two).sessionId();

    FetchContext sessionless = begin(small, two);
    assertThat(sessionless.sessionId()).isZero();
    assertThat(served()).hasSize(2);
    FetchSessionRequest more =
        new FetchSessionRequest(id, 1, false, List.of(at(2, 0), at(3, 0)), List.of());
    assertThat(begin(small, more).error()).isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
    assertThat(begin(small, two).sessionId()).isPositive();
  }

  @Test
  void a_follower_has_room_for_the_partitions_of_all_shards_beside_the_consumers() {
    FetchSessions small =
        new FetchSessions(clock, new Counting(), 100, 2 * 256, StateMemory.fixed(4 * 256));
    FetchSessionRequest two =
        new FetchSessionRequest(0, 0, false, List.of(at(0, 0), at(1, 0)), List.of());
    FetchSessionRequest three =
        new FetchSessionRequest(0, 0, false, List.of(at(0, 0), at(1, 0), at(2, 0)), List.of());

    assertThat(small.begin(three, null, false).sessionId()).isZero();
    assertThat(small.begin(three, null, true).sessionId()).isPositive();
    assertThat(small.begin(two, null, false).sessionId()).isPositive();
    assertThat(small.begin(two, null, true).sessionId()).isZero();
    assertThat(small.partitionCount()).isEqualTo(5);
  }

  @Test
  void the_followers_of_all_shards_share_one_memory_and_free_it_when_they_disconnect() {
    StateMemory.Account memory = StateMemory.fixed(3 * 256);
    FetchSessions first = new FetchSessions(clock, new Counting(), 100, 0, memory);
    FetchSessions second = new FetchSessions(clock, new Counting(), 100, 0, memory);
    FetchSessionRequest two =
        new FetchSessionRequest(0, 0, false, List.of(at(0, 0), at(1, 0)), List.of());

    assertThat(first.begin(two, "old", true).sessionId()).isPositive();
    assertThat(second.begin(two, "new", true).sessionId()).isZero();
    first.disconnect("another");
    assertThat(memory.usedBytes()).isEqualTo(2 * 256);

    first.disconnect("old");
    assertThat(memory.usedBytes()).isZero();
    assertThat(second.begin(two, "new", true).sessionId()).isPositive();
  }

  @Test
  void the_high_watermark_is_told_again_in_a_new_leader_epoch() {
    FetchContext full = begin(0, 0, at(0, 5));
    tells(full, 0, NOTHING_NEW);
    FetchContext next = begin(full.sessionId(), 1, new FetchPartition(key(0), 4, 5, -1, -1, 1024));
    assertThat(tells(next, 0, NOTHING_NEW)).isTrue();
  }
}
