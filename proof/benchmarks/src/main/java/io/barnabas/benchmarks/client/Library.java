package io.barnabas.benchmarks.client;

/** Uses a client library as its documentation says, with its default settings. */
interface Library extends AutoCloseable {
  /** Sends a value so many times without waiting, and then waits for all. */
  void produce(byte[] value, int records);

  /** Returns when a record is acknowledged. Any thread. */
  void sendAndWait(byte[] value) throws Exception;

  /** Reads so many records from the topic's start, and says how many bytes their values have. */
  long consume(int records);

  @Override
  void close();
}
