package io.barnabas.console.audit;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.protocol.ErrorCode;
import java.util.Map;
import java.util.function.Function;

/** Adds routes that change something. What was changed, and by whom, is noted in the audit log. */
public final class AuditedRoutes {

  private final Routes routes;
  private final AuditSink audit;

  public AuditedRoutes(Routes routes, AuditSink audit) {
    this.routes = routes;
    this.audit = audit;
  }

  /**
   * Adds one.
   *
   * @param what the change in words, with names of the path in braces
   */
  public void change(String method, String pattern, String what, Routes.Handler handler) {
    change(method, pattern, request -> filled(what, request), handler);
  }

  /**
   * Adds one.
   *
   * @param what the change in words, without any values that were set; empty for a preview, which
   *     is not noted
   */
  public void change(
      String method, String pattern, Function<Request, String> what, Routes.Handler handler) {
    routes.add(
        method,
        pattern,
        request -> {
          try {
            Answer answer = handler.answer(request);
            note(request, what.apply(request), "");
            return answer;
          } catch (ClientException e) {
            if (mayBeApplied(e)) {
              note(request, what.apply(request), ", unconfirmed");
            }
            throw e;
          }
        });
  }

  private static boolean mayBeApplied(ClientException failure) {
    return failure instanceof UnconfirmedChangeException
        || failure.kind() == ClientException.Kind.TIMEOUT
        || ServerErrorException.isAmong(failure, ErrorCode.REQUEST_TIMED_OUT);
  }

  private void note(Request request, String change, String suffix) {
    if (!change.isEmpty()) {
      audit.note(
          AuditEvent.Kind.CHANGED, request.user(), request.visitor().address(), change + suffix);
    }
  }

  private static String filled(String what, Request request) {
    String filled = what;
    for (Map.Entry<String, String> name : request.names().entrySet()) {
      filled = filled.replace("{" + name.getKey() + "}", name.getValue());
    }
    return filled.replaceAll("\\p{Cntrl}", "?");
  }
}
