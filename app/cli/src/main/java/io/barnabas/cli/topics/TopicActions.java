package io.barnabas.cli.topics;

import static io.barnabas.cli.OptionChecks.oneOf;

import io.barnabas.cli.UsageException;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Option;

/** Parses the action of the topics tool, exactly one. */
final class TopicActions {
  /** The actions. */
  enum Action {
    CREATE,
    LIST,
    DESCRIBE,
    ALTER,
    DELETE;

    @Override
    public String toString() {
      return "--" + name().toLowerCase(Locale.ROOT);
    }
  }

  @Option(names = "--create", description = "Create a topic.")
  private boolean create;

  @Option(names = "--list", description = "Print the names of the topics.")
  private boolean list;

  @Option(names = "--describe", description = "Show partitions, leaders and replicas.")
  private boolean describe;

  @Option(names = "--alter", description = "Add partitions to topics.")
  private boolean alter;

  @Option(names = "--delete", description = "Delete topics and all their records.")
  private boolean delete;

  /**
   * The action chosen.
   *
   * @throws UsageException if it is not exactly one
   */
  Action chosen() {
    return oneOf(
        Map.of(
            Action.CREATE, create,
            Action.LIST, list,
            Action.DESCRIBE, describe,
            Action.ALTER, alter,
            Action.DELETE, delete),
        "say what to do with one of --create, --list, --describe, --alter and --delete");
  }
}
