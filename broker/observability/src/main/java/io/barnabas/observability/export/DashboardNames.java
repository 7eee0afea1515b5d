package io.barnabas.observability.export;

import java.util.List;
import java.util.Set;

/**
 * Aliases of Prometheus metric names. Most of our names follow Strimzi's jmx_exporter rules, which
 * differ from Confluent's. A metric that a stock dashboard reads under another name is served under
 * both names.
 */
final class DashboardNames {
  private static final String TOPICS = "kafka_server_brokertopicmetrics_";

  /** Meters for which Confluent's names keep the MBean's PerSec suffix. */
  private static final Set<String> METERS =
      Set.of(
          TOPICS + "bytesin_total",
          TOPICS + "bytesout_total",
          TOPICS + "messagesin_total",
          TOPICS + "totalfetchrequests_total",
          TOPICS + "totalproducerequests_total",
          TOPICS + "fetchmessageconversions_total",
          TOPICS + "producemessageconversions_total",
          "kafka_controller_controllerstats_uncleanleaderelections_total",
          "kafka_network_requestmetrics_errors_total",
          "kafka_network_requestmetrics_requests_total",
          "kafka_server_fetchsessioncache_incrementalfetchsessionevictions_total",
          "kafka_server_replicamanager_isrexpands_total",
          "kafka_server_replicamanager_isrshrinks_total");

  private static final String HANDLERS =
      "kafka_server_kafkarequesthandlerpool_requesthandleravgidle";
  private static final String NETWORK = "kafka_network_socketserver_networkprocessoravgidle";

  private DashboardNames() {}

  static List<String> othersOf(String name) {
    if (METERS.contains(name)) {
      return List.of(name.replaceFirst("_total$", "persec"));
    }
    if (name.startsWith("kafka_server_raftmetrics_")) {
      return List.of(name.replace("raftmetrics", "raft_metrics"));
    }
    if (name.startsWith("kafka_server_socket_server_metrics_")) {
      return List.of(name.replace("socket_server_metrics", "socketservermetrics"));
    }
    return switch (name) {
      case HANDLERS + "percent" -> List.of(HANDLERS + "_percent", name + "_oneminuterate");
      case NETWORK + "percent" -> List.of(NETWORK + "_percent");
      case "jvm_memory_max_bytes" -> List.of("jvm_memory_bytes_max");
      case "jvm_memory_used_bytes" -> List.of("jvm_memory_bytes_used");
      default -> List.of();
    };
  }
}
