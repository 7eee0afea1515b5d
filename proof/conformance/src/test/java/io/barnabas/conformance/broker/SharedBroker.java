package io.barnabas.conformance.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.property.ProcessLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives tests the {@link Broker} that all of them share; it is started for the first and ended
 * after the last. With {@code -Dconformance.bootstrap=host:port} it is one that runs already, of
 * any make.
 */
public final class SharedBroker implements ParameterResolver {
  private static final String EXTERNAL = System.getProperty("conformance.bootstrap", "");

  /** The tests of this class share another broker: one without backup and mirroring. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  public @interface WithoutFeatures {}

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Broker.class;
  }

  @Override
  public Broker resolveParameter(ParameterContext parameter, ExtensionContext context) {
    if (!EXTERNAL.isEmpty()) {
      return Broker.at(Integer.parseInt(EXTERNAL.substring(EXTERNAL.lastIndexOf(':') + 1)));
    }
    boolean isBare = context.getRequiredTestClass().isAnnotationPresent(WithoutFeatures.class);
    Make make = isBare ? Make.withoutFeatures() : Make.underTest();
    return context
        .getRoot()
        .getStore(Namespace.create(SharedBroker.class))
        .getOrComputeIfAbsent(make, Running::start, Running.class)
        .process
        .broker();
  }

  /** The process; closed by JUnit when its root store is. */
  private record Running(BrokerProcess process, Path folder) implements AutoCloseable {
    static Running start(Make make) {
      try {
        Path folder = Files.createTempDirectory("conformance");
        ProcessLogs.watch(folder.resolve("stdout"));
        ProcessLogs.watch(folder.resolve("stderr"));
        // Tests write records with old timestamps, which a retention check would delete.
        BrokerSettings settings =
            BrokerSettings.in(folder)
                .madeBy(make)
                .forGroups()
                .with("log.retention.check.interval.ms", "86400000");
        return new Running(BrokerProcess.start(settings), folder);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() throws IOException {
      process.close();
      List<String> defects = ProcessLogs.drain(folder);
      Folders.delete(folder);
      assertThat(defects).as("defects of the shared broker").isEmpty();
    }
  }
}
