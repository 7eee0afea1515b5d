package io.barnabas.test;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Gives the application context of an annotated test its cluster. Named in spring.factories. */
final class SpringWiring implements ContextCustomizerFactory {
  private static final String BEAN = "barnabasDeclaredCluster";
  private static final String EMBEDDED_KAFKA =
      "org.springframework.kafka.test.context.EmbeddedKafka";

  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> test, List<ContextConfigurationAttributes> attributes) {
    // JUnit passes the annotation on to inner classes, whatever @NestedTestConfiguration says.
    MergedAnnotations annotations =
        MergedAnnotations.search(SearchStrategy.TYPE_HIERARCHY)
            .withEnclosingClasses(ClassUtils::isInnerClass)
            .from(test);
    if (!annotations.isPresent(WithBarnabas.class)) {
      // A method's cluster comes too late for the context, which must not use a real one instead.
      return hasAnnotatedMethod(test) && !annotations.isPresent(EMBEDDED_KAFKA)
          ? new Customizer(DeclaredCluster.DEFAULT)
          : null;
    }
    if (annotations.isPresent(EMBEDDED_KAFKA)) {
      throw new IllegalStateException(
          test.getName() + " has or inherits both @WithBarnabas and @EmbeddedKafka: remove one");
    }
    return new Customizer(annotations.get(WithBarnabas.class).synthesize());
  }

  private static boolean hasAnnotatedMethod(Class<?> test) {
    return Arrays.stream(ReflectionUtils.getAllDeclaredMethods(test))
        .anyMatch(method -> AnnotatedElementUtils.hasAnnotation(method, WithBarnabas.class));
  }

  static DeclaredCluster clusterOf(ExtensionContext test) {
    return SpringExtension.getApplicationContext(test).getBean(BEAN, DeclaredCluster.class);
  }

  static boolean autowires(ParameterContext parameter, ExtensionContext test) {
    return new SpringExtension().supportsParameter(parameter, test);
  }

  /** Part of the key in Spring's cache, so tests with equal annotations share a context. */
  private record Customizer(WithBarnabas wanted) implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      ApplicationContext parent = context.getParent();
      DeclaredCluster declared =
          parent != null && parent.containsBean(BEAN)
              ? parent.getBean(BEAN, DeclaredCluster.class)
              : startFor(context);
      SpringProperties properties = new SpringProperties(context.getEnvironment(), declared);
      properties.apply();
      // By then @PropertySource has added its files.
      context.addBeanFactoryPostProcessor(beans -> properties.apply());
    }

    private DeclaredCluster startFor(ConfigurableApplicationContext context) {
      DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
      TestCluster.Builder defaults =
          TestCluster.builder()
              .schemaRegistry()
              .setting("num.partitions", "" + wanted.partitions())
              .beforeExit(context::close);
      DeclaredCluster declared =
          DeclaredCluster.start(
              wanted, defaults, context.getEnvironment()::resolveRequiredPlaceholders);
      // The first to be registered is the last to be destroyed.
      beans.registerDisposableBean(BEAN, declared::close);
      beans.registerSingleton(BEAN, declared);
      beans.registerSingleton("barnabasTestCluster", declared.cluster());
      ClassLoader loader = SpringWiring.class.getClassLoader();
      if (ClassUtils.isPresent(DeclaredCluster.SPRING_BROKER, loader)) {
        beans.registerSingleton("embeddedKafka", SpringBroker.of(declared));
      }
      return declared;
    }
  }
}
