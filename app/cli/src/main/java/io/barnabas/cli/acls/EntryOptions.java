package io.barnabas.cli.acls;

import io.barnabas.cli.UsageException;
import io.barnabas.config.acl.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Option;

/** Parses the options that say who is allowed or denied what. */
final class EntryOptions {
  @Option(
      names = "--allow-principal",
      paramLabel = "USER",
      description = "Who is allowed it, as User:ann; User:'*' for everybody.")
  private List<String> allowed = new ArrayList<>();

  @Option(
      names = "--deny-principal",
      paramLabel = "USER",
      description = "Who is denied it, whatever else allows it.")
  private List<String> denied = new ArrayList<>();

  @Option(
      names = "--allow-host",
      paramLabel = "ADDRESS",
      description = "From where it is allowed: an address, or a network as 10.0.0.0/8.")
  private List<String> allowedHosts = new ArrayList<>();

  @Option(names = "--deny-host", paramLabel = "ADDRESS", description = "From where it is denied.")
  private List<String> deniedHosts = new ArrayList<>();

  @Option(
      names = "--operation",
      paramLabel = "OPERATION",
      description =
          "Read, Write, Create, Delete, Alter, Describe, ClusterAction, DescribeConfigs,"
              + " AlterConfigs, IdempotentWrite, CreateTokens, DescribeTokens, TwoPhaseCommit or"
              + " All (default).")
  private List<String> operations = new ArrayList<>();

  boolean hasOperation() {
    return !operations.isEmpty();
  }

  boolean hasDenial() {
    return !denied.isEmpty() || !deniedHosts.isEmpty();
  }

  boolean isEmpty() {
    return allowed.isEmpty() && allowedHosts.isEmpty() && !hasDenial();
  }

  /** The entries for the operations of the command line. */
  List<Entry> chosen() {
    return chosen(
        operations.isEmpty()
            ? List.of(Operation.ALL)
            : operations.stream().map(EntryOptions::operation).distinct().toList());
  }

  /** The entries for these operations. */
  List<Entry> chosen(List<Operation> wanted) {
    List<Entry> entries = new ArrayList<>();
    add(entries, allowed, allowedHosts, wanted, true);
    add(entries, denied, deniedHosts, wanted, false);
    return entries;
  }

  private static void add(
      List<Entry> entries,
      List<String> principals,
      List<String> hosts,
      List<Operation> wanted,
      boolean allows) {
    for (String principal : principals) {
      for (Operation operation : wanted) {
        for (String host : hosts.isEmpty() ? List.of("*") : hosts) {
          entries.add(new Entry(checked(principal.trim()), host.trim(), operation, allows));
        }
      }
    }
  }

  private static String checked(String principal) {
    if (!principal.contains(":")) {
      throw new UsageException("'" + principal + "' is not a principal: write User:" + principal);
    }
    return principal;
  }

  /** Names are as Kafka prints them, with or without underscores. */
  private static Operation operation(String text) {
    String wanted = text.trim().replace("_", "").toUpperCase(Locale.ROOT);
    for (Operation operation : Operation.values()) {
      if (operation.name().replace("_", "").equals(wanted)) {
        return operation;
      }
    }
    throw new UsageException(
        "there is no operation '"
            + text
            + "'. Use --producer, --consumer, or one of "
            + List.of(Operation.values()));
  }
}
