package io.barnabas.cli.configs;

import io.barnabas.cli.UsageException;
import io.barnabas.client.admin.ConfigChange;
import io.barnabas.client.admin.QuotaAdmin;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterClientQuotasRequest.OpData;
import io.barnabas.protocol.message.DescribeClientQuotasRequest.ComponentData;
import io.barnabas.protocol.message.DescribeClientQuotasResponse.EntityData;
import io.barnabas.protocol.message.DescribeClientQuotasResponse.EntryData;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** Treats the quotas of users, clients and addresses as Kafka's tool does, as settings. */
record QuotaConfigs(QuotaAdmin admin) {
  private static final byte EXACT = 0;
  private static final byte DEFAULT = 1;
  private static final byte ANY = 2;

  void alter(List<Entity> entities, List<ConfigChange> changes) {
    admin.alter(
        new AlterClientQuotasRequest.EntryData()
            .entity(entities.stream().map(QuotaConfigs::part).toList())
            .ops(changes.stream().map(QuotaConfigs::change).toList()));
  }

  private static AlterClientQuotasRequest.EntityData part(Entity entity) {
    String name = entity.name();
    if (name == null) {
      throw new UsageException("say which: --entity-name NAME, or --entity-default");
    }
    return new AlterClientQuotasRequest.EntityData()
        .entityType(typeOf(entity))
        .entityName(name.isEmpty() ? null : name);
  }

  private static String typeOf(Entity entity) {
    return switch (entity.type()) {
      case USERS -> "user";
      case CLIENTS -> "client-id";
      case IPS -> "ip";
      case TOPICS, BROKERS, BROKER_LOGGERS, CLIENT_METRICS, GROUPS ->
          throw new UsageException(entity.type().singular() + "s have no quotas");
    };
  }

  private static OpData change(ConfigChange change) {
    String value = change.value();
    if (change.name().toLowerCase(Locale.ROOT).matches(".*(password|scram).*")) {
      throw new UsageException(
          "for a password, name only a user. Then write --add-config 'SCRAM-SHA-512=[password=...]' or --delete-config SCRAM-SHA-512");
    }
    OpData wanted = new OpData().key(change.name()).remove(value == null);
    try {
      return value == null ? wanted : wanted.value(Double.parseDouble(value));
    } catch (NumberFormatException e) {
      throw new UsageException("the quota " + change.name() + "=" + value + " is not a number");
    }
  }

  void print(List<Entity> entities, PrintStream out) {
    for (EntryData entry : admin.list(entities.stream().map(QuotaConfigs::filter).toList())) {
      out.println(
          "Quota configs for %s are %s"
              .formatted(
                  entry.entity().stream()
                      // A user comes before its client.
                      .sorted(
                          Comparator.comparing(EntityData::entityType, Comparator.reverseOrder()))
                      .map(QuotaConfigs::text)
                      .collect(Collectors.joining(", ")),
                  entry.values().stream()
                      .map(value -> value.key() + "=" + value.value())
                      .collect(Collectors.joining(", "))));
    }
  }

  private static ComponentData filter(Entity entity) {
    String name = entity.name();
    ComponentData part = new ComponentData().entityType(typeOf(entity)).match(null);
    if (name == null) {
      return part.matchType(ANY);
    }
    return name.isEmpty() ? part.matchType(DEFAULT) : part.matchType(EXACT).match(name);
  }

  private static String text(EntityData part) {
    String type = part.entityType().equals("user") ? "user-principal" : part.entityType();
    return part.entityName() == null
        ? "the default " + type
        : type + " '" + Objects.requireNonNull(part.entityName()) + "'";
  }
}
