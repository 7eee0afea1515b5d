package io.barnabas.test;

import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Resolves parameters of type {@link TestCluster}: as {@link WithBarnabas} says, else one broker
 * for the class.
 */
public final class BarnabasExtension implements ParameterResolver {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(BarnabasExtension.class);

  /** By name, since an application need not have Spring. */
  private static final String SPRING =
      "org.springframework.test.context.junit.jupiter.SpringExtension";

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class
        && !isAutowired(parameter, context);
  }

  /** JUnit refuses a parameter that two extensions offer. */
  static boolean isAutowired(ParameterContext parameter, ExtensionContext context) {
    return usesSpring(context) && SpringWiring.autowires(parameter, context);
  }

  @Override
  public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return clusterOf(context).cluster();
  }

  /** Closes it when that test or class ends. */
  static void closeWith(ExtensionContext context, AutoCloseable resource) {
    context.getStore(NAMESPACE).put(resource, new Open(resource));
  }

  static DeclaredCluster clusterOf(ExtensionContext context) {
    ExtensionContext owner = owner(context);
    Optional<WithBarnabas> wanted = annotation(owner);
    if (wanted.isPresent() && owner.getTestMethod().isEmpty() && usesSpring(context)) {
      return SpringWiring.clusterOf(context);
    }
    Open open =
        owner
            .getStore(NAMESPACE)
            .getOrComputeIfAbsent(
                owner.getUniqueId(),
                id ->
                    new Open(
                        DeclaredCluster.start(
                            wanted.orElse(DeclaredCluster.DEFAULT),
                            TestCluster.builder(),
                            text -> text)),
                Open.class);
    return (DeclaredCluster) open.resource();
  }

  /** The nearest context with the annotation, else the outermost class. */
  private static ExtensionContext owner(ExtensionContext context) {
    return annotation(context).isPresent()
        ? context
        : enclosing(context).map(BarnabasExtension::owner).orElse(context);
  }

  private static Optional<ExtensionContext> enclosing(ExtensionContext context) {
    return context.getParent().filter(parent -> parent.getTestClass().isPresent());
  }

  private static Optional<WithBarnabas> annotation(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), WithBarnabas.class);
  }

  static boolean usesSpring(ExtensionContext context) {
    return AnnotationSupport.findRepeatableAnnotations(context.getTestClass(), ExtendWith.class)
            .stream()
            .flatMap(it -> Arrays.stream(it.value()))
            .anyMatch(it -> it.getName().equals(SPRING))
        || enclosing(context).filter(BarnabasExtension::usesSpring).isPresent();
  }

  @SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource
  private record Open(AutoCloseable resource)
      implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    @Override
    public void close() throws Exception {
      resource.close();
    }
  }
}
