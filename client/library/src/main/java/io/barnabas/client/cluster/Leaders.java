package io.barnabas.client.cluster;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.MetadataReading;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Asks the leaders of partitions, and asks again where a leader has moved. One shard.
 *
 * <p>Internal: applications have no use for it.
 */
public final class Leaders {
  private final Brokers brokers;
  private final Retries retries;
  private final Function<List<String>, CompletionStage<ToIntFunction<TopicPartition>>> directory;

  /** Takes the first broker's word for it that a topic is not there. */
  public Leaders(Brokers brokers, Retries retries) {
    this.brokers = brokers;
    this.retries = retries;
    this.directory =
        names -> brokers.describe(MetadataReading.of(names, false)).thenApply(Leaders::leadersIn);
  }

  /**
   * For topics that are in use: a broker that does not know one of them is behind, and is waited
   * for.
   */
  public Leaders(Brokers brokers, Retries retries, Topics topics) {
    this.brokers = brokers;
    this.retries = retries;
    this.directory =
        ignored ->
            topics
                .refresh()
                .thenApply(ignored2 -> one -> topics.found(one.topic()).leaderOf(one.partition()));
  }

  /** Goes by metadata that the caller has just read, and asks for it anew only to retry. */
  public Leaders(Brokers brokers, Retries retries, ClusterView known) {
    Leaders asking = new Leaders(brokers, retries);
    AtomicBoolean isFirst = new AtomicBoolean(true);
    this.brokers = brokers;
    this.retries = retries;
    this.directory =
        names ->
            isFirst.getAndSet(false)
                ? CompletableFuture.completedStage(leadersIn(known))
                : asking.directory.apply(names);
  }

  private static ToIntFunction<TopicPartition> leadersIn(ClusterView view) {
    return one -> view.existing(one.topic()).leaderOf(one.partition());
  }

  /**
   * What a broker is asked about partitions. It may be asked again.
   *
   * @param request is made of the partitions, by topic
   * @param outcomes reads the answer
   */
  public record Question<R extends Message, V>(
      Function<Map<String, List<TopicPartition>>, Message> request,
      Class<R> answerType,
      Function<R, Map<TopicPartition, Outcome<V>>> outcomes) {}

  /**
   * What became of each partition. A failure that may pass is told when patience is over. The stage
   * fails only if no broker tells who leads.
   */
  public <V> CompletionStage<SortedMap<TopicPartition, Outcome<V>>> ask(
      Collection<TopicPartition> partitions, Question<?, V> question) {
    return ask(partitions, question, brokers.config().patienceMs());
  }

  /** As above, but retries only for the given time. */
  public <V> CompletionStage<SortedMap<TopicPartition, Outcome<V>>> ask(
      Collection<TopicPartition> partitions, Question<?, V> question, int patienceMs) {
    Survey<V> survey = new Survey<>(partitions, question);
    return partitions.isEmpty()
        ? CompletableFuture.completedStage(survey.outcomes)
        : retries
            .repeat(patienceMs, survey::attempt)
            .handle((ignored, failure) -> survey.result(failure));
  }

  private <R extends Message, V> CompletionStage<Map<TopicPartition, Outcome<V>>> ask(
      int brokerId, Collection<TopicPartition> partitions, Question<R, V> question) {
    Message request =
        question
            .request()
            .apply(
                partitions.stream()
                    .collect(
                        Collectors.groupingBy(
                            TopicPartition::topic, TreeMap::new, Collectors.toList())));
    return brokers.ask(brokerId, request, question.answerType()).thenApply(question.outcomes());
  }

  /** Takes one question to all leaders. */
  private final class Survey<V> {
    private final Question<?, V> question;
    private final SortedSet<TopicPartition> open;
    private final SortedMap<TopicPartition, Outcome<V>> outcomes = new TreeMap<>();

    Survey(Collection<TopicPartition> partitions, Question<?, V> question) {
      this.question = question;
      this.open = new TreeSet<>(partitions);
    }

    /** Fails as long as a partition may be answered another time. */
    CompletionStage<Void> attempt() {
      List<String> topics = open.stream().map(TopicPartition::topic).distinct().toList();
      return directory
          .apply(topics)
          .thenCompose(
              leaders ->
                  Stages.all(
                      byLeader(leaders).entrySet(), led -> askLeader(led.getKey(), led.getValue())))
          .thenRun(
              () ->
                  open.stream()
                      .findFirst()
                      .map(one -> outcomes.get(one))
                      .ifPresent(Outcome::orThrow));
    }

    private Map<Integer, List<TopicPartition>> byLeader(ToIntFunction<TopicPartition> leaders) {
      Map<Integer, List<TopicPartition>> led = new TreeMap<>();
      for (TopicPartition partition : List.copyOf(open)) {
        try {
          led.computeIfAbsent(leaders.applyAsInt(partition), ignored -> new ArrayList<>())
              .add(partition);
        } catch (ClientException e) {
          note(partition, new Outcome.Failed<>(e));
        }
      }
      return led;
    }

    /** A leader that fails as a whole fails for each partition. */
    private CompletionStage<Void> askLeader(int leader, List<TopicPartition> led) {
      return ask(leader, led, question)
          .handle(
              (answers, failure) -> {
                led.forEach(
                    one ->
                        note(
                            one,
                            failure == null
                                ? answerAbout(one, answers)
                                : new Outcome.Failed<>(ClientException.of(failure))));
                return null;
              });
    }

    private Outcome<V> answerAbout(
        TopicPartition partition, Map<TopicPartition, Outcome<V>> answers) {
      Outcome<V> answer = answers.get(partition);
      return answer == null
          ? new Outcome.Failed<>(
              new ClientException("the broker's answer leaves " + partition + " out"))
          : answer;
    }

    private void note(TopicPartition partition, Outcome<V> outcome) {
      outcomes.put(partition, outcome);
      if (!outcome.isRetriable()) {
        open.remove(partition);
      }
    }

    SortedMap<TopicPartition, Outcome<V>> result(@Nullable Throwable failure) {
      if (failure != null && !outcomes.keySet().containsAll(open)) {
        throw ClientException.of(failure);
      }
      return outcomes;
    }
  }
}
