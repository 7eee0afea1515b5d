package io.barnabas.cli.configs;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.UsageException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Parses the options that choose whose configurations are meant: by type and name, or by an option
 * for each type.
 */
final class EntityOptions {
  @Option(
      names = "--entity-type",
      paramLabel = "TYPE",
      description =
          "topics, brokers, broker-loggers, client-metrics, groups, users, clients or ips. Quotas"
              + " may be for users and clients together.")
  private List<String> types = new ArrayList<>();

  @Option(
      names = "--entity-name",
      paramLabel = "NAME",
      description = "The topic's name or the broker's id. Without it all of the type are shown.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--entity-default",
      arity = "0",
      description = "The default of all brokers, users, clients or ips.")
  private List<Boolean> defaults = new ArrayList<>();

  @Spec private @Nullable CommandSpec spec;

  @Option(names = "--topic", paramLabel = "NAME", description = "Short for that topic.")
  private @Nullable String topic;

  @Option(names = "--broker", paramLabel = "ID", description = "Short for that broker.")
  private @Nullable String broker;

  @Option(names = "--broker-defaults", description = "Short for the default of all brokers.")
  private boolean brokerDefaults;

  @Option(names = "--broker-logger", paramLabel = "ID", description = "Short for its loggers.")
  private @Nullable String brokerLogger;

  @Option(names = "--client-metrics", paramLabel = "NAME", description = "Short for those metrics.")
  private @Nullable String clientMetrics;

  @Option(names = "--user", paramLabel = "NAME", description = "Short for that user.")
  private @Nullable String user;

  @Option(names = "--client", paramLabel = "ID", description = "Short for that client id.")
  private @Nullable String client;

  @Option(names = "--ip", paramLabel = "ADDRESS", description = "Short for that address.")
  private @Nullable String ip;

  @Option(names = "--user-defaults", description = "Short for the default of all users.")
  private boolean userDefaults;

  @Option(names = "--client-defaults", description = "Short for the default of all client ids.")
  private boolean clientDefaults;

  @Option(names = "--ip-defaults", description = "Short for the default of all addresses.")
  private boolean ipDefaults;

  @Option(names = "--group", paramLabel = "ID", description = "Short for that group.")
  private @Nullable String group;

  /**
   * The entity meant, or the user and the client that a quota is for together.
   *
   * @throws UsageException if there is none, or none that can be
   */
  List<Entity> chosen() {
    List<Entity> chosen = new ArrayList<>();
    addNamed(chosen, EntityType.TOPICS, topic);
    addNamed(chosen, EntityType.BROKERS, broker);
    addNamed(chosen, EntityType.BROKERS, brokerDefaults ? "" : null);
    addNamed(chosen, EntityType.BROKER_LOGGERS, brokerLogger);
    addNamed(chosen, EntityType.CLIENT_METRICS, clientMetrics);
    addNamed(chosen, EntityType.GROUPS, group);
    addNamed(chosen, EntityType.USERS, user);
    addNamed(chosen, EntityType.USERS, userDefaults ? "" : null);
    addNamed(chosen, EntityType.CLIENTS, client);
    addNamed(chosen, EntityType.CLIENTS, clientDefaults ? "" : null);
    addNamed(chosen, EntityType.IPS, ip);
    addNamed(chosen, EntityType.IPS, ipDefaults ? "" : null);
    List<String> named = namesInOrder();
    for (int i = 0; i < types.size(); i++) {
      chosen.add(new Entity(EntityType.of(types.get(i)), i < named.size() ? named.get(i) : null));
    }
    boolean isTogether = chosen.stream().allMatch(entity -> entity.type().hasQuotas());
    refuse(
        chosen.isEmpty() || (chosen.size() > 1 && !isTogether),
        "say whose configurations, as --topic NAME or --entity-type brokers");
    refuse(
        chosen.stream().map(Entity::type).distinct().count() < chosen.size(),
        "name each type of entity only once");
    chosen.forEach(EntityOptions::check);
    return chosen;
  }

  /** The names as they follow each other, empty for a default. */
  private List<String> namesInOrder() {
    if (defaults.isEmpty()) {
      return List.copyOf(names);
    }
    Iterator<String> next = names.iterator();
    return Objects.requireNonNull(spec)
        .root()
        .commandLine()
        .getParseResult()
        .originalArgs()
        .stream()
        .filter(argument -> argument.matches("--entity-(name(=.*)?|default)"))
        .map(argument -> argument.equals("--entity-default") ? "" : next.next())
        .toList();
  }

  private static void addNamed(List<Entity> chosen, EntityType type, @Nullable String name) {
    if (name != null) {
      chosen.add(new Entity(type, name));
    }
  }

  private static void check(Entity entity) {
    String name = entity.name();
    boolean ofBrokers =
        entity.type() == EntityType.BROKERS || entity.type() == EntityType.BROKER_LOGGERS;
    refuse(
        entity.isDefault() && entity.type() != EntityType.BROKERS && !entity.type().hasQuotas(),
        "only brokers and quotas have a default");
    refuse(
        ofBrokers && name != null && !name.matches("[0-9]*"),
        "'" + name + "' is not a broker's id, which is a number");
  }
}
