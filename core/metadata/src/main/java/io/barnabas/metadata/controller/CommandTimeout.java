package io.barnabas.metadata.controller;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.ElectLeadersRequest;
import java.util.concurrent.TimeUnit;

/** Drops a command whose client timeout expired in the controller's queue, as Kafka does. */
final class CommandTimeout {
  private CommandTimeout() {}

  /**
   * A timeout of 0 or less never expires: it means that the client does not wait for the result.
   *
   * @throws RefusedException REQUEST_TIMED_OUT
   */
  static void check(Command<?> command, long waitedNs) {
    int timeoutMs =
        switch (command.request()) {
          case AlterPartitionReassignmentsRequest it -> it.timeoutMs();
          case CreatePartitionsRequest it -> it.timeoutMs();
          case CreateTopicsRequest it -> it.timeoutMs();
          case DeleteTopicsRequest it -> it.timeoutMs();
          case ElectLeadersRequest it -> it.timeoutMs();
          default -> 0;
        };
    if (timeoutMs > 0 && TimeUnit.NANOSECONDS.toMillis(waitedNs) > timeoutMs) {
      throw new RefusedException(
          ErrorCode.REQUEST_TIMED_OUT,
          "The controller was busy for over " + timeoutMs + " ms, and has changed nothing");
    }
  }
}
