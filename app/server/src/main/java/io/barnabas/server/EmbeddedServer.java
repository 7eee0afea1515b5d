package io.barnabas.server;

import io.barnabas.broker.BrokerBudget;
import io.barnabas.broker.BrokerProcess;
import io.barnabas.broker.StartControl;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.PropertiesText;
import io.barnabas.console.Probes;
import io.barnabas.network.ProcessResources;
import io.barnabas.server.logging.BrokerLogging;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs a test kit node, in the test JVM or in a child process. The API uses only JDK types, because
 * the kit calls it across class loaders.
 */
public final class EmbeddedServer {
  /** Avoids a host name lookup at startup, which can take seconds on macOS. */
  private static final String HOST = "127.0.0.1";

  private EmbeddedServer() {}

  /**
   * Runs a node from a properties file until standard input closes. That also happens if the parent
   * process dies, and works on Windows, which has no signals.
   */
  public static void main(String[] arguments) {
    BrokerLogging logging = BrokerLogging.install();
    Thread.setDefaultUncaughtExceptionHandler(Main::report);
    CompletableFuture<Void> stop = new CompletableFuture<>();
    Thread.ofPlatform().daemon().name("parent").start(() -> awaitEndOfInput(stop));
    int status = 0;
    try {
      BrokerConfig config = parse(PropertiesText.read(Path.of(arguments[0]), List.of()));
      logging.configure(config.logging()).forEach(line -> System.out.println("Warning: " + line));
      run(config, System.out::println, stop);
    } catch (RuntimeException | Error failure) {
      System.out.println("Barnabas can't start: " + Main.reason(failure));
      status = 1;
    }
    logging.close();
    Runtime.getRuntime().halt(status);
  }

  private static void awaitEndOfInput(CompletableFuture<Void> stop) {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException broken) {
      // Treat a read error as end of input.
    }
    stop.complete(null);
  }

  /**
   * Runs a node until {@code stop} completes, which also aborts a wait for the quorum. Returns once
   * the node's threads, ports and files are closed.
   *
   * @param lines receives the warnings and the ready message, worded as in {@link Main}
   */
  public static void run(
      Map<String, String> settings, Consumer<String> lines, CompletableFuture<?> stop) {
    settings.keySet().stream()
        .filter(name -> name.startsWith("logging."))
        .forEach(
            name -> lines.accept("Warning: " + name + " has no effect: the tests' logger is used"));
    run(parse(settings), lines, stop);
  }

  private static void run(BrokerConfig config, Consumer<String> lines, CompletableFuture<?> stop) {
    Consumer<String> warnings = line -> lines.accept("Warning: " + line);
    BrokerBudget budget = BrokerBudget.of(config, ProcessResources.budget(1));
    config.warnings().forEach(warnings);
    budget.warnings(budget.config()).forEach(warnings);
    HttpServers http = new HttpServers(config, warnings);
    RegistryFeature schemas = new RegistryFeature(config);
    BrokerProcess process = null;
    try {
      // Only a power cut would show a missing sync, and that ends the test too.
      process =
          BrokerProcess.start(budget, HOST, /* syncs= */ false, StartControl.until(stop), schemas);
      schemas.onStarted(process);
      http.start(process, schemas);
      if (config.metrics().isPresent()) {
        http.startMetrics(
            new Probes(process.observed(), http::whyNotReady, true), Optional.empty());
      }
      lines.accept("Barnabas is ready");
      stop.join();
    } finally {
      try {
        http.close();
        schemas.closeRegistry();
      } finally {
        if (process != null) {
          process.stop();
        }
      }
    }
  }

  private static BrokerConfig parse(Map<String, String> settings) {
    return BrokerConfig.parse(settings, HostDefaults.of(1, "data"));
  }
}
