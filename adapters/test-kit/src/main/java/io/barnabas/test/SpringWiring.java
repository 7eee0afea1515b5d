package io.barnabas.test;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Adds the cluster to the application context of an annotated test. Through spring.factories,
 * Spring calls this class for every test of a project, so it must use no API newer than Spring 5.3.
 */
final class SpringWiring implements ContextCustomizerFactory {
  private static final String BEAN = "barnabasDeclaredCluster";
  private static final String EMBEDDED_KAFKA =
      "org.springframework.kafka.test.context.EmbeddedKafka";

  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> test, List<ContextConfigurationAttributes> attributes) {
    boolean hasSpringsOwn =
        MergedAnnotations.from(test, SearchStrategy.TYPE_HIERARCHY).isPresent(EMBEDDED_KAFKA);
    Optional<Customizer> wanted = find(test);
    if (wanted.isEmpty()) {
      // A method-level cluster starts after the context loads. Give the context a default cluster,
      // so that it does not connect to a real one.
      return !hasSpringsOwn && hasAnnotatedMethod(test)
          ? new Customizer(DeclaredCluster.DEFAULT, null)
          : null;
    }
    if (hasSpringsOwn) {
      throw new IllegalStateException(
          test
              + " has or inherits both @EmbeddedKafka and @"
              + wanted.get().wanted().annotationType().getSimpleName()
              + ": remove one");
    }
    return wanted.get();
  }

  /**
   * Also searches enclosing classes: JUnit applies their annotations to inner classes, regardless
   * of Spring's nested test configuration.
   */
  private static Optional<Customizer> find(Class<?> test) {
    Optional<Customizer> own =
        DeclaredCluster.onlyOne(test, annotationsOf(test))
            .map(it -> new Customizer(it, LentClusters.isLentBy(test, it) ? test : null));
    return own.isEmpty() && ClassUtils.isInnerClass(test) ? find(test.getEnclosingClass()) : own;
  }

  private static List<Annotation> annotationsOf(AnnotatedElement element) {
    MergedAnnotations all = MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
    return DeclaredCluster.ANNOTATIONS.stream()
        .filter(all::isPresent)
        .<Annotation>map(type -> all.get(type).synthesize())
        .toList();
  }

  /** Before spring-kafka-test 3.1, EmbeddedKafkaBroker is a class rather than an interface. */
  private static boolean hasBrokerInterface() {
    ClassLoader loader = SpringWiring.class.getClassLoader();
    return ClassUtils.isPresent(DeclaredCluster.SPRING_BROKER, loader)
        && ClassUtils.resolveClassName(DeclaredCluster.SPRING_BROKER, loader).isInterface();
  }

  private static boolean hasAnnotatedMethod(Class<?> test) {
    return Arrays.stream(ReflectionUtils.getAllDeclaredMethods(test))
        .anyMatch(method -> !annotationsOf(method).isEmpty());
  }

  static DeclaredCluster clusterOf(ExtensionContext test) {
    return SpringExtension.getApplicationContext(test).getBean(BEAN, DeclaredCluster.class);
  }

  static boolean autowires(ParameterContext parameter, ExtensionContext test) {
    return new SpringExtension().supportsParameter(parameter, test);
  }

  /**
   * Part of the key in Spring's cache, so tests with equal annotations share a context.
   *
   * @param lender the class that owns the cluster; null if the context does
   */
  private record Customizer(Annotation wanted, @Nullable Class<?> lender)
      implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      ApplicationContext parent = context.getParent();
      DeclaredCluster declared =
          parent != null && parent.containsBean(BEAN)
              ? parent.getBean(BEAN, DeclaredCluster.class)
              : startFor(context);
      ((DefaultListableBeanFactory) context.getBeanFactory())
          .registerDisposableBean(
              "barnabasSystemProperties",
              SystemProperties.untilFirstTest(declared.properties())::close);
      SpringProperties properties = new SpringProperties(context.getEnvironment(), declared);
      properties.apply();
      // Apply again after @PropertySource has added its files.
      context.addBeanFactoryPostProcessor(beans -> properties.apply());
    }

    private DeclaredCluster startFor(ConfigurableApplicationContext context) {
      DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
      DeclaredCluster declared;
      if (lender != null) {
        declared = LentClusters.of(lender, wanted);
      } else {
        TestCluster.Builder defaults =
            TestCluster.builder().schemaRegistry().beforeExit(context::close);
        declared =
            DeclaredCluster.start(
                wanted, defaults, context.getEnvironment()::resolveRequiredPlaceholders);
        // Registered first, so that the cluster is destroyed last.
        beans.registerDisposableBean(BEAN, declared::close);
      }
      beans.registerSingleton(BEAN, declared);
      beans.registerSingleton("barnabasTestCluster", declared.cluster());
      if (hasBrokerInterface()) {
        beans.registerSingleton("embeddedKafka", SpringBroker.of(declared));
      }
      return declared;
    }
  }
}
