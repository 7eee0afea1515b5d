package io.barnabas.broker.handler;

import static io.barnabas.protocol.RefusedException.invalidRequest;

import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.observability.logging.LogLevel;
import io.barnabas.observability.logging.LogLevels;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Describes and alters this node's log levels (KIP-412). As in Kafka, the levels are not stored in
 * the metadata: the named node handles the request, and a restart resets them.
 */
record BrokerLoggers(int nodeId, Optional<LogLevels> ofProcess) {
  private static final Logger log = LoggerFactory.getLogger(BrokerLoggers.class);
  private static final byte SET = 0;
  private static final byte DELETE = 1;
  private static final byte APPEND = 2;
  private static final byte SUBTRACT = 3;
  private static final byte DYNAMIC_BROKER_LOGGER_CONFIG = 6;

  static BrokerLoggers of(int nodeId) {
    return new BrokerLoggers(nodeId, LogLevels.ofProcess());
  }

  static boolean isMeant(byte resourceType) {
    return resourceType == ConfigResource.Type.BROKER_LOGGER.id();
  }

  /** Throws {@link RefusedException} if the request names another node. */
  List<DescribeConfigsResourceResult> describe(String node) {
    return levelsOf(node).all().entrySet().stream()
        .map(
            logger ->
                new DescribeConfigsResourceResult()
                    .name(logger.getKey())
                    .value(logger.getValue().name())
                    .configSource(DYNAMIC_BROKER_LOGGER_CONFIG))
        .toList();
  }

  /**
   * Applies all changes, or none.
   *
   * @throws RefusedException with Kafka's error code
   */
  void alter(AlterConfigsResource resource, boolean validateOnly, Principal by) {
    List<AlterableConfig> changes = resource.configs();
    if (changes.stream().map(AlterableConfig::name).distinct().count() < changes.size()) {
      throw invalidRequest("Error due to duplicate config keys");
    }
    LogLevels levels = levelsOf(resource.resourceName());
    changes.forEach(change -> validate(levels, change));
    if (!validateOnly) {
      changes.forEach(change -> apply(levels, change, by));
    }
  }

  private static void apply(LogLevels levels, AlterableConfig change, Principal by) {
    if (change.configOperation() == DELETE) {
      log.warn("{} unsets the log level of {}", by, change.name());
      levels.unset(change.name());
    } else {
      log.warn("{} sets the log level of {} to {}", by, change.name(), change.value());
      levels.set(change.name(), levelOf(change));
    }
  }

  private static void validate(LogLevels levels, AlterableConfig change) {
    byte operation = change.configOperation();
    if (operation != DELETE && change.value() == null) {
      throw invalidRequest("Null value not supported for : " + change.name());
    }
    if (operation != SET && operation != DELETE) {
      throw invalidRequest(nameOf(operation) + " is not allowed for the BROKER_LOGGER resource");
    }
    if (!levels.exists(change.name())) {
      throw invalidConfig("Logger " + change.name() + " does not exist!");
    }
    if (operation == DELETE && change.name().equals(LogLevels.ROOT)) {
      throw invalidRequest("Removing the log level of the root logger is not allowed");
    }
    if (operation == SET && !LogLevels.isAllowed(change.name(), levelOf(change))) {
      throw invalidConfig("The audit logger cannot be set above INFO");
    }
  }

  private static String nameOf(byte operation) {
    return switch (operation) {
      case APPEND -> "APPEND operation";
      case SUBTRACT -> "SUBTRACT operation";
      default -> "Unknown operation type " + operation;
    };
  }

  private static LogLevel levelOf(AlterableConfig change) {
    return LogLevel.named(change.value())
        .orElseThrow(
            () ->
                invalidConfig(
                    "Cannot set the log level of %s to %s as it is not a supported log level. Valid log levels are DEBUG, ERROR, FATAL, INFO, TRACE, WARN"
                        .formatted(change.name(), change.value())));
  }

  private LogLevels levelsOf(String node) {
    if (!node.equals(Integer.toString(nodeId))) {
      throw invalidRequest(
          node.isEmpty()
              ? "Broker id must not be empty"
              : "Unexpected broker id, expected " + nodeId + " but received " + node);
    }
    return ofProcess.orElseThrow(
        () -> invalidRequest("This broker is embedded: its application sets the log levels"));
  }

  private static RefusedException invalidConfig(String message) {
    return new RefusedException(ErrorCode.INVALID_CONFIG, message);
  }
}
