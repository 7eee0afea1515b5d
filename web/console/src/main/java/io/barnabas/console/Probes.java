package io.barnabas.console;

import io.barnabas.console.access.Sight;
import io.barnabas.console.login.Administrator;
import io.barnabas.console.login.Logins;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.Visitor;
import io.barnabas.observability.export.PrometheusText;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.status.ObservedBroker;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A node's {@code /health}, {@code /ready} and {@code /metrics}.
 *
 * @param whyServicesNotReady why the services that run beside the broker are not ready; empty if
 *     they are ready
 * @param hasOwnPort whether {@code metrics.port} is set
 */
public record Probes(
    ObservedBroker broker, Supplier<Optional<String>> whyServicesNotReady, boolean hasOwnPort) {
  public Probes(ObservedBroker broker, Supplier<Optional<String>> whyServicesNotReady) {
    this(broker, whyServicesNotReady, false);
  }

  /**
   * The routes during startup. {@code /health} passes, because a restart would not help a node that
   * is waiting for its quorum or recovering its logs.
   */
  public static Routes whileStarting() {
    Routes.Handler starting = _ -> probe(Optional.of("the node is starting"));
    return new Routes()
        .get("/health", _ -> probe(Optional.empty()))
        .get("/ready", starting)
        .get("/ready/in-sync", starting)
        .get("/metrics", starting);
  }

  /**
   * The routes of a node without a console. The metrics lack consumer lag, which the console
   * measures.
   */
  public Routes withoutConsole(Path logDir) {
    Administrator administrator = new Administrator(logDir.resolve(Administrator.FILE));
    return routes(
        new Logins(administrator, broker.accounts(), InstantSource.system(), broker::note),
        List::of,
        _ -> false);
  }

  Routes routes(Logins logins, Supplier<List<GroupLag>> groups, Predicate<Visitor> isOutside) {
    return new Routes()
        .get(
            "/metrics",
            logins.forPrograms(request -> metrics(groups.get(), Sight.of(request)), isOutside))
        .get("/health", _ -> probe(broker.whyUnhealthy()))
        .get("/ready", _ -> probe(broker.whyNotReady().or(whyServicesNotReady)))
        .get("/ready/in-sync", request -> probe(whyNotInSync(request.flag("latch"))));
  }

  /**
   * Once a latched probe has passed, only this node's own faults fail it. Otherwise losing the
   * controller would fail the probe on all nodes, and an orchestrator might restart them all at
   * once.
   */
  private Optional<String> whyNotInSync(boolean isLatched) {
    return isLatched && broker.hasCaughtUp()
        ? broker.whyBroken().or(whyServicesNotReady)
        : broker.whyNotReady().or(whyServicesNotReady).or(broker::whyNotCaughtUp);
  }

  private Answer metrics(List<GroupLag> groups, Sight sight) {
    return Answer.text(
        sight.metrics(
            PrometheusText.of(broker.figures(), sight.groups(groups))
                + PrometheusText.of(sight.shares(broker.shares()))));
  }

  private static Answer probe(Optional<String> problem) {
    return problem.map(why -> Answer.refusal(503, why)).orElseGet(() -> Answer.text("ok\n"));
  }
}
