package io.barnabas.cli.front;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.JsonFile;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigChange;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.ScramAdmin;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.login.ScramMechanism;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Applies the topics and users in the Helm chart's values, which the chart's schema has validated.
 * Idempotent, and never deletes a topic.
 */
@Command(
    name = "provision",
    hidden = true,
    description = "For the Helm chart: apply its topics and users.")
final class ProvisionCommand implements Callable<Integer> {
  private static final int DEFAULT = -1;

  private final Console console;

  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  /** Passed explicitly, because the brokers may still have the defaults from before an upgrade. */
  @Option(names = "--partitions", description = "For new topics that do not say.")
  private int defaultPartitions = DEFAULT;

  @Option(names = "--replication-factor", description = "For new topics that do not say.")
  private int defaultReplicas = DEFAULT;

  @Option(
      names = "--earlier-users",
      description =
          "What becomes of the users that only an earlier file declared: keep, forget or delete.")
  private EarlierUsers earlier = EarlierUsers.keep;

  /** Named as they are typed. */
  enum EarlierUsers {
    keep,
    /** They stay, and no later run deletes them. */
    forget,
    delete
  }

  @Parameters(paramLabel = "FILE", description = "What the chart has rendered.")
  private Path file = Path.of("");

  ProvisionCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    JsonFile declared = new JsonFile(file, "{\"topics\": [{\"name\": \"orders\"}], \"users\": []}");
    boolean isComplete = true;
    try (Cluster cluster = connection.cluster()) {
      for (JsonNode topic : declared.array("topics")) {
        String name = declared.text(topic, "name");
        isComplete &= attempt("topics." + name, () -> applyTopic(cluster, name, topic));
      }
      DeclaredUsers managed = new DeclaredUsers(cluster);
      Set<String> undeclared = managed.names();
      for (JsonNode user : declared.array("users")) {
        String name = declared.text(user, "name");
        undeclared.remove(name);
        isComplete &= attempt("users." + name, () -> applyUser(cluster, managed, name, user));
      }
      for (String name : undeclared) {
        isComplete &=
            switch (earlier) {
              case keep -> true;
              case forget -> attempt("The release of users." + name, () -> managed.forget(name));
              case delete ->
                  attempt("The removal of users." + name, () -> delete(cluster, managed, name));
            };
      }
    }
    return isComplete ? 0 : 1;
  }

  /**
   * Reports a failure instead of throwing, so that it does not block later entries, which may
   * revoke permissions.
   */
  private boolean attempt(String entry, Runnable change) {
    try {
      change.run();
      console.out().println(entry + " is applied.");
      return true;
    } catch (ClientException e) {
      console.err().println(entry + " failed: " + e.getMessage());
      return false;
    }
  }

  private void applyTopic(Cluster cluster, String name, JsonNode topic) {
    int partitions = topic.path("partitions").asInt(DEFAULT);
    int replicas = topic.path("replicationFactor").asInt(DEFAULT);
    Map<String, String> configs = new TreeMap<>();
    topic
        .path("config")
        .properties()
        .forEach(it -> configs.put(it.getKey(), it.getValue().asText()));
    TopicView found = cluster.describeTopics(List.of(name), false).topic(name);
    if (found == null || found.partitions().isEmpty()) {
      new TopicAdmin(cluster)
          .create(
              new NewTopic(
                  name,
                  partitions == DEFAULT ? defaultPartitions : partitions,
                  (short) (replicas == DEFAULT ? defaultReplicas : replicas),
                  List.of(),
                  configs));
      return;
    }
    // Extra replicas or partitions are fine: a reassignment adds replicas, and a rollback cannot
    // remove partitions.
    if (found.partitions().stream().anyMatch(it -> it.replicas().size() < replicas)) {
      throw new ClientException(
          "it has fewer than "
              + replicas
              + " replicas; add them with kafka-reassign-partitions.sh");
    }
    if (found.partitions().size() < partitions) {
      new TopicAdmin(cluster).createPartitions(name, partitions, List.of());
    }
    if (!configs.isEmpty()) {
      new ConfigAdmin(cluster)
          .alter(
              ConfigResource.topic(name),
              configs.entrySet().stream()
                  .map(it -> ConfigChange.set(it.getKey(), it.getValue()))
                  .toList());
    }
  }

  private static void delete(Cluster cluster, DeclaredUsers managed, String name) {
    ScramAdmin scram = new ScramAdmin(cluster);
    List<String> credentials = scram.users().getOrDefault(name, List.of());
    for (ScramMechanism mechanism : ScramMechanism.values()) {
      if (credentials.stream().anyMatch(it -> it.startsWith(mechanism.saslName()))) {
        scram.delete(name, mechanism);
      }
    }
    new DeclaredAcls(cluster, "User:" + name).replaceWith(List.of());
    managed.forget(name);
  }

  private static void applyUser(
      Cluster cluster, DeclaredUsers managed, String name, JsonNode user) {
    if (user.path("deleted").asBoolean()) {
      delete(cluster, managed, name);
      return;
    }
    managed.add(name);
    new DeclaredAcls(cluster, "User:" + name).replaceWith(user.path("acls"));
    // A Secret that was made from a file usually ends with a line break.
    String password =
        System.getenv()
            .getOrDefault(user.path("passwordVariable").asText(), "")
            .replaceFirst("[\r\n]+\\z", "");
    if (password.isEmpty()) {
      throw new ClientException("the password is empty");
    }
    new ScramAdmin(cluster)
        .put(name, ScramMechanism.SCRAM_SHA_512, password, ScramMechanism.MIN_ITERATIONS);
  }
}
