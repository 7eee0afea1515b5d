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
 * The clusters of Spring tests that take theirs in a static {@code @BeforeAll}. That was how 0.3.0
 * wired {@link WithBarnabas}, so the method must run before the context is loaded, and what it
 * keeps must outlast a dirty context. The class owns such a cluster, and its contexts borrow it.
 */
final class LentClusters {
  private static final Map<Class<?>, DeclaredCluster> RUNNING = new ConcurrentHashMap<>();

  private LentClusters() {}

  /** Placeholders need the context first. */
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

  /** The context goes first: its clients would wait for the brokers. */
  static void close(Class<?> test) {
    try {
      new TestContextManager(test).getTestContext().markApplicationContextDirty(null);
    } finally {
      Optional.ofNullable(RUNNING.remove(test)).ifPresent(DeclaredCluster::close);
    }
  }
}
