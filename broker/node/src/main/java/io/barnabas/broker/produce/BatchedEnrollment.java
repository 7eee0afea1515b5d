package io.barnabas.broker.produce;

import io.barnabas.broker.transaction.Enrollment;
import io.barnabas.broker.transaction.TransactionalProducer;
import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Combines into one coordinator request the partitions that a producer adds to its transaction in
 * one turn of the event loop, such as those of one Produce request. Confined to one shard.
 */
final class BatchedEnrollment {
  private record Question(TransactionalProducer producer, Enrollment.Terms terms) {}

  private record Gathered(
      Set<TopicPartition> partitions,
      CompletableFuture<Function<TopicPartition, CompletionStage<Void>>> answers) {}

  private final Shard shard;
  private final Enrollment enrollment;
  private final Map<Question, Gathered> gathered = new HashMap<>();

  BatchedEnrollment(Shard shard, Enrollment enrollment) {
    this.shard = shard;
    this.enrollment = enrollment;
  }

  /** A batched form of {@link Enrollment#enroll}. */
  CompletionStage<Void> enroll(
      TransactionalProducer producer, TopicPartition partition, Enrollment.Terms terms) {
    Gathered next = gathered.computeIfAbsent(new Question(producer, terms), this::begin);
    next.partitions().add(partition);
    return next.answers().thenCompose(answers -> answers.apply(partition));
  }

  private Gathered begin(Question question) {
    Gathered begun = new Gathered(new LinkedHashSet<>(), new CompletableFuture<>());
    shard.execute(() -> ask(question, begun));
    return begun;
  }

  private void ask(Question question, Gathered all) {
    gathered.remove(question);
    var answers =
        enrollment.enrollAll(shard, question.producer(), all.partitions(), question.terms());
    all.answers().complete(answers);
  }
}
