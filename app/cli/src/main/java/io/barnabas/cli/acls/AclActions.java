package io.barnabas.cli.acls;

import io.barnabas.cli.Console;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.AclFilter;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.barnabas.protocol.message.DescribeAclsRequest;
import io.barnabas.protocol.message.DescribeAclsResponse.AclDescription;
import io.barnabas.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Scanner;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Adds, removes and lists ACLs, and prints what Kafka's tool prints. */
record AclActions(Console console, AclAdmin admin) {
  private static final String NEW_LINE = System.lineSeparator();

  void add(Map<Target, Set<Entry>> wanted) {
    wanted.forEach(
        (target, entries) -> {
          Set<Entry> known = byTarget(find(target)).getOrDefault(target, Set.of());
          List<Entry> missing = new ArrayList<>();
          for (Entry entry : entries) {
            if (known.contains(entry)) {
              console.out().printf("Acl (pattern=%s, entry=%s) already exists.%n", target, entry);
            } else {
              missing.add(entry);
            }
          }
          if (!missing.isEmpty()) {
            console
                .out()
                .println(
                    "Adding ACLs for resource `%s`: %s %s"
                        .formatted(target, NEW_LINE, lines(missing)));
            admin.create(missing.stream().map(entry -> creation(target, entry)).toList());
          }
        });
    likelyMistakes(wanted).forEach(it -> console.err().println("WARNING: " + it));
  }

  /** Kafka accepts these ACLs too, although they hardly ever match a request. */
  private static Set<String> likelyMistakes(Map<Target, Set<Entry>> acls) {
    Set<String> warnings = new LinkedHashSet<>();
    acls.forEach(
        (target, entries) -> {
          if (target.name().contains("*")
              && (target.name().length() > 1 || target.kind() != PatternKind.LITERAL)) {
            warnings.add(
                "the * in '%s' is not a wildcard. To match a prefix, leave out the * and use --resource-pattern-type prefixed. To match all names, use the literal name '*'."
                    .formatted(target.name()));
          }
          for (Entry entry : entries) {
            if (entry.principal().matches("(?!User:)(?i)user:.*")) {
              warnings.add(
                  "principals are case-sensitive, so %s is not %s."
                      .formatted(entry.principal(), "User" + entry.principal().substring(4)));
            }
            if (!entry.host().matches("\\*|[\\d./]+|.*:.*:.*")) {
              warnings.add(
                  "the host %s matches no client. Use an IP address without a port, a network such as 10.0.0.0/8, or '*'."
                      .formatted(entry.host()));
            }
          }
        });
    return warnings;
  }

  void remove(Map<Target, Set<Entry>> wanted, boolean force) {
    Scanner answers = new Scanner(console.in(), StandardCharsets.UTF_8);
    wanted.forEach(
        (target, entries) -> {
          String question =
              entries.isEmpty()
                  ? "Are you sure you want to delete all ACLs for resource filter `%s`? (y/n)"
                      .formatted(target)
                  : "Are you sure you want to remove ACLs: %s %s from resource filter `%s`? (y/n)"
                      .formatted(NEW_LINE, lines(entries), target);
          if (force || isConfirmed(question, answers)) {
            remove(target, List.copyOf(entries));
          }
        });
  }

  private void remove(Target target, List<Entry> entries) {
    List<Integer> counts =
        admin.deleteAndCount(
            entries.isEmpty()
                ? List.of(anyEntryOf(target))
                : entries.stream()
                    .map(entry -> AclAdmin.filterOf(creation(target, entry)))
                    .toList());
    if (counts.contains(0)) {
      console
          .err()
          .printf(
              "WARNING: no ACL matched %s`%s`.%s Compare with --list: the name, principal, host, allow or deny, --operation (default: All) and --resource-pattern-type (default: literal) must all match.%n",
              entries.isEmpty()
                  ? ""
                  : IntStream.range(0, entries.size())
                      .filter(i -> counts.get(i) == 0)
                      .mapToObj(i -> entries.get(i).toString())
                      .collect(Collectors.joining(" or ", "", " on ")),
              target,
              counts.stream().anyMatch(count -> count > 0) ? " The other ACLs were removed." : "");
    }
  }

  private boolean isConfirmed(String question, Scanner answers) {
    console.out().println(question);
    console.out().flush();
    if (!answers.hasNextLine()) {
      console
          .err()
          .println(
              "WARNING: there was no answer, so these ACLs were not removed. In a script, add --force.");
      return false;
    }
    String answer = answers.nextLine().trim().toLowerCase(Locale.ROOT);
    if (!answer.matches("y|n|no")) {
      console
          .err()
          .println(
              "WARNING: these ACLs were not removed. To remove them, answer with the single letter y.");
    }
    return answer.equals("y");
  }

  /**
   * Lists the ACLs of some targets, or of all for none.
   *
   * @param principals whose; none for everybody's
   */
  void list(List<Target> targets, List<String> principals) {
    SortedMap<Target, Set<Entry>> found =
        byTarget(
            targets.isEmpty()
                ? admin.listAll()
                : targets.stream().flatMap(it -> find(it).stream()).toList());
    if (principals.isEmpty()) {
      print(found, null);
    }
    for (String principal : principals) {
      console.out().println("ACLs for principal `" + principal + "`");
      print(found, principal);
    }
  }

  private void print(SortedMap<Target, Set<Entry>> found, @Nullable String principal) {
    found.forEach(
        (target, entries) -> {
          List<Entry> shown =
              entries.stream()
                  .filter(entry -> principal == null || entry.principal().equals(principal))
                  .toList();
          if (!shown.isEmpty()) {
            console
                .out()
                .println(
                    "Current ACLs for resource `%s`:%s%s"
                        .formatted(target, NEW_LINE, lines(shown)));
          }
        });
  }

  private static String lines(Collection<Entry> entries) {
    return entries.stream().map(entry -> "\t" + entry).collect(Collectors.joining(NEW_LINE))
        + NEW_LINE;
  }

  private List<DescribeAclsResource> find(Target target) {
    return admin.list(
        new DescribeAclsRequest()
            .resourceTypeFilter(target.type().id())
            .resourceNameFilter(target.name())
            .patternTypeFilter(target.kind().id())
            .principalFilter(null)
            .hostFilter(null)
            .operation(AclFilter.ANY)
            .permissionType(AclFilter.ANY));
  }

  private static SortedMap<Target, Set<Entry>> byTarget(List<DescribeAclsResource> resources) {
    SortedMap<Target, Set<Entry>> found = new TreeMap<>();
    for (DescribeAclsResource it : resources) {
      ResourceType type = Objects.requireNonNull(ResourceType.forId(it.resourceType()));
      Target target = new Target(type, it.resourceName(), PatternKind.of(it.patternType()));
      Set<Entry> entries = found.computeIfAbsent(target, _ -> new LinkedHashSet<>());
      it.acls().forEach(acl -> entries.add(entry(acl)));
    }
    return found;
  }

  private static Entry entry(AclDescription acl) {
    return new Entry(
        acl.principal(),
        acl.host(),
        Objects.requireNonNull(Operation.forId(acl.operation())),
        acl.permissionType() == Acl.ALLOW_ID);
  }

  private static AclCreation creation(Target target, Entry entry) {
    return new AclCreation()
        .resourceType(target.type().id())
        .resourceName(target.name())
        .resourcePatternType(target.kind().id())
        .principal(entry.principal())
        .host(entry.host())
        .operation(entry.operation().id())
        .permissionType(entry.allows() ? Acl.ALLOW_ID : Acl.DENY_ID);
  }

  private static DeleteAclsFilter anyEntryOf(Target target) {
    return new DeleteAclsFilter()
        .resourceTypeFilter(target.type().id())
        .resourceNameFilter(target.name())
        .patternTypeFilter(target.kind().id())
        .principalFilter(null)
        .hostFilter(null)
        .operation(AclFilter.ANY)
        .permissionType(AclFilter.ANY);
  }
}
