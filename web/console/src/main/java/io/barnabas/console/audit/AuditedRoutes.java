package io.barnabas.console.audit;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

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

  /** Runs the parts of one change. */
  public interface Steps {
    void run(String what, Runnable step);
  }

  /**
   * Adds a route whose change has several parts, each with its own line. A part takes several
   * requests, so any failure may leave some of it done.
   */
  public void changeInSteps(
      String method, String pattern, BiFunction<Request, Steps, Answer> handler) {
    routes.add(
        method,
        pattern,
        request ->
            handler.apply(
                request,
                (what, step) -> {
                  try {
                    step.run();
                  } catch (ClientException e) {
                    note(request, what, ", unconfirmed");
                    throw e;
                  }
                  note(request, what, "");
                }));
  }

  /**
   * Words a change of settings, as "set a, b and delete c".
   *
   * @param values null for a setting that is deleted
   */
  public static String inWords(Map<String, ? extends @Nullable Object> values) {
    Map<String, List<String>> names = new TreeMap<>(Comparator.reverseOrder());
    values.forEach(
        (name, value) ->
            names
                .computeIfAbsent(value == null ? "delete" : "set", _ -> new ArrayList<>())
                .add(name));
    return names.entrySet().stream()
        .map(it -> it.getKey() + " " + String.join(", ", it.getValue()))
        .collect(Collectors.joining(" and "));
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
