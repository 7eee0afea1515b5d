package io.barnabas.test;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Mimics {@code @EmbeddedKafka} outside a Spring context. It injects the broker as a test
 * parameter, and sets system properties so that an application started by the test finds the
 * cluster.
 */
final class EmbeddedKafkaCompatibility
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

  /**
   * Skips Spring tests: their context must load later, because {@code @BeforeAll} may do setup for
   * it.
   */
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

  /** Publishes again, because Spring may have replaced a dirty context since {@code beforeEach}. */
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
