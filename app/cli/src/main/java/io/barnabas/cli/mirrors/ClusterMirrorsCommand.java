package io.barnabas.cli.mirrors;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.UsageException;
import io.barnabas.client.Cluster;
import io.barnabas.client.mirror.MirrorAdmin;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The command behind kafka-cluster-mirrors.sh. It uses the names of KIP-1279, but not its wire
 * protocol.
 */
@Command(
    name = "kafka-cluster-mirrors.sh",
    sortOptions = false,
    customSynopsis =
        "kafka-cluster-mirrors.sh --bootstrap-server HOST:PORT --mirror NAME ACTION [OPTION]...",
    description = "Mirrors topics from another cluster into this one, with their offsets.",
    footer = {
      "",
      "Examples:",
      "  kafka-cluster-mirrors.sh --bootstrap-server new:9092 --mirror old --create \\",
      "      --mirror-config old.properties --topics '.*'",
      "  kafka-cluster-mirrors.sh --bootstrap-server new:9092 --mirror old --describe",
      "  kafka-cluster-mirrors.sh --bootstrap-server new:9092 --mirror old --cutover"
    })
public final class ClusterMirrorsCommand implements Callable<Integer> {
  private static final int DEFAULT_TIMEOUT_SECONDS = 120;

  /** An action, and the options that it takes. */
  private enum Verb {
    CREATE("mirror topics exclude timeout mirror-config config throttle"),
    ALTER("mirror topics exclude timeout mirror-config config throttle delete-config"),
    START("mirror topics timeout"),
    PAUSE("mirror topics exclude"),
    RESUME("mirror topics exclude"),
    CUTOVER("mirror topics exclude timeout cancel keep-source-writable"),
    VERIFY("mirror topics exclude timeout all-records"),
    FAILOVER("mirror topics exclude timeout"),
    FAILBACK("mirror topics exclude timeout"),
    RECOVER("mirror topics exclude timeout"),
    DELETE("mirror force"),
    LIST(""),
    DESCRIBE("mirror topics exclude partitions json");

    private final String options;

    Verb(String options) {
      this.options = " bootstrap-server command-config " + options + " ";
    }

    boolean takes(String option) {
      return option.equals(toString()) || options.contains(" " + option.substring(2) + " ");
    }

    @Override
    public String toString() {
      return "--" + name().toLowerCase(Locale.ROOT);
    }
  }

  private final Console console;
  @Spec private @Nullable CommandSpec spec;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--mirror",
      paramLabel = "NAME",
      description = "The link's name. Required, except to list or describe.")
  private String link = "";

  @Option(names = "--create", description = "Create a link, and wait until it copies.")
  boolean create;

  @Option(names = "--alter", description = "Change the given settings of a link; others stay.")
  boolean alter;

  @Option(names = "--start", description = "Add --topics to a link.")
  boolean start;

  @Option(names = "--pause", description = "Stop copying. The topics stay read-only.")
  boolean pause;

  @Option(names = "--resume", description = "Go on copying.")
  boolean resume;

  @Option(
      names = "--cutover",
      description =
          "Make topics writable once both clusters agree, and read-only at a Barnabas source.")
  boolean cutover;

  @Option(
      names = "--verify",
      description =
          "Compare topics, last batches, groups and schemas. Exits with 1 on a difference.")
  boolean verify;

  @Option(
      names = {"--failover", "--stop"},
      description = "Make topics writable immediately and permanently; report what may be missing.")
  boolean failover;

  @Option(
      names = "--failback",
      description = "On the former source: set diverged records aside, and mirror the rest.")
  boolean failback;

  @Option(
      names = "--recover",
      description = "Set the records of failed partitions aside, and copy them again.")
  boolean recover;

  @Option(
      names = "--delete",
      description =
          "Delete a link. Its topics must be promoted or deleted, and no records stranded at the source.")
  boolean delete;

  @Option(names = "--list", description = "List the links.")
  boolean list;

  @Option(
      names = "--describe",
      description = "Show progress and what is not copied. Exits with 1 on a problem.")
  boolean describe;

  @Mixin private final LinkOptions options = new LinkOptions();

  @Option(names = "--cancel", description = "With --cutover: call it off.")
  private boolean cancel;

  @Option(
      names = "--keep-source-writable",
      description = "With --cutover: set mirror.source.lock.enable=false on the link first.")
  private boolean keepsSourceWritable;

  @Option(
      names = "--force",
      description = "With --delete: also if records are stranded at the source.")
  private boolean force;

  @Option(names = "--all-records", description = "With --verify: compare every record.")
  private boolean allRecords;

  @Option(names = "--partitions", description = "With --describe: a row for each partition.")
  private boolean partitions;

  @Option(names = "--json", description = "With --describe: print JSON, with all partitions.")
  private boolean json;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description =
          "Stop waiting after this time; the operation continues in the cluster. Default: 120, none for --cutover.")
  private @Nullable Integer timeout;

  public ClusterMirrorsCommand(Console console) {
    this.console = console;
  }

  public static void main(String[] arguments) {
    Tool.main(ClusterMirrorsCommand::new, arguments);
  }

  @Override
  public Integer call() {
    Verb verb = verb();
    refuse(
        link.isEmpty() && verb != Verb.LIST && verb != Verb.DESCRIBE,
        verb + " needs --mirror NAME");
    refuse(cancel && keepsSourceWritable, "--keep-source-writable does not go with --cancel");
    refuse(timeout != null && timeout < 0, "--timeout must be 0 or more");
    int seconds =
        Objects.requireNonNullElse(
            timeout, verb == Verb.CUTOVER ? Integer.MAX_VALUE : DEFAULT_TIMEOUT_SECONDS);
    try (Cluster cluster = connection.cluster()) {
      run(verb, cluster, seconds);
    } finally {
      console.out().flush();
    }
    return 0;
  }

  private Verb verb() {
    List<String> given =
        Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptions().stream()
            .map(OptionSpec::longestName)
            .toList();
    Verb verb =
        Stream.of(Verb.values())
            .filter(it -> given.contains(it.toString()))
            .findFirst()
            .orElseThrow(() -> new UsageException("name one action of " + List.of(Verb.values())));
    for (String option : given) {
      refuse(!verb.takes(option), option + " does not go with " + verb);
    }
    return verb;
  }

  private void run(Verb verb, Cluster cluster, int seconds) {
    CommandPoller waiting = new CommandPoller(console.out(), seconds);
    MirrorAdmin admin = new MirrorAdmin(cluster);
    LinkChanges changes = new LinkChanges(admin, link, console.out(), waiting);
    Promotion promotion = new Promotion(admin, link, console.out(), waiting);
    StatusView view = new StatusView(admin, console.out());
    switch (verb) {
      case CREATE -> changes.create(options.settings());
      case ALTER -> changes.alter(options.settings(), options.deleted());
      case START -> changes.start(options.choice());
      case PAUSE -> changes.pauseOrResume(Action.PAUSE, options.choice());
      case RESUME -> changes.pauseOrResume(Action.RESUME, options.choice());
      case CUTOVER -> {
        if (cancel) {
          promotion.cancel(options.choice());
        } else {
          promotion.cutOver(options.choice(), keepsSourceWritable);
        }
      }
      case VERIFY ->
          new Verification(admin, link, console.out())
              .verify(options.choice(), allRecords, seconds);
      case FAILOVER -> promotion.failOver(options.choice());
      case FAILBACK -> changes.failBack(cluster, options.choice());
      case RECOVER -> changes.recover(options.choice());
      case DELETE -> changes.delete(force);
      case LIST -> view.list();
      case DESCRIBE ->
          view.describe(
              link,
              options.choice(),
              json
                  ? StatusView.Form.JSON
                  : partitions ? StatusView.Form.PARTITIONS : StatusView.Form.TOPICS);
    }
  }
}
