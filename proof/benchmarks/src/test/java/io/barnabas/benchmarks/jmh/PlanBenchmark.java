package io.barnabas.benchmarks.jmh;

import io.barnabas.metadata.placement.Balance;
import io.barnabas.metadata.placement.Layout;
import io.barnabas.metadata.placement.PartitionLoad;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Times a full balancing plan for 100,000 partitions with three replicas, when a cluster grows from
 * 90 to 100 brokers.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Fork(3)
public class PlanBenchmark {
  @Param({"1", "100", "100000"})
  public int partitionsPerTopic;

  @Param({"1", "3", "7"})
  public int racks;

  private Layout layout;

  @Setup
  public void place() {
    Random random = new Random(1);
    List<Place> brokers =
        IntStream.range(0, 100).mapToObj(id -> new Place(id, "rack-" + id % racks)).toList();
    List<PartitionLoad> partitions = new ArrayList<>();
    for (int topic = 0; partitions.size() < 100_000; topic++) {
      long usualBytes = 1L << random.nextInt(20, 32);
      int index = 0;
      for (var replicas :
          ReplicaSpread.over(brokers.subList(0, 90), partitionsPerTopic, 3, topic)) {
        partitions.add(
            new PartitionLoad("t" + topic, index++, replicas, random.nextLong(usualBytes), 0));
      }
    }
    layout = new Layout(brokers, Set.of(), Set.of(), partitions, Map.of());
  }

  @Benchmark
  public Balance.Plan plan() {
    return Balance.plan(layout);
  }
}
