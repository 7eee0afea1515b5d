package io.barnabas.property;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** Skips a test that starts a program which is not on the PATH. CI fails for such a skip. */
public final class MissingPrograms
    implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
  private static final Pattern NOT_FOUND =
      Pattern.compile("Cannot run program \"([\\w.-]+)\".*No such file or directory");

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      Matcher program = NOT_FOUND.matcher(String.valueOf(cause.getMessage()));
      if (cause instanceof IOException && program.find()) {
        Assumptions.abort(program.group(1) + " is not installed");
      }
    }
    throw thrown;
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    handleTestExecutionException(context, thrown);
  }

  @Override
  public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    handleTestExecutionException(context, thrown);
  }
}
