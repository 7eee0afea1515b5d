package io.barnabas.cli.groups;

import static io.barnabas.cli.OptionChecks.oneOf;

import io.barnabas.cli.UsageException;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Parses the action of the groups tool, exactly one. */
final class GroupActions {
  /** The actions. */
  enum Action {
    LIST,
    DESCRIBE,
    DELETE,
    RESET_OFFSETS,
    DELETE_OFFSETS,
    VALIDATE_REGEX;

    @Override
    public String toString() {
      return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  @Option(names = "--list", description = "Print the ids of the groups.")
  private boolean list;

  @Option(
      names = "--describe",
      description = "Show what groups have read and what is left, or their members, or state.")
  private boolean describe;

  @Option(names = "--delete", description = "Delete groups without members, with their offsets.")
  private boolean delete;

  @Option(
      names = "--reset-offsets",
      description =
          "Show the new offsets for groups without active members; --execute commits them.")
  private boolean resetOffsets;

  @Option(
      names = "--delete-offsets",
      description = "Delete a group's offsets of topics that it no longer reads.")
  private boolean deleteOffsets;

  @Option(
      names = "--validate-regex",
      paramLabel = "REGEX",
      description = "Say whether brokers would take that expression of a subscription (RE2).")
  @Nullable String regex;

  /**
   * The action chosen.
   *
   * @throws UsageException if it is not exactly one
   */
  Action chosen() {
    return oneOf(
        Map.of(
            Action.LIST, list,
            Action.DESCRIBE, describe,
            Action.DELETE, delete,
            Action.RESET_OFFSETS, resetOffsets,
            Action.DELETE_OFFSETS, deleteOffsets,
            Action.VALIDATE_REGEX, regex != null),
        "say what to do with one of --list, --describe, --delete, --reset-offsets,"
            + " --delete-offsets and --validate-regex");
  }
}
