package io.barnabas.cli.groups;

import static io.barnabas.cli.OptionChecks.allow;
import static io.barnabas.cli.OptionChecks.count;
import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.UsageException;
import io.barnabas.cli.groups.GroupActions.Action;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Parses the options that say what --list and --describe show of a group. */
final class ViewOptions {
  private static final String ALL = "";

  private static final List<String> STATES =
      List.of(
          "PreparingRebalance",
          "CompletingRebalance",
          "Assigning",
          "Reconciling",
          "Stable",
          "Empty",
          "Dead");

  private static final List<String> TYPES = List.of("Classic", "Consumer");

  @Option(
      names = "--offsets",
      description =
          "With --describe: what is read and what is left of each partition. This is the default.")
  private boolean offsets;

  @Option(names = "--members", description = "With --describe: who the members are.")
  private boolean members;

  @Option(
      names = "--state",
      arity = "0..1",
      fallbackValue = ALL,
      paramLabel = "STATE,...",
      description =
          "With --describe: the group as a whole. With --list: its state, and just the groups in"
              + " one of these states.")
  private @Nullable String state;

  @Option(
      names = "--type",
      arity = "0..1",
      fallbackValue = ALL,
      paramLabel = "TYPE,...",
      description =
          "With --list: the type of each group, classic or consumer, and just the groups of one of"
              + " these types.")
  private @Nullable String type;

  @Option(
      names = "--verbose",
      description = "With --describe: leader epochs, assignments, or epochs of groups, too.")
  private boolean verbose;

  @Option(
      names = "--lag-time",
      description =
          "With --describe: a last column LAG-TIME, the age of the oldest record that is not read"
              + " yet.")
  private boolean lagTime;

  /** What --describe shows. */
  enum View {
    OFFSETS,
    MEMBERS,
    STATE
  }

  /** Refuses what makes no sense with the action. */
  void check(Action action) {
    Set<Action> describing = Set.of(Action.DESCRIBE);
    allow(offsets, "--offsets", action, describing);
    allow(members, "--members", action, describing);
    allow(verbose, "--verbose", action, describing);
    allow(lagTime, "--lag-time", action, describing);
    allow(state != null, "--state", action, Set.of(Action.DESCRIBE, Action.LIST));
    allow(type != null, "--type", action, Set.of(Action.LIST));
    refuse(
        count(offsets, members, state != null) > 1 && action == Action.DESCRIBE,
        "--describe takes one of --offsets, --members and --state");
    refuse(
        lagTime && view() != View.OFFSETS,
        "--lag-time is about offsets; leave out --members and --state");
  }

  View view() {
    return members ? View.MEMBERS : state != null ? View.STATE : View.OFFSETS;
  }

  boolean isVerbose() {
    return verbose;
  }

  boolean withLagTime() {
    return lagTime;
  }

  boolean withStates() {
    return state != null;
  }

  boolean withTypes() {
    return type != null;
  }

  /**
   * The states that are listed, as brokers write them; empty for all.
   *
   * @throws UsageException if there is no such state
   */
  List<String> states() {
    return chosen(state, STATES, "state");
  }

  /**
   * The types that are listed, as brokers write them; empty for all.
   *
   * @throws UsageException if there is no such type
   */
  List<String> types() {
    return chosen(type, TYPES, "type");
  }

  private static List<String> chosen(@Nullable String names, List<String> known, String what) {
    if (names == null || names.isBlank()) {
      return List.of();
    }

    return Arrays.stream(names.split(",")).map(name -> spelled(name.strip(), known, what)).toList();
  }

  private static String spelled(String name, List<String> known, String what) {
    for (String spelled : known) {
      if (spelled.equalsIgnoreCase(name)) {
        return spelled;
      }
    }
    String all = String.join(", ", known.stream().sorted().toList());
    throw new UsageException("'%s' is not a group %s; use one of %s".formatted(name, what, all));
  }
}
