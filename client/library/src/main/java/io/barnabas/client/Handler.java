package io.barnabas.client;

/**
 * Deals with one message, on a virtual thread of its own, so that it may wait for whatever it
 * needs.
 *
 * <pre>{@code
 * Handler<Order> billing = order -> charge(order);
 * }</pre>
 */
@FunctionalInterface
public interface Handler<T> {
  /** Returns when the message is done; an exception has it tried again. */
  void handle(T message) throws Exception;
}
