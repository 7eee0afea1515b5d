package io.barnabas.plugin;

import io.barnabas.config.ConfigTable;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The combination of all telemetry subscriptions that match a client (KIP-714). */
record TelemetrySubscription(List<String> metrics, int intervalMs) {
  private static final int DEFAULT_INTERVAL_MS = 300_000;
  private static final String ALL = "*";

  static TelemetrySubscription of(ClusterImage image, Asker asker, String instanceId) {
    Map<String, String> client =
        Map.of(
            "client_instance_id",
            instanceId,
            "client_id",
            asker.clientId(),
            "client_software_name",
            asker.software(),
            "client_software_version",
            asker.softwareVersion(),
            "client_source_address",
            asker.requester().host(),
            "client_source_port",
            Integer.toString(asker.port()));
    Set<String> metrics = new TreeSet<>();
    int intervalMs = DEFAULT_INTERVAL_MS;
    for (var resource : image.configs().entrySet()) {
      Map<String, String> values = resource.getValue();
      if (resource.getKey().type() == ConfigResource.Type.CLIENT_METRICS
          && listOf(values, "match").stream().allMatch(it -> matches(it, client))) {
        metrics.addAll(listOf(values, "metrics"));
        String own = values.get("interval.ms");
        intervalMs = own == null ? intervalMs : Math.min(intervalMs, Integer.parseInt(own.strip()));
      }
    }
    return new TelemetrySubscription(
        metrics.contains(ALL) ? List.of(ALL) : List.copyOf(metrics), intervalMs);
  }

  private static List<String> listOf(Map<String, String> values, String name) {
    return ConfigTable.CLIENT_METRICS.require(name).elementsOf(values.get(name));
  }

  private static boolean matches(String match, Map<String, String> client) {
    String[] parts = match.split("=", 2);
    return client.getOrDefault(parts[0].strip(), "").matches(parts[1].strip());
  }

  /** The id must be the same on every broker, because a client may push to any broker. */
  int id() {
    return 31 * metrics.hashCode() + intervalMs;
  }
}
