package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import java.util.function.Function;

/** All coordinators of one broker, which answer a listing together. */
record BrokerCoordinators(Cluster cluster, int broker) {
  /**
   * Waits while some of them are loading, but not for a broker that is away to begin with.
   *
   * @throws ServerErrorException if the broker refuses
   */
  <R extends Message> R ask(Message request, Class<R> type, Function<R, Short> error) {
    Function<R, R> checked =
        response -> {
          ServerErrorException.check(error.apply(response), null);
          return response;
        };
    R first = cluster.ask(broker, request, type);
    return error.apply(first) == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code()
        ? cluster.repeat(() -> cluster.brokers().ask(broker, request, type).thenApply(checked))
        : checked.apply(first);
  }
}
