package io.barnabas.client.handle;

/**
 * Calls a handler with a topic's messages until it is stopped.
 *
 * <p>Internal: applications have no use for it.
 */
public interface HandlerLoop {
  /** Returns after {@link #stop} or an interrupt. */
  void run(String topic);

  /** May be called from any thread. */
  void stop();

  /** Waits for the loop to end, up to the time allowed for in-flight messages. */
  void awaitEnd();

  /** Whether the calling thread is running a handler, and so must not call {@link #awaitEnd}. */
  boolean isHandlerThread();
}
