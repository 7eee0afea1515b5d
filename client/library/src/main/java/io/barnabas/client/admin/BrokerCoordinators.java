package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import java.util.function.Function;

/** Sends list requests, such as ListGroups, that cover all coordinators of one broker. */
record BrokerCoordinators(Cluster cluster, int broker) {
  /**
   * Sends the request, and retries while a coordinator is loading. Does not retry if the broker is
   * unreachable on the first attempt.
   *
   * @throws ServerErrorException if the response has an error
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
