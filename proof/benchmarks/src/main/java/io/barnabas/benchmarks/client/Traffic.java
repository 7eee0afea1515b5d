package io.barnabas.benchmarks.client;

import java.util.Map;

/**
 * Describes a load of {@link SteadyClients}.
 *
 * @param perSecond records of all producers together
 */
public record Traffic(
    int perSecond,
    int partitions,
    int producers,
    int groups,
    Map<String, String> producerSettings) {
  public static Traffic busy(String compression) {
    return new Traffic(10_000, 48, 2, 2, Map.of("compression.type", compression));
  }

  /** One producer that sends each record at once. */
  public static Traffic sparse(int perSecond, int partitions, int groups) {
    return new Traffic(perSecond, partitions, 1, groups, Map.of("linger.ms", "0"));
  }
}
