package io.barnabas.broker.handler.transaction;

import static io.barnabas.config.acl.ResourceType.TOPIC;
import static io.barnabas.config.acl.ResourceType.TRANSACTIONAL_ID;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.message.DescribeTransactionsRequest;
import io.barnabas.protocol.message.DescribeTransactionsResponse;
import io.barnabas.protocol.message.DescribeTransactionsResponse.TopicData;
import io.barnabas.protocol.message.DescribeTransactionsResponse.TransactionState;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Has the coordinators of transactional ids describe their newest transactions. */
public final class DescribeTransactionsHandler implements ApiHandler<DescribeTransactionsRequest> {
  private final HostedCoordinators<TransactionCoordinator> coordinators;

  public DescribeTransactionsHandler(HostedCoordinators<TransactionCoordinator> coordinators) {
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<DescribeTransactionsRequest> call) {
    call.answer(
        Stages.gather(call.request().transactionalIds(), id -> describe(call, id))
            .thenApply(states -> new DescribeTransactionsResponse().transactionStates(states)));
  }

  private CompletionStage<TransactionState> describe(
      Call<DescribeTransactionsRequest> call, String id) {
    return coordinators
        .askFor(call, TRANSACTIONAL_ID, id, coordinator -> coordinator.reports().describe(id))
        .thenCompose(
            call.rights().deciding(state -> state.topics(seen(call.rights(), state.topics()))))
        .exceptionally(
            Failure.coded(code -> new TransactionState().transactionalId(id).errorCode(code)));
  }

  private static List<TopicData> seen(Rights rights, List<TopicData> topics) {
    return topics.stream().filter(topic -> rights.cover(TOPIC, topic.topic())).toList();
  }
}
