package io.barnabas.cli.transactions;

import io.barnabas.client.TopicPartition;
import picocli.CommandLine.Option;

/** The options that name one partition. */
final class OnePartition {
  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      required = true,
      description = "The topic. Required.")
  private String topic = "";

  @Option(
      names = "--partition",
      paramLabel = "N",
      required = true,
      description = "The partition. Required.")
  private int partition;

  TopicPartition value() {
    return new TopicPartition(topic, partition);
  }
}
