package io.barnabas.property;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Names a test that has just ended, at most once in five minutes. Maven reports only whole classes,
 * so {@code .ci/watch} would take a long class for a hang.
 */
public final class Progress implements AfterEachCallback {
  private static final Duration INTERVAL = Duration.ofMinutes(5);

  private final LongSupplier nanos;
  private final PrintStream out;
  private long reportedAt;

  public Progress() {
    // Surefire redirects System.err to a file.
    this(
        System::nanoTime,
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
  }

  Progress(LongSupplier nanos, PrintStream out) {
    this.nanos = nanos;
    this.out = out;
    reportedAt = nanos.getAsLong();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    ended(
        context.getRequiredTestClass().getSimpleName()
            + "#"
            + context.getRequiredTestMethod().getName());
  }

  synchronized void ended(String test) {
    long now = nanos.getAsLong();
    if (now - reportedAt >= INTERVAL.toNanos()) {
      reportedAt = now;
      out.println("Tests are still running. The last to end was " + test);
    }
  }
}
