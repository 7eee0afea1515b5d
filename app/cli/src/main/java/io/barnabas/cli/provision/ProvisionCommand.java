package io.barnabas.cli.provision;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas provision}. */
@Command(
    name = "provision",
    sortOptions = false,
    description = {
      "Show how a cluster differs from a file of topics, users and ACLs, and apply the file if asked to."
          + " It deletes no topic, and works with Apache Kafka too.",
      "",
      "The file has the keys topics and users of the Helm chart's values."
    },
    footer = {
      "",
      "Examples:",
      "  barnabas provision --bootstrap-server localhost:9092 --export > cluster.yaml",
      "  barnabas provision --bootstrap-server localhost:9092 cluster.yaml --execute"
    })
public final class ProvisionCommand implements Callable<Integer> {
  private final Console console;

  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Parameters(paramLabel = "FILE", arity = "0..1", description = "YAML or JSON.")
  private @Nullable Path file;

  @Option(names = "--execute", description = "Apply the differences.")
  private boolean executes;

  @Option(names = "--export", description = "Print the cluster as such a file, without passwords.")
  private boolean exports;

  @Option(
      names = "--secrets",
      paramLabel = "FOLDER",
      description = "Has a file with the password for each secret. Default: /run/secrets.")
  private Path secrets = Path.of("/run/secrets");

  /**
   * The chart passes these, because the brokers may still have the defaults from before an upgrade.
   */
  @Option(names = "--partitions", hidden = true)
  private int defaultPartitions = -1;

  @Option(names = "--replication-factor", hidden = true)
  private short defaultReplicas = -1;

  /** What becomes of the users that only another revision of the chart declared. */
  @Option(names = "--earlier-users", hidden = true)
  private @Nullable EarlierUsers earlier;

  /** Named as they are typed. */
  enum EarlierUsers {
    keep,
    /** They stay, and no later run deletes them. */
    forget,
    delete
  }

  private boolean hasFailed;
  private boolean differs;

  public ProvisionCommand(Console console) {
    this.console = console;
  }

  /**
   * Refuses a text that is no declaration.
   *
   * @param source names the text in messages
   */
  public static void check(String text, String source) {
    var _ = Declaration.parse(text, source, _ -> {});
  }

  @Override
  public Integer call() {
    if (exports == (file != null) || (exports && executes)) {
      throw new UsageException("name a file, with or without --execute, or give only --export");
    }
    Optional<Declaration> declared = Optional.ofNullable(file).map(this::read);
    try (Cluster cluster = connection.clusterWithOwnLogin()) {
      var topics = new DeclaredTopics(cluster, defaultPartitions, defaultReplicas, !executes);
      if (declared.isEmpty()) {
        export(topics, new DeclaredUsers(cluster, secrets));
        return 0;
      }
      declared
          .get()
          .topics()
          .forEach((name, topic) -> handle("topics." + name, () -> topics.changesOf(name, topic)));
      if (!declared.get().users().isEmpty() || earlier != null) {
        handleUsers(declared.get().users(), new DeclaredUsers(cluster, secrets));
      }
    }
    if (!hasFailed && !(differs && executes)) {
      console
          .out()
          .println(
              differs ? "Nothing is changed yet: --execute does it." : "There is no difference.");
    }
    return hasFailed ? 1 : 0;
  }

  private Declaration read(Path named) {
    try {
      return Declaration.parse(
          UserText.read(named),
          named.toString(),
          key -> console.err().println("Warning: the key " + key + " is ignored"));
    } catch (UserTextException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
  }

  private void export(DeclaredTopics topics, DeclaredUsers users) {
    console.out().print(new Declaration(topics.export(), users.export()).toYaml());
    if (!users.unexported().isEmpty()) {
      console
          .err()
          .println("Warning: the ACLs of these principals are left out: " + users.unexported());
    }
  }

  private void handleUsers(Map<String, Declaration.User> declared, DeclaredUsers users) {
    declared.forEach(
        (name, user) ->
            handle(
                "users." + name,
                () -> {
                  List<Change> changes =
                      new ArrayList<>(users.changesOf(name, user, earlier != null));
                  // A user is marked for as long as any part of it may exist.
                  changes.addAll(
                      user.deleted() ? changes.size() : 0,
                      earlier == null ? List.of() : users.mark(name, !user.deleted()));
                  return changes;
                }));
    if (earlier == EarlierUsers.forget || earlier == EarlierUsers.delete) {
      for (String name : users.marked()) {
        if (!declared.containsKey(name)) {
          handle(
              "users." + name,
              () ->
                  Stream.concat(
                          earlier == EarlierUsers.delete
                              ? users.deletionOf(name).stream()
                              : Stream.empty(),
                          users.mark(name, false).stream())
                      .toList());
        }
      }
    }
  }

  /** A failure ends only its own entry, because later ones may revoke permissions. */
  private void handle(String entry, Supplier<List<Change>> difference) {
    try {
      List<Change> changes = difference.get();
      for (Change change : changes) {
        console.out().println(entry + " " + change.text());
        differs |= change.isDifference();
        if (executes) {
          change.apply().run();
        }
      }
      if (executes && changes.stream().anyMatch(Change::isDifference)) {
        console.out().println(entry + " is applied.");
      }
    } catch (ClientException e) {
      console.err().println(entry + " failed: " + e.getMessage());
      hasFailed = true;
    }
  }
}
