package io.barnabas.client.consume;

import io.barnabas.client.ClientException;

/**
 * Another thread has called {@link Consumer#wakeUp}.
 *
 * <pre>{@code
 * try {
 *   consumer.poll(Duration.ofHours(1)).forEach(record -> charge(record.value()));
 * } catch (WakeupException e) {
 *   consumer.close();
 * }
 * }</pre>
 */
public final class WakeupException extends ClientException {
  WakeupException() {
    super("another thread has called wakeUp");
  }
}
