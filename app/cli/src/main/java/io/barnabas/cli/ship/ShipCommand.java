package io.barnabas.cli.ship;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.OrderlyEnd;
import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code barnabas ship}. */
@Command(
    name = "ship",
    sortOptions = false,
    description = {
      "Send the lines of log files to a topic, and follow the files as they grow.", "",
      "Files may be rotated (app.log.1, app-2026-12-24.log, also compressed), truncated or edited, also while this does not run. An edit of lines that were sent is not sent, except for new first lines.",
          "",
      "The place in each file is saved in the topic barnabas-ship, in one transaction with the lines. So consumers with isolation.level=read_committed get each line once."
    },
    footer = {"", "Example:", "  barnabas ship --file /var/log/app.log --topic logs"})
public final class ShipCommand implements Callable<Integer> {
  private static final int IDLE_MS = 100;
  private static final int IDLE_STEPS_OF_AN_EDIT = 10;
  private static final int AFTER_FAILURE_MS = 1_000;

  /** A shipper that was killed holds up the topic's readers until its transaction times out. */
  private static final ClientProperties DEFAULTS =
      new ClientProperties(
          Map.of(
              "bootstrap.servers",
              "localhost:9092",
              "transaction.timeout.ms",
              "30000",
              "max.block.ms",
              "10000"));

  private final Console console;

  @Option(
      names = "--file",
      required = true,
      arity = "1..*",
      paramLabel = "FILE",
      description = "A log file, or several. It need not be there yet.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--topic",
      required = true,
      paramLabel = "TOPIC",
      description = "Where the lines go. Their key is NAME:FILE.")
  private String topic = "";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description =
          "The name under which places are saved; the host's if left out. Set it where that changes, as in a container.")
  private @Nullable String name;

  @Option(names = "--once", description = "Send what is there, and end.")
  private boolean once;

  @Option(
      names = "--numbered-rotation",
      description =
          "Take every file like app-1.log for a rotated app.log, and never for another log.")
  private boolean numberedRotation;

  @Option(
      names = "--rotated-dir",
      paramLabel = "FOLDER",
      description =
          "Another folder to which files are rotated, as by logrotate's olddir. It may be relative to the log's.")
  private List<Path> rotatedFolders = new ArrayList<>();

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      description = "A broker of the cluster; localhost:9092 if left out.")
  private @Nullable String server;

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description = "A properties file with settings for the producer.")
  private @Nullable Path config;

  public ShipCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Set<Path> logs =
        files.stream().map(this::checked).collect(Collectors.toCollection(TreeSet::new));
    String machine = name == null ? hostName() : name;
    ClientProperties settings =
        DEFAULTS.overriddenBy(
            ClientSettings.merged(
                    config, server == null ? List.of() : List.of("bootstrap.servers=" + server))
                .values());
    try (OrderlyEnd end = new OrderlyEnd();
        Cluster cluster = Cluster.of(settings, "barnabas-ship")) {
      List<Shipper> shippers =
          logs.stream()
              .map(
                  log ->
                      new Shipper(
                          log,
                          logs,
                          new FollowedLog.Options(
                              once ? 0 : IDLE_STEPS_OF_AN_EDIT,
                              once,
                              numberedRotation,
                              rotatedFolders.stream()
                                  .map(it -> log.resolveSibling(it).normalize())
                                  .toList()),
                          () -> new Shipment(cluster, settings, topic, machine + ":" + log)))
              .toList();
      try {
        console
            .err()
            .printf(
                "Shipped %d lines to %s.%n",
                once ? drain(shippers, end) : follow(shippers, end), topic);
      } finally {
        shippers.forEach(Shipper::close);
      }
    }
    return 0;
  }

  private Path checked(Path given) {
    Path file = given.toAbsolutePath().normalize();
    if (Files.notExists(file)) {
      if (!Files.isDirectory(file.resolveSibling("")) || (once && !wasRotated(file))) {
        throw new UsageException("there is no " + file + "; is it spelled right?");
      }
      console.err().println("There is no " + file + (once ? " now." : " yet; waiting for it."));
    } else if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new UsageException(file + " is not a file that this user may read");
    }
    return file;
  }

  private static boolean wasRotated(Path log) {
    try {
      return !Generation.rotatedFrom(log, Set.of(log.resolveSibling("")), Set.of()).isEmpty();
    } catch (IOException e) {
      throw new UsageException("can't list the folder of " + log + ": " + e);
    }
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException _) {
      throw new UsageException("this machine does not know its name; give it one with --name");
    }
  }

  private static long drain(List<Shipper> shippers, OrderlyEnd end) {
    return LongStream.generate(
            () -> end.isAskedFor() ? 0 : shippers.stream().mapToLong(Shipper::step).sum())
        .takeWhile(lines -> lines > 0)
        .sum();
  }

  /** What fails at the first step ends the command. Later failures are waited out. */
  private long follow(List<Shipper> shippers, OrderlyEnd end) {
    long lines = shippers.stream().mapToLong(Shipper::step).sum();
    console.err().printf("Shipping to %s. Ctrl-C stops it.%n", topic);
    Map<Shipper, String> troubles = new HashMap<>();
    while (!end.isAskedFor() && !Thread.currentThread().isInterrupted()) {
      long more = shippers.stream().mapToLong(shipper -> step(shipper, troubles)).sum();
      lines += more;
      if (more == 0) {
        LockSupport.parkNanos(
            TimeUnit.MILLISECONDS.toNanos(troubles.isEmpty() ? IDLE_MS : AFTER_FAILURE_MS));
      }
    }
    return lines;
  }

  /** Tells each trouble once, and its end. */
  private int step(Shipper shipper, Map<Shipper, String> troubles) {
    try {
      int lines = shipper.step();
      if (troubles.remove(shipper) != null) {
        console.err().println("Shipping continues.");
      }
      return lines;
    } catch (ClientException e) {
      String trouble = "Trying again: " + e.getMessage();
      if (!trouble.equals(troubles.put(shipper, trouble))) {
        console.err().println(trouble);
      }
      return 0;
    }
  }
}
