package io.barnabas.cli.configs;

import io.barnabas.cli.UsageException;
import io.barnabas.client.admin.ConfigResource;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The kinds that this tool can do, with the words of Kafka's tool. */
enum EntityType {
  TOPICS("topic", ConfigResource.Type.TOPIC),
  BROKERS("broker", ConfigResource.Type.BROKER),
  BROKER_LOGGERS("broker-logger", ConfigResource.Type.BROKER_LOGGER),
  CLIENT_METRICS("client-metric", ConfigResource.Type.CLIENT_METRICS),
  GROUPS("group", ConfigResource.Type.GROUP),

  /** Their passwords and quotas; these are no configurations, but the tool treats them as such. */
  USERS("user", null),
  CLIENTS("client", null),
  IPS("ip", null);

  private final String singular;
  private final ConfigResource.@Nullable Type resourceType;

  EntityType(String singular, ConfigResource.@Nullable Type resourceType) {
    this.singular = singular;
    this.resourceType = resourceType;
  }

  /**
   * The type of the resource that has the configurations.
   *
   * @throws UsageException if there is none
   */
  ConfigResource.Type resourceType() {
    if (resourceType == null) {
      throw new UsageException(singular + "s have no configurations");
    }
    return resourceType;
  }

  /** Whether its things have quotas. */
  boolean hasQuotas() {
    return this == USERS || this == CLIENTS || this == IPS;
  }

  String singular() {
    return singular;
  }

  /**
   * The type of a value of {@code --entity-type}.
   *
   * @throws UsageException if there is none
   */
  static EntityType of(String option) {
    for (EntityType type : values()) {
      if (option.toLowerCase(Locale.ROOT).equals(type.singular + "s")) {
        return type;
      }
    }
    throw new UsageException(
        "'"
            + option
            + "' is not an entity type; the types are topics, brokers, broker-loggers,"
            + " client-metrics, groups, users, clients and ips");
  }
}
