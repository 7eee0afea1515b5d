package io.barnabas.broker.metrics;

import io.barnabas.observability.metrics.MetricType;

/** The domains and types of Kafka's MBeans, and of ours. */
public final class MetricTypes {
  static final MetricType SERVER = new MetricType("kafka.server", "KafkaServer");
  static final MetricType APP_INFO = new MetricType("kafka.server", "app-info");
  static final MetricType TOPICS = new MetricType("kafka.server", "BrokerTopicMetrics");
  public static final MetricType REPLICAS = new MetricType("kafka.server", "ReplicaManager");
  static final MetricType FETCHERS = new MetricType("kafka.server", "ReplicaFetcherManager");
  public static final MetricType RAFT = new MetricType("kafka.server", "raft-metrics");
  public static final MetricType COORDINATOR =
      new MetricType("kafka.server", "group-coordinator-metrics");
  static final MetricType GROUPS =
      new MetricType("kafka.coordinator.group", "GroupMetadataManager");
  public static final MetricType LOGS = new MetricType("kafka.log", "LogManager");
  public static final MetricType CLEANER = new MetricType("kafka.log", "LogCleanerManager");
  static final MetricType FETCH_SESSIONS = new MetricType("kafka.server", "FetchSessionCache");
  static final MetricType HANDLERS = new MetricType("kafka.server", "KafkaRequestHandlerPool");
  static final MetricType CONNECTIONS = new MetricType("kafka.server", "socket-server-metrics");
  static final MetricType CHANNEL = new MetricType("kafka.network", "RequestChannel");
  static final MetricType SOCKETS = new MetricType("kafka.network", "SocketServer");
  static final MetricType REQUESTS = new MetricType("kafka.network", "RequestMetrics");
  public static final MetricType CONTROLLER = new MetricType("kafka.controller", "KafkaController");
  public static final MetricType CONTROLLER_STATS =
      new MetricType("kafka.controller", "ControllerStats");
  public static final MetricType CONTROLLER_EVENTS =
      new MetricType("kafka.controller", "ControllerEventManager");
  public static final MetricType QUORUM = new MetricType("barnabas", "Quorum");
  public static final MetricType PLUGIN = new MetricType("barnabas", "Plugin");
  static final MetricType TASKS = new MetricType("barnabas", "Tasks");
  static final MetricType LOGGING = new MetricType("barnabas", "Logging");
  public static final MetricType CERTIFICATE = new MetricType("barnabas", "Certificate");
  public static final MetricType LIMIT = new MetricType("barnabas", "Limit");
  public static final MetricType LOG_DIRECTORY = new MetricType("barnabas", "LogDirectory");

  private MetricTypes() {}
}
