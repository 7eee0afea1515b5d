package io.barnabas.client.handle;

/**
 * Calls a handler with a topic's messages until it is stopped.
 *
 * <p>Internal: applications have no use for it.
 */
public interface HandlerLoop {
  /** Returns after {@link #stop} or an interrupt. */
  void run(String topic);

  /** Any thread. */
  void stop();

  /** Waits as long as the messages in hand may take. */
  void awaitEnd();

  /** Whether the caller is one of the handlers, which must not wait for the end. */
  boolean isHandlerThread();
}
