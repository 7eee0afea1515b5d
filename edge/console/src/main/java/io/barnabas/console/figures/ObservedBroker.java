package io.barnabas.console.figures;

/** The broker that a console runs in. Any thread but a shard's may call. */
public interface ObservedBroker extends ObservedCluster, ConsoleHost {
  /** Asks all shards for what they counted, and waits for that. */
  BrokerFigures figures();
}
