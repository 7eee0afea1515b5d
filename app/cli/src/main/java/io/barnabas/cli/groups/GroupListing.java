package io.barnabas.cli.groups;

import io.barnabas.cli.TextTable;
import io.barnabas.client.admin.GroupAdmin;
import io.barnabas.client.admin.ListedGroup;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;

/** Prints the ids of groups, or a table with their types and states. */
record GroupListing(GroupAdmin admin, ViewOptions options, PrintStream out) {
  void print() {
    List<ListedGroup> groups =
        admin.list(options.states(), options.types()).stream()
            .filter(ListedGroup::isOfConsumers)
            .toList();
    if (options.withStates() || options.withTypes()) {
      table(groups).print(out);
    } else {
      groups.forEach(group -> out.println(group.id()));
    }
  }

  private TextTable<ListedGroup> table(List<ListedGroup> groups) {
    TextTable<ListedGroup> table = new TextTable<>(groups).column("GROUP", 25, ListedGroup::id);
    if (options.withTypes()) {
      table.column("TYPE", 20, group -> capitalized(group.type()));
    }
    if (options.withStates()) {
      table.column("STATE", 20, ListedGroup::state);
    }
    return table;
  }

  /** Brokers write types small, Kafka's tool writes them like names. */
  private static String capitalized(String type) {
    return type.isEmpty()
        ? "Unknown"
        : type.substring(0, 1).toUpperCase(Locale.ROOT) + type.substring(1);
  }
}
