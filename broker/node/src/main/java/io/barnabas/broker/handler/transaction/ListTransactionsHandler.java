package io.barnabas.broker.handler.transaction;

import static io.barnabas.config.acl.ResourceType.TRANSACTIONAL_ID;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.coordinator.transaction.TransactionReports;
import io.barnabas.protocol.message.ListTransactionsRequest;
import io.barnabas.protocol.message.ListTransactionsResponse;
import io.barnabas.protocol.message.ListTransactionsResponse.TransactionState;
import java.util.List;

/** Lists the transactional ids of all coordinators on this broker. */
public final class ListTransactionsHandler implements ApiHandler<ListTransactionsRequest> {
  private final HostedCoordinators<TransactionCoordinator> coordinators;

  public ListTransactionsHandler(HostedCoordinators<TransactionCoordinator> coordinators) {
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<ListTransactionsRequest> call) {
    ListTransactionsRequest request = call.request();
    call.answer(
        coordinators
            .askAll(call.shard(), coordinator -> coordinator.reports().list(request))
            .thenCompose(
                call.rights()
                    .deciding(
                        found ->
                            new ListTransactionsResponse()
                                .unknownStateFilters(
                                    TransactionReports.unknownStates(request.stateFilters()))
                                .transactionStates(
                                    found.stream()
                                        .flatMap(List::stream)
                                        .filter(state -> isSeen(call.rights(), state))
                                        .toList())))
            .exceptionally(Failure.coded(code -> new ListTransactionsResponse().errorCode(code))));
  }

  private static boolean isSeen(Rights rights, TransactionState state) {
    return rights.cover(TRANSACTIONAL_ID, state.transactionalId());
  }
}
