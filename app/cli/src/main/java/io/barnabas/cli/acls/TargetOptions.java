package io.barnabas.cli.acls;

import io.barnabas.config.acl.ResourceType;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Parses the options that say what the ACLs are about. */
final class TargetOptions {
  @Option(names = "--topic", paramLabel = "NAME", description = "A topic; '*' for all.")
  private List<String> topics = new ArrayList<>();

  @Option(names = "--group", paramLabel = "ID", description = "A consumer group; '*' for all.")
  private List<String> groups = new ArrayList<>();

  @Option(names = "--cluster", description = "The cluster itself.")
  private boolean cluster;

  @Option(
      names = "--transactional-id",
      paramLabel = "ID",
      description = "A transactional id; '*' for all.")
  private List<String> transactionalIds = new ArrayList<>();

  @Option(names = "--delegation-token", paramLabel = "ID", description = "A delegation token.")
  private List<String> tokens = new ArrayList<>();

  @Option(
      names = "--user-principal",
      paramLabel = "USER",
      description = "A user, as one whose tokens somebody may create or describe.")
  private List<String> users = new ArrayList<>();

  @Option(
      names = "--resource-pattern-type",
      paramLabel = "KIND",
      description =
          "literal: the whole name (default). prefixed: its beginning. For lists and removal also"
              + " match: all that concern the name, and any.")
  private String kind = "literal";

  PatternKind kind() {
    return PatternKind.of(kind);
  }

  boolean hasTopic() {
    return !topics.isEmpty();
  }

  boolean hasGroup() {
    return !groups.isEmpty();
  }

  boolean hasClusterOrTransactionalId() {
    return cluster || !transactionalIds.isEmpty();
  }

  List<Target> chosen() {
    List<Target> chosen = new ArrayList<>();
    add(chosen, ResourceType.TOPIC, topics);
    if (cluster && kind() == PatternKind.LITERAL) {
      chosen.add(Target.CLUSTER);
    }
    add(chosen, ResourceType.GROUP, groups);
    add(chosen, ResourceType.TRANSACTIONAL_ID, transactionalIds);
    add(chosen, ResourceType.DELEGATION_TOKEN, tokens);
    add(chosen, ResourceType.USER, users);
    return chosen;
  }

  private void add(List<Target> chosen, ResourceType type, List<String> names) {
    names.forEach(name -> chosen.add(new Target(type, name.trim(), kind())));
  }
}
