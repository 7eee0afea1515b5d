package io.barnabas.registry.api;

import io.barnabas.observability.status.AuditEvent.Kind;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.store.RegistryError;
import io.barnabas.registry.store.RegistryException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Records writes in the audit log, including writes whose outcome is unknown. */
final class Audited {
  private Audited() {}

  static <R> R write(Request request, String what, Supplier<R> write) {
    return write(request, what, write, _ -> true);
  }

  static <R> R write(Request request, String what, Supplier<R> write, Predicate<R> hasChanged) {
    try {
      R result = write.get();
      if (hasChanged.test(result)) {
        request.caller().audit(Kind.CHANGED, what);
      }
      return result;
    } catch (RegistryException e) {
      if (e.error() == RegistryError.OUTCOME_UNKNOWN) {
        request.caller().audit(Kind.CHANGED, what + ", unconfirmed");
      }
      throw e;
    }
  }
}
