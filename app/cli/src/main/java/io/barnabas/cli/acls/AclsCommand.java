package io.barnabas.cli.acls;

import static io.barnabas.cli.OptionChecks.count;
import static io.barnabas.cli.OptionChecks.require;
import static io.barnabas.config.acl.Operation.CREATE;
import static io.barnabas.config.acl.Operation.DESCRIBE;
import static io.barnabas.config.acl.Operation.IDEMPOTENT_WRITE;
import static io.barnabas.config.acl.Operation.READ;
import static io.barnabas.config.acl.Operation.WRITE;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.ControllerOption;
import io.barnabas.cli.Tool;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command behind kafka-acls.sh. */
@Command(
    name = "kafka-acls.sh",
    sortOptions = false,
    customSynopsis = "kafka-acls.sh --bootstrap-server HOST:PORT ACTION [OPTION]...",
    description = "Says who may do what: adds, removes and lists ACLs.",
    footer = {
      "",
      "Example, to let ann write to a topic, and bob read all topics that begin with 'shop.':",
      "  kafka-acls.sh --bootstrap-server localhost:9092 --add --producer \\",
      "    --allow-principal User:ann --topic orders",
      "  kafka-acls.sh --bootstrap-server localhost:9092 --add --consumer \\",
      "    --allow-principal User:bob --topic shop. --group shop. --resource-pattern-type prefixed"
    })
public final class AclsCommand implements Callable<Integer> {
  private final Console console;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();
  @Mixin private final ControllerOption controllers = new ControllerOption();

  @Option(names = "--add", description = "Add ACLs.")
  private boolean add;

  @Option(names = "--remove", description = "Remove ACLs.")
  private boolean remove;

  @Option(names = "--list", description = "List ACLs, of all resources or of those named.")
  private boolean list;

  @Mixin private final TargetOptions targets = new TargetOptions();
  @Mixin private final EntryOptions entries = new EntryOptions();

  @Option(
      names = "--producer",
      description = "Short for what a producer needs: Write, Describe and Create on the topic.")
  private boolean producer;

  @Option(
      names = "--consumer",
      description =
          "Short for what a consumer needs: Read and Describe on the topic, Read on the group.")
  private boolean consumer;

  @Option(names = "--idempotent", description = "With --producer: also IdempotentWrite.")
  private boolean idempotent;

  @Option(
      names = "--principal",
      paramLabel = "USER",
      description = "With --list: only the ACLs of that user.")
  private List<String> principals = new ArrayList<>();

  @Option(names = "--force", description = "Remove without asking.")
  private boolean force;

  public AclsCommand(Console console) {
    this.console = console;
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(AclsCommand::new, arguments);
  }

  @Override
  public Integer call() {
    check();
    try (Cluster cluster = controllers.cluster(connection)) {
      AclActions actions = new AclActions(console, new AclAdmin(cluster));
      if (add) {
        actions.add(wanted());
      } else if (remove) {
        actions.remove(wanted(), force);
      } else {
        actions.list(targets.chosen(), principals);
      }
      return 0;
    }
  }

  private void check() {
    require(count(add, remove, list) == 1, "say one of --list, --add and --remove");
    require(list || principals.isEmpty(), "--principal goes only with --list");
    require(
        !list || (!producer && !consumer && entries.isEmpty()),
        "--list does not go with the options that say who may do what");
    require(
        !(producer || consumer) || (!entries.hasOperation() && !entries.hasDenial()),
        "--producer and --consumer do not go with --operation, --deny-principal and --deny-host");
    require(!producer || targets.hasTopic(), "--producer needs a --topic");
    require(producer || !idempotent, "--idempotent goes only with --producer");
    require(
        !consumer || (targets.hasTopic() && targets.hasGroup()),
        "--consumer needs a --topic and a --group");
    require(
        !consumer || producer || !targets.hasClusterOrTransactionalId(),
        "--consumer does not go with --cluster and --transactional-id");
    require(
        !add || targets.kind().isSpecific(),
        "to add ACLs, --resource-pattern-type is literal or prefixed");
  }

  /** The entries of each target. */
  private Map<Target, Set<Entry>> wanted() {
    Map<Target, Set<Entry>> wanted = new LinkedHashMap<>();
    for (Target target : targets.chosen()) {
      if (producer) {
        put(wanted, target, ofProducer(target.type()));
      }
      if (consumer) {
        put(wanted, target, ofConsumer(target.type()));
      }
      if (!producer && !consumer) {
        wanted.put(target, new LinkedHashSet<>(entries.chosen()));
      }
    }
    if (idempotent) {
      put(wanted, Target.CLUSTER, List.of(IDEMPOTENT_WRITE));
    }
    require(
        !wanted.isEmpty(),
        "say what it is about: --topic, --group, --cluster, --transactional-id, --delegation-token"
            + " or --user-principal");
    wanted.forEach(AclsCommand::checkOperations);
    require(
        !add || wanted.values().stream().noneMatch(Set::isEmpty),
        "say who: --allow-principal or --deny-principal");
    return wanted;
  }

  private void put(Map<Target, Set<Entry>> wanted, Target target, List<Operation> operations) {
    if (!operations.isEmpty()) {
      wanted.computeIfAbsent(target, _ -> new LinkedHashSet<>()).addAll(entries.chosen(operations));
    }
  }

  private static List<Operation> ofProducer(ResourceType type) {
    return switch (type) {
      case TOPIC -> List.of(WRITE, DESCRIBE, CREATE);
      case TRANSACTIONAL_ID -> List.of(WRITE, DESCRIBE);
      case GROUP, CLUSTER, DELEGATION_TOKEN, USER -> List.of();
    };
  }

  private static List<Operation> ofConsumer(ResourceType type) {
    return switch (type) {
      case TOPIC -> List.of(READ, DESCRIBE);
      case GROUP -> List.of(READ);
      case TRANSACTIONAL_ID, CLUSTER, DELEGATION_TOKEN, USER -> List.of();
    };
  }

  private static void checkOperations(Target target, Set<Entry> entries) {
    List<Operation> known = target.type().operations();
    for (Entry entry : entries) {
      require(
          entry.operation() == Operation.ALL || known.contains(entry.operation()),
          "a %s has no operation %s, but %s and ALL"
              .formatted(target.type(), entry.operation(), known));
    }
  }
}
