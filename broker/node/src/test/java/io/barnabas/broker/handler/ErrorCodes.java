package io.barnabas.broker.handler;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import java.lang.reflect.Method;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Finds the errors in an answer, wherever its API has them. */
final class ErrorCodes {
  private final Set<ErrorCode> found = EnumSet.noneOf(ErrorCode.class);

  private ErrorCodes() {}

  static Set<ErrorCode> in(Message answer) {
    ErrorCodes codes = new ErrorCodes();
    codes.search(answer);
    return codes.found;
  }

  private void search(Object message) {
    for (Method field : message.getClass().getMethods()) {
      if (field.getParameterCount() == 0 && field.getDeclaringClass() == message.getClass()) {
        search(field.getName(), valueOf(field, message));
      }
    }
  }

  private void search(String name, Object value) {
    if (value instanceof Short code && name.toLowerCase(Locale.ROOT).endsWith("errorcode")) {
      found.add(ErrorCode.forCode(code));
    } else if (value instanceof List<?> list) {
      list.forEach(element -> search(name, element));
    } else if (value != null
        && value.getClass().getName().startsWith("io.barnabas.protocol.message.")) {
      search(value);
    }
  }

  private static Object valueOf(Method field, Object message) {
    try {
      return field.invoke(message);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }
}
