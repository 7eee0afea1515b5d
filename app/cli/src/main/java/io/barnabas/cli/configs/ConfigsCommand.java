package io.barnabas.cli.configs;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.ControllerOption;
import io.barnabas.cli.Tool;
import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigChange;
import io.barnabas.client.admin.QuotaAdmin;
import io.barnabas.client.admin.ScramAdmin;
import io.barnabas.config.ConfigTable;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command behind kafka-configs.sh. */
@Command(
    name = "kafka-configs.sh",
    sortOptions = false,
    customSynopsis =
        "kafka-configs.sh --bootstrap-server HOST:PORT (--describe | --alter) ENTITY [OPTION]...",
    description = "Shows and changes configurations of topics and brokers while they run.",
    footer = {
      "",
      "Examples:",
      "  kafka-configs.sh --bootstrap-server localhost:9092 --describe --topic orders",
      "  kafka-configs.sh --bootstrap-server localhost:9092 --alter --topic orders \\",
      "    --add-config retention.ms=3600000",
      "  kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type users \\",
      "    --entity-name alice --add-config 'SCRAM-SHA-256=[password=secret]'",
      "  kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type users \\",
      "    --entity-default --add-config producer_byte_rate=1048576"
    })
public final class ConfigsCommand implements Callable<Integer> {
  private final Console console;

  @Option(names = "--describe", description = "Show what was set for the entity.")
  private boolean describe;

  @Option(names = "--alter", description = "Change the entity's configurations.")
  private boolean alter;

  @Option(names = "--all", description = "With --describe: show what is inherited, too.")
  private boolean all;

  @Mixin private final EntityOptions entities = new EntityOptions();
  @Mixin private final ConfigEdits edits = new ConfigEdits();
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();
  @Mixin private final ControllerOption controllers = new ControllerOption();

  public ConfigsCommand(Console console) {
    this.console = console;
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(ConfigsCommand::new, arguments);
  }

  @Override
  public Integer call() {
    refuse(describe == alter, "say what to do with one of --describe and --alter");
    refuse(describe && !edits.isEmpty(), "settings are made and undone with --alter");
    List<Entity> chosen = entities.chosen();
    Entity entity = chosen.getFirst();
    try (Cluster cluster = controllers.cluster(connection)) {
      if (entity.type().hasQuotas()) {
        treatClients(cluster, chosen);
      } else if (describe) {
        new ConfigListing(cluster, console.out(), all).print(entity);
      } else {
        List<ConfigChange> changes = edits.changes();
        new ConfigAdmin(cluster).alter(entity.resource(), changes);
        printDone(entity);
        warnOfUnknownDeletions(entity, changes);
      }
      return 0;
    } catch (ClientException e) {
      console.err().println("Error while executing config command: " + e.getMessage());
      return 1;
    }
  }

  /** Users have passwords and quotas, and others only quotas. */
  private void treatClients(Cluster cluster, List<Entity> chosen) {
    QuotaConfigs quotas = new QuotaConfigs(new QuotaAdmin(cluster));
    UserCredentials credentials = new UserCredentials(new ScramAdmin(cluster));
    Entity first = chosen.getFirst();
    boolean isUser = chosen.size() == 1 && first.type() == EntityType.USERS;
    if (describe) {
      refuse(cluster.isOfControllers(), "controllers describe no quotas: use --bootstrap-server");
      quotas.print(chosen, console.out());
      if (isUser) {
        credentials.print(first.name(), console.out());
      }
      return;
    }
    List<ConfigChange> changes = edits.changes();
    if (isUser && changes.stream().anyMatch(change -> change.name().startsWith("SCRAM-"))) {
      String name = first.name();
      if (name == null || name.isEmpty()) {
        throw new UsageException("say which user: --entity-name NAME");
      }
      credentials.alter(name, changes);
    } else {
      quotas.alter(chosen, changes);
    }
    printDone(first);
    if (first.type() == EntityType.USERS
        && String.valueOf(first.name()).startsWith("User:")
        && changes.stream().anyMatch(it -> it.value() != null)) {
      console
          .err()
          .println(
              "WARNING: 'User:' was taken as part of the user's name. Only ACLs need that prefix.");
    }
  }

  /** Deleting an unknown config succeeds, which would hide a typing error. */
  private void warnOfUnknownDeletions(Entity entity, List<ConfigChange> changes) {
    for (ConfigChange change : changes) {
      String name = change.name();
      if (change.operation() != ConfigChange.Operation.DELETE) {
        continue;
      }
      if (name.contains("=")) {
        console
            .err()
            .println(
                "WARNING: "
                    + name.substring(0, name.indexOf('='))
                    + " was not deleted: --delete-config takes names without values.");
      } else if (entity.type() == EntityType.TOPICS && ConfigTable.TOPIC.find(name) == null) {
        console
            .err()
            .println(
                "WARNING: "
                    + name
                    + " is not a known topic config. --describe lists the configs that are still set.");
      }
    }
  }

  private void printDone(Entity entity) {
    String kind = entity.type().singular();
    console
        .out()
        .println(
            entity.isDefault()
                ? "Completed updating default config for " + kind + "s in the cluster."
                : "Completed updating config for " + kind + " " + entity.name() + ".");
  }
}
