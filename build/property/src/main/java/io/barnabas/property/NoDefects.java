package io.barnabas.property;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedFieldValues;

import java.io.File;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fails every test during which the product reported a defect: in this JVM, or in a process that
 * logs into one of the test's temporary folders. A test that provokes a defect on purpose clears it
 * with {@code Defects.drain()} or {@link ProcessLogs#drain}.
 */
public final class NoDefects implements AfterEachCallback, AfterAllCallback, InvocationInterceptor {
  /**
   * Loaded by reflection, because the module of {@code Defects} depends on this module for its
   * tests.
   */
  private static final String DEFECTS = "io.barnabas.environment.Defects";

  @Override
  public void afterEach(ExtensionContext context) throws ReflectiveOperationException {
    List<String> logged = ProcessLogs.drainShared();
    for (Object folder : foldersOf(context)) {
      logged.addAll(ProcessLogs.drain(folder instanceof File it ? it.toPath() : (Path) folder));
    }
    if (getClass().getResource("/io/barnabas/environment/Shard.class") != null
        && Class.forName(DEFECTS).getMethod("drain").invoke(null) instanceof List<?> defects
        && !defects.isEmpty()) {
      Throwable first = (Throwable) defects.getFirst();
      throw new AssertionError("A defect was reported during this test: " + first, first);
    }
    if (!logged.isEmpty()) {
      throw new AssertionError("Another process logged a defect:\n" + String.join("\n", logged));
    }
  }

  @Override
  public void afterAll(ExtensionContext context) throws ReflectiveOperationException {
    afterEach(context);
  }

  private static List<Object> foldersOf(ExtensionContext context) {
    List<Object> folders = new ArrayList<>(parametersOf(context).folders());
    folders.addAll(findAnnotatedFieldValues(context.getRequiredTestClass(), TempDir.class));
    context.getTestInstances().stream()
        .flatMap(instances -> instances.getAllInstances().stream())
        .forEach(it -> folders.addAll(findAnnotatedFieldValues(it, TempDir.class)));
    folders.removeIf(it -> it == null);
    return folders;
  }

  private record Parameters(List<Object> folders) {}

  private static Parameters parametersOf(ExtensionContext context) {
    // JUnit 6 and JUnit 5 (used by the test kit) have no computeIfAbsent method in common.
    var store =
        context.getStore(ExtensionContext.Namespace.create(NoDefects.class, context.getUniqueId()));
    Parameters known = store.get(Parameters.class, Parameters.class);
    if (known == null) {
      known = new Parameters(new ArrayList<>());
      store.put(Parameters.class, known);
    }
    return known;
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    Parameter[] parameters = method.getExecutable().getParameters();
    for (int i = 0; i < parameters.length; i++) {
      if (parameters[i].isAnnotationPresent(TempDir.class)) {
        parametersOf(context).folders().add(method.getArguments().get(i));
      }
    }
    call.proceed();
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    interceptTestMethod(call, method, context);
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    interceptTestMethod(call, method, context);
  }

  @Override
  public void interceptBeforeAllMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    interceptTestMethod(call, method, context);
  }
}
