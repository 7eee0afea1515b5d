package io.barnabas.cli.front;

import static io.barnabas.cli.OptionChecks.refuse;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.Console;
import io.barnabas.cli.OwnLogin;
import io.barnabas.cli.Tool;
import io.barnabas.cli.doctor.DoctorCommand;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.observability.BuildInfo;
import io.barnabas.observability.export.MetricsText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code barnabas report}. */
@Command(
    name = "report",
    sortOptions = false,
    description = {
      "Write what a maintainer needs for a bug report into one zip file: versions, settings, the output of doctor, metrics, threads and logs. It hides passwords and reads no keys or records, but it does name hosts, topics and users.",
      "",
      "Run it on the broker's machine, as its user or as root. It collects what it can if the broker is down, and prints what is missing."
    },
    footer = {"", "Example:", "  barnabas report --bootstrap-server localhost:9092"})
final class ReportCommand implements Callable<Integer> {
  private final Console console;

  /** Where each part comes from, so that the wrong node's files are noticed. */
  private final List<String> sources = new ArrayList<>();

  private final Path home = Path.of(System.getProperty("barnabas.home", "."));

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      description = "A broker of the cluster; localhost:9092 if left out.")
  private String servers = "localhost:9092";

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description = "A properties file with an administrator's settings for the client.")
  private @Nullable Path commandConfig;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "The broker's server.properties. By default, that of the running broker, or else of this installation.")
  private @Nullable Path config;

  @Option(
      names = "--logs",
      paramLabel = "PATH",
      description =
          "The folder with server.log, or a file with the broker's output. By default, the folder of the running broker, or else of this installation.")
  private @Nullable Path logs;

  @Option(
      names = "--pid",
      paramLabel = "PID",
      description = "The broker's process, if several run.")
  private @Nullable Long pid;

  @Option(
      names = "--output",
      paramLabel = "FILE",
      description = "The new file; barnabas-report.zip if left out.")
  private Path output = Path.of("barnabas-report.zip");

  ReportCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    refuse(Files.exists(output), output + " exists. Name a new file with --output");
    ReportParts parts = new ReportParts();
    parts.add("versions.txt", versions());
    parts.attempt("Threads", () -> addProcess(parts));
    if (config == null) {
      sources.add(
          "No running broker names its settings file. If it is not this one, pass --config:");
    }
    Path settingsFile = config != null ? config : home.resolve("config/server.properties");
    Path logsPath =
        logs != null
            ? logs
            : Optional.ofNullable(System.getenv("LOG_DIR"))
                .map(Path::of)
                .orElse(home.resolve("logs"));
    sources.addAll(
        List.of("Settings file: " + settingsFile, "Logs: " + logsPath, "Cluster: " + servers));
    parts.add("sources.txt", String.join("\n", sources));
    parts.attempt("Settings file", () -> parts.addSettings(settingsFile));
    parts.attempt("Logs", () -> parts.addLogs(logsPath));
    parts.attempt("The cluster's state", () -> addCluster(parts));
    Map<String, String> files = parts.files();
    write(files);
    console.out().println("Wrote " + output + " with " + String.join(", ", files.keySet()) + ".");
    console.out().print(files.get("sources.txt"));
    parts.missing().forEach(it -> console.out().println("Missing. " + it));
    console.out().println("It names hosts, topics and users. Look through it before you share it.");
    return 0;
  }

  private static String versions() {
    return "Barnabas %s%nJava %s %s%n%s %s on %s, %d processors%nWritten at %s%n"
        .formatted(
            BuildInfo.CURRENT.versionAndCommit(),
            System.getProperty("java.vendor"),
            Runtime.version(),
            System.getProperty("os.name"),
            System.getProperty("os.version"),
            System.getProperty("os.arch"),
            Runtime.getRuntime().availableProcessors(),
            Instant.now());
  }

  /** Leaves out the system properties and the command line, which may hold passwords. */
  private void addProcess(ReportParts parts) throws IOException, InterruptedException {
    long process = BrokerJvm.find(pid);
    sources.add("Process: " + process);
    Path cwd = Path.of("/proc", "" + process, "cwd");
    Path folder = Files.exists(cwd) ? cwd.toRealPath() : cwd;
    for (String argument : BrokerJvm.argumentsOf(process)) {
      if (logs == null && argument.matches("-Dbarnabas\\.logs\\.dir=.+")) {
        logs = folder.resolve(argument.substring(argument.indexOf('=') + 1));
      } else if (config == null && argument.matches("[^-][^=]*\\.properties")) {
        config = folder.resolve(argument);
      }
    }
    parts.add("threads.txt", BrokerJvm.jcmd(process, "Thread.print", "-l"));
    parts.add(
        "jvm.txt",
        BrokerJvm.jcmd(process, "VM.version")
            + BrokerJvm.jcmd(process, "VM.flags")
            + BrokerJvm.jcmd(process, "GC.heap_info"));
  }

  private void addCluster(ReportParts parts) throws IOException, InterruptedException {
    List<String> doctor = new ArrayList<>(List.of("--bootstrap-server", servers));
    ClientProperties settings =
        commandConfig == null
            ? new ClientProperties(OwnLogin.at(servers))
            : ClientProperties.load(commandConfig);
    if (commandConfig != null) {
      parts.learnSecretsOf(commandConfig);
      doctor.add("--command-config=" + commandConfig);
    }
    try (Cluster cluster =
        Cluster.of(settings.overriddenBy(Map.of("bootstrap.servers", servers)), "barnabas-cli")) {
      cluster.refresh();
      ByteArrayOutputStream findings = new ByteArrayOutputStream();
      PrintStream out = new PrintStream(findings, true, UTF_8);
      int _ =
          Tool.run(
              DoctorCommand::new,
              new Console(console.in(), out, out),
              doctor.toArray(String[]::new));
      parts.add("doctor.txt", findings.toString(UTF_8));
      parts.attempt("Topics", () -> parts.addTopics(cluster));
      for (int broker : cluster.view().nodes().keySet()) {
        parts.attempt("Settings of broker " + broker, () -> parts.addSettings(cluster, broker));
        parts.attempt(
            "Metrics of broker " + broker,
            () ->
                parts.add(
                    "broker-" + broker + "/metrics.txt",
                    MetricsText.ask(cluster, broker)
                        .orElseThrow(
                            () ->
                                new ClientException(
                                    "they need a Barnabas broker, and CLUSTER_ACTION on the cluster"))));
      }
    }
  }

  private void write(Map<String, String> files) {
    try (ZipOutputStream zip =
        new ZipOutputStream(Files.newOutputStream(output, StandardOpenOption.CREATE_NEW))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue().getBytes(UTF_8));
      }
    } catch (IOException e) {
      throw new ClientException(
          "can't write " + output + " (" + e + "). Name another file with --output", e);
    }
  }
}
