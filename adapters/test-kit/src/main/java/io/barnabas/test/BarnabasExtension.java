package io.barnabas.test;

import java.lang.annotation.Annotation;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Resolves parameters of type {@link TestCluster}. The cluster is configured by {@link
 * WithBarnabas} or {@link EmbeddedBarnabas}; the default is one broker per test class.
 */
public final class BarnabasExtension implements ParameterResolver {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(BarnabasExtension.class);

  /** Referenced by name, because Spring may not be on the class path. */
  private static final String SPRING =
      "org.springframework.test.context.junit.jupiter.SpringExtension";

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class
        && !isAutowired(parameter, context);
  }

  /**
   * Whether Spring resolves the parameter. JUnit rejects a parameter that two extensions support.
   */
  static boolean isAutowired(ParameterContext parameter, ExtensionContext context) {
    return usesSpring(context) && SpringWiring.autowires(parameter, context);
  }

  @Override
  public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return clusterOf(context).cluster();
  }

  /** Restores the system properties when the context's test or class ends. */
  static void closeWith(ExtensionContext context, SystemProperties properties) {
    context.getStore(NAMESPACE).put(properties, new Open<>(properties, SystemProperties::close));
  }

  static DeclaredCluster clusterOf(ExtensionContext context) {
    ExtensionContext owner = owner(context);
    Optional<Annotation> wanted = annotation(owner);
    boolean isOfSpring =
        wanted.isPresent() && owner.getTestMethod().isEmpty() && usesSpring(context);
    Class<?> test = owner.getRequiredTestClass();
    if (isOfSpring && !LentClusters.isLentBy(test, wanted.get())) {
      return SpringWiring.clusterOf(context);
    }
    Open<?> open =
        owner
            .getStore(NAMESPACE)
            .getOrComputeIfAbsent(
                owner.getUniqueId(),
                id ->
                    isOfSpring
                        ? lend(test, wanted.get())
                        : start(wanted.orElse(DeclaredCluster.DEFAULT)),
                Open.class);
    return (DeclaredCluster) open.resource();
  }

  private static Open<DeclaredCluster> start(Annotation wanted) {
    return new Open<>(
        DeclaredCluster.start(wanted, TestCluster.builder(), text -> text), DeclaredCluster::close);
  }

  private static Open<DeclaredCluster> lend(Class<?> test, Annotation wanted) {
    return new Open<>(LentClusters.of(test, wanted), cluster -> LentClusters.close(test));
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

  private static Optional<Annotation> annotation(ExtensionContext context) {
    return DeclaredCluster.onlyOne(
        context.getDisplayName(),
        DeclaredCluster.ANNOTATIONS.stream()
            .<Annotation>flatMap(
                type -> AnnotationSupport.findAnnotation(context.getElement(), type).stream())
            .toList());
  }

  static boolean usesSpring(ExtensionContext context) {
    return context.getTestClass().filter(BarnabasExtension::usesSpring).isPresent()
        || enclosing(context).filter(BarnabasExtension::usesSpring).isPresent();
  }

  static boolean usesSpring(Class<?> test) {
    return AnnotationSupport.findRepeatableAnnotations(test, ExtendWith.class).stream()
        .flatMap(it -> Arrays.stream(it.value()))
        .anyMatch(it -> it.getName().equals(SPRING));
  }

  @SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource
  private record Open<T>(T resource, Consumer<T> closer)
      implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    @Override
    public void close() {
      closer.accept(resource);
    }
  }
}
