package io.barnabas.property;

import java.lang.reflect.Method;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs all tries of a {@link Property} as one test, which ends at the first failure. */
final class PropertyExtension implements ParameterResolver, InvocationInterceptor {
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == long.class || type == Draw.class;
  }

  /** A placeholder, which each try replaces. */
  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Draw.class ? new Draw(0) : (Object) 0L;
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> call,
      ExtensionContext context) {
    invocation.skip();
    Method method = call.getExecutable();
    forSeeds(
        Long.getLong("property.seed", method.getName().hashCode()),
        Integer.getInteger("property.tries", method.getAnnotation(Property.class).tries()),
        seed ->
            ReflectionSupport.invokeMethod(
                method,
                context.getRequiredTestInstance(),
                call.getArguments().stream().map(argument -> seeded(argument, seed)).toArray()));
  }

  static void forSeeds(long first, int tries, LongConsumer test) {
    if (tries < 1) {
      throw new IllegalArgumentException("a property needs at least one try: " + tries);
    }
    SplittableRandom seeds = new SplittableRandom(first).split();
    long seed = first;
    for (int i = 0; i < tries; i++) {
      try {
        test.accept(seed);
      } catch (Throwable failure) {
        throw new AssertionError("replay with -Dproperty.seed=" + seed + ": " + failure, failure);
      }
      seed = seeds.nextLong();
    }
  }

  private static Object seeded(Object argument, long seed) {
    if (argument instanceof Draw) {
      return new Draw(seed);
    }
    return argument instanceof Long ? seed : argument;
  }
}
