package io.barnabas.property;

import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails every test during which the product reported a defect in this JVM. A test that provokes one
 * takes it with {@code Defects.drain()}.
 */
public final class NoDefects implements AfterEachCallback, AfterAllCallback {
  /** By name, since the tests of its module need this one. */
  private static final String DEFECTS = "io.barnabas.environment.task.Defects";

  @Override
  public void afterEach(ExtensionContext context) throws ReflectiveOperationException {
    if (getClass().getResource("/io/barnabas/environment/Shard.class") != null
        && Class.forName(DEFECTS).getMethod("drain").invoke(null) instanceof List<?> defects
        && !defects.isEmpty()) {
      Throwable first = (Throwable) defects.getFirst();
      throw new AssertionError("A defect was reported during this test: " + first, first);
    }
  }

  @Override
  public void afterAll(ExtensionContext context) throws ReflectiveOperationException {
    afterEach(context);
  }
}
