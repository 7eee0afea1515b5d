package io.barnabas.coordinator.transaction;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Clock;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeTransactionsResponse;
import io.barnabas.protocol.message.DescribeTransactionsResponse.TopicData;
import io.barnabas.protocol.message.ListTransactionsRequest;
import io.barnabas.protocol.message.ListTransactionsResponse;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Tells administrators of transactions (KIP-664). To be used on the coordinator's shard. */
public final class TransactionReports {
  /** Kafka's names of all states, also of those that it never tells of. */
  private static final Set<String> STATES =
      Set.of(
          "Empty",
          "Ongoing",
          "PrepareCommit",
          "PrepareAbort",
          "CompleteCommit",
          "CompleteAbort",
          "Dead",
          "PrepareEpochFence");

  private final Clock clock;
  private final Registrations registrations;
  private final Completions completions;

  TransactionReports(Clock clock, Registrations registrations, Completions completions) {
    this.clock = clock;
    this.registrations = registrations;
    this.completions = completions;
  }

  /**
   * Describes the newest transaction of an id.
   *
   * @throws RefusedException INVALID_REQUEST, TRANSACTIONAL_ID_NOT_FOUND
   */
  public Decision<DescribeTransactionsResponse.TransactionState> describe(String transactionalId) {
    if (transactionalId.isEmpty()) {
      throw RefusedException.invalidRequest("The transactional id is empty");
    }
    Registration found = registrations.find(transactionalId);
    if (found == null) {
      throw new RefusedException(
          ErrorCode.TRANSACTIONAL_ID_NOT_FOUND, transactionalId + " is not known");
    }
    return Decision.answer(
        new DescribeTransactionsResponse.TransactionState()
            .transactionalId(transactionalId)
            .transactionState(found.state().kafkaName())
            .transactionTimeoutMs(found.timeoutMs())
            .transactionStartTimeMs(found.state().transactionStartMs())
            .producerId(found.producer().id())
            .producerEpoch(found.producer().epoch())
            .topics(openTopics(found)));
  }

  private List<TopicData> openTopics(Registration registration) {
    return Participant.byTopic(
        completions.unmarked(registration),
        (name, all) -> new TopicData().topic(name).partitions(all));
  }

  /**
   * Lists the ids that pass the filters; one that is empty lets all pass.
   *
   * @throws RefusedException INVALID_REGULAR_EXPRESSION
   */
  public Decision<List<ListTransactionsResponse.TransactionState>> list(
      ListTransactionsRequest request) {
    Predicate<Registration> filter =
        ofStates(request.stateFilters())
            .and(ofProducers(request.producerIdFilters()))
            .and(longerThan(request.durationFilter()))
            .and(named(request.transactionalIdPattern()));
    return Decision.answer(
        registrations.all().stream()
            .filter(filter)
            .map(
                found ->
                    new ListTransactionsResponse.TransactionState()
                        .transactionalId(found.transactionalId())
                        .producerId(found.producer().id())
                        .transactionState(found.state().kafkaName()))
            .toList());
  }

  /** The names among these that no state has. */
  public static List<String> unknownStates(List<String> names) {
    return names.stream().filter(name -> !STATES.contains(name)).toList();
  }

  private static Predicate<Registration> ofStates(List<String> names) {
    return one -> names.isEmpty() || names.contains(one.state().kafkaName());
  }

  private static Predicate<Registration> ofProducers(List<Long> ids) {
    return one -> ids.isEmpty() || ids.contains(one.producer().id());
  }

  private Predicate<Registration> longerThan(long durationMs) {
    long nowMs = clock.wallMs();
    return one -> durationMs < 0 || nowMs - one.state().transactionStartMs() > durationMs;
  }

  private static Predicate<Registration> named(@Nullable String expression) {
    if (expression == null || expression.isEmpty()) {
      return _ -> true;
    }
    try {
      Pattern pattern = Pattern.compile(expression);
      return one -> pattern.matches(one.transactionalId());
    } catch (PatternSyntaxException e) {
      throw new RefusedException(
          ErrorCode.INVALID_REGULAR_EXPRESSION, expression + ": " + e.getMessage());
    }
  }
}
