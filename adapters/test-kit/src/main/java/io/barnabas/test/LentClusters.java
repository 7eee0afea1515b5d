package io.barnabas.test;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.test.context.TestContextManager;
import org.springframework.util.ReflectionUtils;

/**
 * Clusters that a Spring test class owns and lends to its contexts. This supports tests that
 * receive their cluster in a static {@code @BeforeAll} method, which is how 0.3.0 wired {@link
 * WithBarnabas}. That method must run before the context loads, and its cluster must outlive a
 * dirty context.
 */
final class LentClusters {
  private static final Map<Class<?>, DeclaredCluster> RUNNING = new ConcurrentHashMap<>();

  private LentClusters() {}

  /**
   * Whether the test class owns the cluster. It can't if the annotation has placeholders, which
   * only a loaded context can resolve.
   */
  static boolean isLentBy(Class<?> test, Annotation wanted) {
    return wanted instanceof WithBarnabas
        && !wanted.toString().contains("${")
        && Arrays.stream(ReflectionUtils.getAllDeclaredMethods(test))
            .anyMatch(LentClusters::takesClusterEarly)
        && BarnabasExtension.usesSpring(test);
  }

  private static boolean takesClusterEarly(Method method) {
    return Modifier.isStatic(method.getModifiers())
        && List.of(method.getParameterTypes()).contains(TestCluster.class)
        && MergedAnnotations.from(method).isPresent("org.junit.jupiter.api.BeforeAll");
  }

  static DeclaredCluster of(Class<?> test, Annotation wanted) {
    return RUNNING.computeIfAbsent(
        test,
        key -> DeclaredCluster.start(wanted, TestCluster.builder().schemaRegistry(), text -> text));
  }

  /**
   * Closes the context before the cluster, or the context's clients would wait for stopped brokers.
   */
  static void close(Class<?> test) {
    try {
      new TestContextManager(test).getTestContext().markApplicationContextDirty(null);
    } finally {
      Optional.ofNullable(RUNNING.remove(test)).ifPresent(DeclaredCluster::close);
    }
  }
}
