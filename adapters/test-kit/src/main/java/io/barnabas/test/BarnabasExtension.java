package io.barnabas.test;

import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Resolves parameters of type {@link TestCluster}: as {@link WithBarnabas} says, else one broker
 * for the class.
 */
public final class BarnabasExtension implements ParameterResolver {
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class;
  }

  @Override
  public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
    ExtensionContext owner = owner(context);
    return owner
        .getStore(ExtensionContext.Namespace.create(BarnabasExtension.class))
        .getOrComputeIfAbsent(
            owner.getUniqueId(),
            id ->
                new Running(
                    annotation(owner).map(BarnabasExtension::start).orElseGet(TestCluster::start)),
            Running.class)
        .cluster();
  }

  /** The nearest context with the annotation, else the outermost class. */
  private static ExtensionContext owner(ExtensionContext context) {
    return annotation(context).isPresent()
        ? context
        : context
            .getParent()
            .filter(parent -> parent.getTestClass().isPresent())
            .map(BarnabasExtension::owner)
            .orElse(context);
  }

  private static Optional<WithBarnabas> annotation(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), WithBarnabas.class);
  }

  private static TestCluster start(WithBarnabas wanted) {
    TestCluster.Builder builder = TestCluster.builder().nodes(wanted.nodes());
    for (String topic : wanted.topics()) {
      builder.topic(topic, wanted.partitions());
    }
    for (String setting : wanted.settings()) {
      String[] parts = setting.split("=", 2);
      if (parts.length < 2) {
        throw new IllegalArgumentException("write the setting '" + setting + "' as name=value");
      }
      builder.setting(parts[0].strip(), parts[1].strip());
    }
    return builder.start();
  }

  @SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource
  private record Running(TestCluster cluster)
      implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    @Override
    public void close() {
      cluster.close();
    }
  }
}
