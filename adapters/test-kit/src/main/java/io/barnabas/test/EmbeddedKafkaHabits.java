package io.barnabas.test;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives tests what they had from {@code @EmbeddedKafka} outside a Spring context: its broker as a
 * parameter, and system properties, by which an application that a test starts finds the cluster.
 */
final class EmbeddedKafkaHabits
    implements ParameterResolver,
        BeforeAllCallback,
        AfterAllCallback,
        BeforeEachCallback,
        BeforeTestExecutionCallback {
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType().getName().equals(DeclaredCluster.SPRING_BROKER)
        && !BarnabasExtension.isAutowired(parameter, context);
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return SpringBroker.of(BarnabasExtension.clusterOf(context));
  }

  /** A Spring context is loaded later: {@code @BeforeAll} may prepare what it needs. */
  @Override
  public void beforeAll(ExtensionContext context) {
    if (!BarnabasExtension.usesSpring(context)) {
      publish(context);
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    publish(context);
  }

  /** Spring may have replaced a dirty context since. */
  @Override
  public void beforeTestExecution(ExtensionContext context) {
    publish(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    SystemProperties.closeProvisional();
  }

  private static void publish(ExtensionContext context) {
    BarnabasExtension.closeWith(
        context, new SystemProperties(BarnabasExtension.clusterOf(context).properties()));
  }
}
