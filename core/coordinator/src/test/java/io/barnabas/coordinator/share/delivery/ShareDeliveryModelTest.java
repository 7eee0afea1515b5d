package io.barnabas.coordinator.share.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.DividedMemory;
import io.barnabas.environment.StateMemory;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;

/**
 * Members act randomly while leaders change, the coordinator and the dead-letter topic fail, and
 * retention deletes records. Each delivery is checked against a model of the responses that members
 * received.
 */
@Tag("slow")
class ShareDeliveryModelTest {
  private static final List<String> MEMBERS = List.of("a", "b", "c");

  @Property(tries = 300)
  void noRecordIsLostOrHeldTwiceOrDeliveredAfterItsEndOrOutOfOrder(long seed) {
    Run run = new Run(seed);
    for (int step = 0; step < 150; step++) {
      run.step();
    }
    run.drain();
  }

  /** What members know about one record. */
  private static final class Fate {
    final String key;
    String holder = "";
    long lockedUntilMs;
    long notBeforeMs;
    boolean mayBeAccepted;
    boolean isFinished;

    Fate(String key, long notBeforeMs) {
      this.key = key;
      this.notBeforeMs = notBeforeMs;
    }
  }

  private static final class Run {
    private final Draw draw;
    private final SharePartitionFixture scene;
    private final NavigableMap<Long, Fate> records = new TreeMap<>();
    private final Map<String, Long> lastDeliveredByKey = new HashMap<>();

    /** Offsets inside a batch that compaction has removed; clients acknowledge them as gaps. */
    private final Set<Long> holes = new HashSet<>();

    private final List<Throwable> violations = new ArrayList<>();

    Run(long seed) {
      draw = new Draw(seed);
      scene = new SharePartitionFixture(seed);
      scene.maxLocks = draw.oneOf(5, 20, 100);
      scene.scheduling =
          new ShareSettings.Scheduling(
              draw.oneOf(0L, 50L),
              400,
              draw.oneOf(0L, 0L, 100L),
              draw.anyBoolean(),
              draw.anyBoolean());
      scene.stateFailures = draw.oneOf(0.0, 0.3);
      scene.deadLetterFailures = draw.oneOf(0.0, 0.5);
      int lockBytes = draw.oneOf(4_000, 1 << 20);
      scene.memory =
          new LockMemory(StateMemory.fixed(lockBytes), new DividedMemory(lockBytes, 1).newPart());
    }

    void step() {
      String member = draw.oneOf(MEMBERS);
      scene.run(
          () -> {
            switch (draw.index(20)) {
              case 0, 1, 2 -> produce();
              case 3 -> disturb(member);
              case 4, 5, 6, 7, 8, 9, 10, 11 -> fetch(member);
              default ->
                  acknowledge(
                      member,
                      () ->
                          draw.oneOf(
                              AckRange.Type.ACCEPT,
                              AckRange.Type.ACCEPT,
                              AckRange.Type.RELEASE,
                              AckRange.Type.RELEASE,
                              AckRange.Type.REJECT,
                              AckRange.Type.RENEW));
            }
          });
      scene.pass(draw.chance(0.02) ? SharePartitionFixture.LOCK_MS : draw.index(15));
      assertThat(violations).isEmpty();
    }

    private void produce() {
      List<String> keys = draw.list(1, 12, () -> draw.oneOf("", "k", "l", "m", "n"));
      if (draw.chance(0.15)) {
        scene.log.appendAborted(keys);
        return;
      }
      scene.log.endOffset += draw.chance(0.15) ? draw.index(30) : 0;
      long first = scene.log.endOffset;
      boolean isCompacted = draw.chance(0.2);
      for (int i = 0; i < keys.size(); i++) {
        if (isCompacted && draw.anyBoolean()) {
          holes.add(first + i);
        } else {
          records.put(first + i, new Fate(keys.get(i), scene.nowMs() + scene.scheduling.delayMs()));
        }
      }
      scene.log.append(new RecordBatchBuilder(), keys, scene.world.wallMs(), records::containsKey);
    }

    private void disturb(String member) {
      switch (draw.index(5)) {
        case 0, 1 -> {
          scene.changeLeader();
          records.values().forEach(fate -> fate.holder = "");
        }
        case 2 ->
            scene.log.startOffset =
                Math.min(scene.log.endOffset, scene.log.startOffset + draw.index(15));
        case 3 -> scene.partition().verify();
        default -> {
          scene.partition().releaseAllOf(member);
          records.values().stream()
              .filter(it -> it.holder.equals(member))
              .forEach(it -> it.holder = "");
        }
      }
    }

    private void fetch(String member) {
      var demand =
          new Demand(
              member, 1 + draw.index(15), draw.anyBoolean(), draw.oneOf(1, 600, 1 << 20), true, 5);
      long askedMs = scene.nowMs();
      scene
          .partition()
          .acquire(demand)
          .thenAccept(acquired -> check(demand, acquired, askedMs))
          .exceptionally(this::note);
    }

    private Void note(Throwable failure) {
      if (!String.valueOf(failure.getMessage()).contains("deposed")) {
        violations.add(failure);
      }
      return null;
    }

    private void check(Demand demand, Acquired acquired, long askedMs) {
      List<Long> offsets = SharePartitionFixture.offsetsOf(acquired);
      assertThat(offsets).isSorted().doesNotHaveDuplicates();
      assertThat(!demand.isExact() || offsets.size() <= demand.maxRecords()).isTrue();
      assertThat(acquired.ranges())
          .allMatch(it -> it.deliveryCount() <= SharePartitionFixture.DELIVERY_LIMIT);
      Set<Long> sent = new HashSet<>();
      RecordBatches.whole(acquired.batches())
          .forEach(batch -> batch.records(1 << 20).forEach(it -> sent.add(it.offset())));
      for (long offset : offsets) {
        if (holes.contains(offset)) {
          var gap = List.of(new AckRange(offset, offset, AckRange.Type.GAP));
          scene.partition().acknowledge(demand.memberId(), gap);
        } else {
          assertThat(sent).contains(offset);
          onDelivered(offset, demand.memberId(), askedMs);
        }
      }
    }

    private void onDelivered(long offset, String member, long askedMs) {
      Fate fate = Objects.requireNonNull(records.get(offset), "an aborted record or a marker");
      assertThat(fate.isFinished).as("%d is finished", offset).isFalse();
      assertThat(fate.holder.isEmpty() || fate.lockedUntilMs <= scene.nowMs())
          .as("%d is free", offset)
          .isTrue();
      assertThat(scene.nowMs()).as("time of %d", offset).isGreaterThanOrEqualTo(fate.notBeforeMs);
      if (scene.scheduling.isOrderedByKey() && !fate.key.isEmpty()) {
        assertThat(offset).isGreaterThanOrEqualTo(lastDeliveredByKey.getOrDefault(fate.key, 0L));
        lastDeliveredByKey.put(fate.key, offset);
        List<Long> dead = scene.deadOffsets();
        assertThat(records.subMap(Math.min(offset, scene.log.startOffset), offset))
            .allSatisfy(
                (at, earlier) ->
                    assertThat(
                            !earlier.key.equals(fate.key)
                                || earlier.mayBeAccepted
                                || dead.contains(at))
                        .as("%d before %d", at, offset)
                        .isTrue());
      }
      fate.holder = member;
      fate.lockedUntilMs = askedMs + SharePartitionFixture.LOCK_MS - 1;
    }

    private void acknowledge(String member, Supplier<AckRange.Type> types) {
      List<AckRange> ranges = new ArrayList<>();
      long nowMs = scene.nowMs();
      records.forEach(
          (offset, fate) -> {
            if (fate.holder.equals(member) && fate.lockedUntilMs > nowMs && draw.chance(0.7)) {
              AckRange.Type type = types.get();
              ranges.add(new AckRange(offset, offset, type));
              fate.mayBeAccepted |= type == AckRange.Type.ACCEPT;
              fate.holder = type == AckRange.Type.RENEW ? member : "";
              fate.lockedUntilMs = nowMs + SharePartitionFixture.LOCK_MS - 1;
            }
          });
      if (!ranges.isEmpty()) {
        scene
            .partition()
            .acknowledge(member, ranges)
            .thenRun(() -> ranges.forEach(it -> onConfirmed(it, nowMs)))
            .exceptionally(this::note);
      }
    }

    private void onConfirmed(AckRange range, long sentMs) {
      Fate fate = Objects.requireNonNull(records.get(range.firstOffset()));
      switch (range.type()) {
        case ACCEPT, REJECT -> fate.isFinished = true;
        case RELEASE -> fate.notBeforeMs = sentMs + scene.scheduling.backoffMs();
        case GAP, RENEW -> {}
      }
    }

    /** Turns off faults and checks that every record is eventually finished. */
    void drain() {
      scene.stateFailures = 0;
      scene.deadLetterFailures = 0;
      for (int round = 0;
          round < 2_000 && scene.stored().startOffset() < scene.log.endOffset;
          round++) {
        scene.run(() -> fetch("a"));
        scene.pass(20);
        scene.run(() -> acknowledge("a", () -> AckRange.Type.ACCEPT));
        scene.pass(20);
      }
      assertThat(violations).isEmpty();
      assertThat(scene.stored().startOffset()).isEqualTo(scene.log.endOffset);
      Set<Long> dead = new HashSet<>(scene.deadOffsets());
      records
          .tailMap(scene.log.startOffset)
          .forEach(
              (offset, fate) ->
                  assertThat(fate.mayBeAccepted || dead.contains(offset))
                      .as("%d has ended", offset)
                      .isTrue());
      scene.run(scene::changeLeader);
      assertThat(scene.memory.usedBytes()).isZero();
    }
  }
}
