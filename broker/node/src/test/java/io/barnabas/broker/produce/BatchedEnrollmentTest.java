package io.barnabas.broker.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.transaction.Enrollment;
import io.barnabas.broker.transaction.TransactionalProducer;
import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchedEnrollmentTest implements Enrollment {
  private static final TransactionalProducer PRODUCER =
      new TransactionalProducer("a", 1, (short) 0);
  private static final TopicPartition REFUSED = new TopicPartition("t", 1);

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final Shard shard = world.start(world.newVolume(Path.of("/d")), 1).shards().getFirst();
  private final List<Integer> askedCounts = new ArrayList<>();

  @Override
  public CompletionStage<Void> enroll(
      Shard asker, TransactionalProducer producer, TopicPartition partition, Terms terms) {
    return partition.equals(REFUSED)
        ? CompletableFuture.failedStage(new RefusedException(ErrorCode.INVALID_TXN_STATE, "no"))
        : CompletableFuture.completedStage(null);
  }

  @Override
  public Function<TopicPartition, CompletionStage<Void>> enrollAll(
      Shard asker, TransactionalProducer producer, Set<TopicPartition> partitions, Terms terms) {
    askedCounts.add(partitions.size());
    return Enrollment.super.enrollAll(asker, producer, partitions, terms);
  }

  @Test
  void eachProducerAsksOnceAndEachPartitionGetsItsOwnAnswer() {
    BatchedEnrollment gathered = new BatchedEnrollment(shard, this);
    List<CompletableFuture<Void>> results =
        IntStream.range(0, 3)
            .mapToObj(it -> gathered.enroll(PRODUCER, new TopicPartition("t", it), Terms.ADD))
            .map(CompletionStage::toCompletableFuture)
            .toList();
    gathered.enroll(new TransactionalProducer("b", 2, (short) 0), REFUSED, Terms.ADD);
    world.runFor(1_000_000_000);

    assertThat(askedCounts).containsExactly(3, 1);
    assertThat(results)
        .map(CompletableFuture::state)
        .containsExactly(Future.State.SUCCESS, Future.State.FAILED, Future.State.SUCCESS);
  }
}
