package io.barnabas.cli.quorum;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ListenerKind;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.ApiVersionsResponse.ApiVersion;
import io.barnabas.protocol.message.DescribeClusterResponse.DescribeClusterBroker;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Describes nodes and their APIs in the layout of Kafka's tool. */
final class EndpointViews {
  private static final int NO_RACK_COLUMNS = 10;

  private EndpointViews() {}

  static String table(List<DescribeClusterBroker> nodes, boolean areControllers) {
    int hostColumns = nodes.stream().mapToInt(it -> it.host().length()).max().orElse(1);
    int rackColumns =
        nodes.stream()
            .flatMap(it -> Stream.ofNullable(it.rack()))
            .mapToInt(String::length)
            .max()
            .orElse(NO_RACK_COLUMNS);
    String row =
        "%%-10s %%-%ds %%-10s %%-%ds %s%%6$-15s%%n"
            .formatted(hostColumns, Math.max(1, rackColumns), areControllers ? "" : "%-10s ");
    StringBuilder table =
        new StringBuilder(row.formatted("ID", "HOST", "PORT", "RACK", "STATE", "ENDPOINT_TYPE"));
    for (DescribeClusterBroker it : nodes) {
      String state = it.isFenced() ? "fenced" : "unfenced";
      String type = areControllers ? "controller" : "broker";
      table.append(row.formatted(it.brokerId(), it.host(), it.port(), it.rack(), state, type));
    }
    return table.toString();
  }

  static String name(DescribeClusterBroker it) {
    return "%s:%d (id: %d rack: %s isFenced: %b)"
        .formatted(it.host(), it.port(), it.brokerId(), it.rack(), it.isFenced());
  }

  static String apis(ApiVersionsResponse answer) {
    Map<Short, String> lines = new TreeMap<>();
    for (ApiKey api : ApiKey.values()) {
      if (api.listeners().contains(ListenerKind.BROKER)) {
        lines.put(api.id(), "%s(%d): UNSUPPORTED".formatted(api.apiName(), api.id()));
      }
    }
    answer.apiKeys().forEach(served -> lines.put(served.apiKey(), versions(served)));
    return "(\n\t" + String.join(",\n\t", lines.values()) + "\n)";
  }

  private static String versions(ApiVersion served) {
    ApiKey api = ApiKey.forId(served.apiKey());
    String range =
        (served.minVersion() == served.maxVersion() ? "" : served.minVersion() + " to ")
            + served.maxVersion();
    return api == null
        ? "UNKNOWN(%d): %s".formatted(served.apiKey(), range)
        : "%s(%d): %s [%s]".formatted(api.apiName(), api.id(), range, usable(api, served));
  }

  private static String usable(ApiKey api, ApiVersion served) {
    if (api.highestVersion() < served.minVersion()) {
      return "unusable: node too new";
    }
    return served.maxVersion() < api.lowestVersion()
        ? "unusable: node too old"
        : "usable: " + Math.min(api.highestVersion(), served.maxVersion());
  }
}
