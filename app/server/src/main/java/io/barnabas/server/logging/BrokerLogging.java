package io.barnabas.server.logging;

import io.barnabas.config.LoggingConfig;
import io.barnabas.observability.logging.DroppedLines;
import io.barnabas.observability.logging.LogLevel;
import io.barnabas.observability.logging.LogLevels;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * The SLF4J provider of a broker process. It is selected by {@link #install} rather than registered
 * as a service, so tools and applications on the same class path keep their own logger.
 */
public final class BrokerLogging
    implements SLF4JServiceProvider, ILoggerFactory, LogLevels.Owner, DroppedLines {
  private final LogLevels levels = new LogLevels();
  private final Map<String, Logger> loggers = new ConcurrentHashMap<>();
  private final IMarkerFactory markers = new BasicMarkerFactory();
  private final MDCAdapter context = new NOPMDCAdapter();
  private volatile LogOutput output = LogOutput.terminalOnly();

  /** Called by SLF4J. */
  public BrokerLogging() {
    levels.set("io.netty", LogLevel.WARN);
    // ZooKeeper's client logs each retry with a stack trace; the broker reports an outage once.
    levels.set("org.apache.zookeeper", LogLevel.ERROR);
    // At DEBUG the S3 client prints session tokens and every byte of an object.
    levels.set("org.apache.hc", LogLevel.WARN);
    levels.set("software.amazon", LogLevel.WARN);
    // The Raft library logs each step of an election in lines of a thousand characters.
    levels.set("org.apache.kafka", LogLevel.WARN);
    // Loggers are created on first use. Register these now, so that an operator can set their
    // levels earlier.
    levels.register("kafka.request.logger");
    levels.register("state.change.logger");
  }

  /**
   * Installs this provider for the process. If a Java agent has already initialized SLF4J, the
   * returned instance receives no events: see {@link #isInstalled}.
   */
  public static BrokerLogging install() {
    JournalStream.install();
    System.setProperty("slf4j.provider", BrokerLogging.class.getName());
    System.setProperty("slf4j.internal.verbosity", "WARN");
    return LoggerFactory.getILoggerFactory() instanceof BrokerLogging own
        ? own
        : new BrokerLogging();
  }

  private boolean isInstalled() {
    return LoggerFactory.getILoggerFactory() instanceof BrokerLogging;
  }

  /**
   * Applies the settings and opens the files.
   *
   * @return warnings for the operator
   * @throws InvalidConfigException if a level is unknown, or the files can't be opened
   */
  public List<String> configure(LoggingConfig config) {
    if (!isInstalled()) {
      return List.of(
          "a Java agent has initialized SLF4J: there are no log files, and logging.* has no effect");
    }
    LogOptions options = new LogOptions(System.getProperties(), System.getenv());
    options.levels(config.levels()).forEach(levels::set);
    output = LogOutput.open(config, options.directory(), options.isDaemon());
    return options.warnings();
  }

  /** Prints a line that scripts read, and copies it to server.log. Log levels don't apply. */
  public void print(LogLevel level, String message) {
    output.print(level, message);
  }

  /** Copies to server.log a message that the process printed directly to the terminal. */
  public void keep(LogLevel level, String message) {
    output.keep(level, message);
  }

  /** Flushes the queued lines before the process exits. */
  public void close() {
    output.close();
  }

  @Override
  public long droppedLines() {
    return output.droppedLines();
  }

  @Override
  public LogLevels levels() {
    return levels;
  }

  @Override
  public Logger getLogger(String name) {
    return loggers.computeIfAbsent(
        name, _ -> new BrokerLogger(name, levels.register(name), event -> output.write(event)));
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    return this;
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return markers;
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return context;
  }

  @Override
  public String getRequestedApiVersion() {
    return "2.0.99";
  }

  @Override
  public void initialize() {}
}
