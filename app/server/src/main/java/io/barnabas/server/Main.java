package io.barnabas.server;

import io.barnabas.broker.BrokerBudget;
import io.barnabas.broker.BrokerProcess;
import io.barnabas.broker.StartControl;
import io.barnabas.broker.cluster.UnreachableControllerException;
import io.barnabas.broker.storage.ForeignDirectoryException;
import io.barnabas.broker.takeover.TakeoverRefusedException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.console.Console;
import io.barnabas.console.Probes;
import io.barnabas.console.login.LoginConfig;
import io.barnabas.environment.Defects;
import io.barnabas.environment.real.SystemClock;
import io.barnabas.log.LogException;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.network.ProcessResources;
import io.barnabas.observability.export.KafkaBeans;
import io.barnabas.observability.logging.LogLevel;
import io.barnabas.observability.status.OpenJmxPort;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.RefusedException;
import io.barnabas.security.login.InvalidLoginException;
import io.barnabas.security.proxy.Proxies;
import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.server.console.ConsoleStart;
import io.barnabas.server.logging.BrokerLogging;
import java.net.BindException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Starts a broker as a process. What keeps it from starting is told in one line, and the exit
 * status is 1. {@link Systemd} has the exception.
 */
public final class Main {
  private Main() {}

  /** Runs a broker until the process is told to end. */
  public static void main(String[] arguments) {
    BrokerLogging logging = prepareJvm();
    Systemd systemd = Systemd.of(System.getenv());
    ShutdownHook hook = ShutdownHook.install(systemd::stopping, logging::close);
    ForeignFiles foreign = new ForeignFiles(List.of());
    try {
      BrokerConfig given = CommandLine.parse(List.of(arguments)).config(hostDefaults());
      List<String> warnings = new ArrayList<>(logging.configure(given.logging()));
      logging.keep(LogLevel.INFO, "Starting, process id " + ProcessHandle.current().pid());
      NodeDirectories directories = new NodeDirectories(given);
      foreign = new ForeignFiles(directories.all().toList());
      RunHistory history = new RunHistory(directories, new SystemClock());
      BrokerConfig config = history.applyTo(given, hostDefaults(), installation());
      warnings.addAll(history.warnings());
      BrokerBudget budget = check(config, directories, warnings, logging);
      directories.followUmask();
      Optional<HttpServers> http = openHttp(config, logging);
      RegistryFeature schemas = new RegistryFeature(config);
      Optional<StrimziAgent> strimzi = StrimziAgent.of(config);
      StartControl control =
          new StartControl(
              hook.requested(),
              systemd::onControllerWait,
              recovery -> strimzi.ifPresent(it -> it.onRecovery(recovery)),
              history.clock());
      BrokerProcess process = BrokerProcess.start(budget, control, schemas, CopyDetector.factory());
      schemas.onStarted(process);
      // Clients are served from here on, so a signal must find the hook while the console starts.
      CompletableFuture<Optional<Console>> console = new CompletableFuture<>();
      hook.onStarted(() -> shutDown(process, schemas, console, http, logging));
      history.record(config);
      directories.noteUse().forEach(it -> print(logging, LogLevel.WARN, "Warning: " + it));
      OpenJmxPort.warning(System.getProperties())
          .ifPresent(warning -> print(logging, LogLevel.WARN, "Warning: " + warning));
      config.notes().forEach(note -> print(logging, LogLevel.WARN, "Note: " + note));
      if (http.isPresent()) {
        http.get().start(process, schemas);
      }
      Probes probes =
          new Probes(
              process.observed(),
              () -> http.flatMap(it -> it.whyNotReady()),
              config.metrics().isPresent());
      console.complete(
          ConsoleStart.beside(
              probes, config, http.isEmpty() ? Optional.empty() : http.get().registry()));
      if (http.isPresent()) {
        http.get().startMetrics(probes, console.join());
      }
      if (Boolean.getBoolean("barnabas.jmx")) {
        KafkaBeans.start(process.observed());
      }
      Optional<String> page = console.join().map(Console::url);
      announce(new StartBanner(config, process.addresses(), page), budget, http, logging);
      systemd.ready();
      strimzi.ifPresent(StrimziAgent::ready);
    } catch (RuntimeException | Error failure) {
      if (!hook.onAbandoned()) {
        print(
            logging,
            LogLevel.ERROR,
            "Barnabas can't start: " + foreign.explain(failure, reason(failure)));
        logging.close();
        // Shards and disk threads may be running already.
        Runtime.getRuntime().halt(systemd.exitStatus(failure));
      }
    }
  }

  private static BrokerLogging prepareJvm() {
    AsciiDigits.install();
    AddressCache.shorten();
    Proxies.allowLoginForTunnels();
    BrokerLogging logging = BrokerLogging.install();
    Thread.setDefaultUncaughtExceptionHandler(Main::report);
    return logging;
  }

  /** Refuses bad settings and missing disks before any log is opened, and prints all warnings. */
  private static BrokerBudget check(
      BrokerConfig config,
      NodeDirectories directories,
      List<String> earlierWarnings,
      BrokerLogging logging) {
    var _ = ConsoleStart.alertChannels(config);
    List<String> diskWarnings = directories.requireDisks();

    Optional<String> dataLeftBehind = installation().requireNoDataLeftBehind(config);
    BrokerBudget budget = BrokerBudget.of(config, ProcessResources.budget(1));
    Stream.of(
            config.warnings().stream(),
            earlierWarnings.stream(),
            diskWarnings.stream(),
            dataLeftBehind.stream(),
            budget.warnings(budget.config()).stream(),
            config.openListeners().stream(),
            JvmOptions.warning(System.getenv()).stream())
        .flatMap(lines -> lines)
        .forEach(warning -> print(logging, LogLevel.WARN, "Warning: " + warning));
    var _ = ConsoleStart.connect(config);
    var _ = ConsoleStart.outsideRegistry(config);
    var _ = LoginConfig.of(config);
    return budget;
  }

  /** A thread that a plugin has started runs nothing of ours, and its failure is no defect. */
  static void report(Thread thread, Throwable failure) {
    if (Plugins.owns(thread)) {
      LoggerFactory.getLogger(Main.class)
          .error("A plugin's thread {} failed", thread.getName(), failure);
    } else {
      Defects.report(failure);
    }
  }

  /** Takes the ports before any log is opened. While all are off, none of it is loaded. */
  private static Optional<HttpServers> openHttp(BrokerConfig config, BrokerLogging logging) {
    if (config.schemaRegistry().isEmpty()
        && config.httpProxy().isEmpty()
        && config.metrics().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new HttpServers(config, warning -> print(logging, LogLevel.WARN, "Warning: " + warning)));
  }

  private static void announce(
      StartBanner banner, BrokerBudget budget, Optional<HttpServers> http, BrokerLogging logging) {
    boolean isContainer = Boolean.getBoolean("barnabas.container");
    boolean isRemote = isContainer || StrimziAgent.isWanted();
    print(logging, LogLevel.INFO, isRemote ? banner.readyInContainer() : banner.ready());
    print(logging, LogLevel.INFO, budget.summary());
    if (http.isPresent()) {
      http.get().addresses().forEach(line -> print(logging, LogLevel.INFO, line));
    }
    if (isContainer) {
      banner.containerHints().forEach(line -> print(logging, LogLevel.INFO, line));
    }
  }

  /** Scripts read these lines, so on the terminal they are plain in every log format. */
  private static void print(BrokerLogging logging, LogLevel level, String line) {
    logging.print(level, line);
  }

  private static void shutDown(
      BrokerProcess process,
      RegistryFeature schemas,
      CompletableFuture<Optional<Console>> console,
      Optional<HttpServers> http,
      BrokerLogging logging) {
    try {
      logging.keep(LogLevel.INFO, "Shutting down");
      console.join().ifPresent(Console::close);
      if (http.isPresent()) {
        http.get().close();
      }
      schemas.closeRegistry();
      process.stop();
      logging.keep(LogLevel.INFO, "Shutdown complete");
    } finally {
      logging.close();
    }
  }

  private static HostDefaults hostDefaults() {
    return HostDefaults.of(
        Runtime.getRuntime().availableProcessors(), installation().data().toString());
  }

  private static Installation installation() {
    return new Installation(Path.of(System.getProperty("barnabas.home", ".")));
  }

  /** What to tell the operator, in one line. */
  static String reason(Throwable failure) {
    Throwable cause = failure.getCause();
    return switch (failure) {
      case CompletionException wrapper when cause != null -> reason(cause);
      case InvalidConfigException e -> String.valueOf(e.getMessage());
      case ForeignDirectoryException e -> String.valueOf(e.getMessage());
      case TakeoverRefusedException e -> String.valueOf(e.getMessage());
      case MetadataStoreException e -> String.valueOf(e.getMessage());
      case LogException e -> String.valueOf(e.getMessage());
      case InvalidLoginException e -> String.valueOf(e.getMessage());
      case InvalidTlsException e -> String.valueOf(e.getMessage());
      case BindException e -> String.valueOf(e.getMessage());
      case UnreachableControllerException e -> String.valueOf(e.getMessage());
      case RefusedException e -> String.valueOf(e.getMessage());
      default -> failure.toString();
    };
  }
}
