package io.barnabas.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.console.access.Sight;
import io.barnabas.console.alert.Alert;
import io.barnabas.console.alert.AlertView;
import io.barnabas.console.alert.FoldedAlerts;
import io.barnabas.console.alert.LagThreshold;
import io.barnabas.console.alert.OtherNodes;
import io.barnabas.console.alert.Silence;
import io.barnabas.console.alert.Watch;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The routes of the Alerts page. */
record AlertRoutes(Watch watch, OtherNodes otherNodes) {
  private static final long TIMEOUT_MS = 3_000;

  void addTo(Routes routes, AuditedRoutes changes) {
    routes.get("/api/alerts", this::alerts);
    changes.change(
        "POST",
        "/api/alerts/silence",
        request -> inWords(request.body(Silence.class)),
        done(this::silence));
    changes.change(
        "POST",
        "/api/alerts/thresholds",
        request -> "set the lag threshold of " + request.body(LagThreshold.class).group(),
        done(request -> watch.set(request.body(LagThreshold.class))));
    changes.change(
        "DELETE",
        "/api/alerts/thresholds/{group}",
        "remove the lag threshold of {group}",
        done(request -> watch.removeThreshold(request.name("group"))));
    changes.change(
        "POST",
        "/api/alerts/channels",
        "add an alert channel",
        done(request -> watch.add(request.body(Watch.NewChannel.class))));
    changes.change(
        "POST",
        "/api/alerts/channels/{id}/test",
        "test an alert channel",
        done(request -> watch.test(request.numberIn("id"))));
    changes.change(
        "DELETE",
        "/api/alerts/channels/{id}",
        "remove an alert channel",
        done(request -> watch.removeChannel(request.numberIn("id"))));
  }

  record Page(
      @JsonUnwrapped Watch.State state, List<FoldedAlerts.Fold> folded, List<Alert> elsewhere) {}

  private Answer alerts(Request request) {
    AlertView view = watch.seenBy(request.permit());
    Watch.State all = Sight.of(request).alerts(watch.state(view));
    if (!request.text("kind").isEmpty()) {
      return Answer.json(
          new Paging(request)
              .page(
                  all.alerts().stream()
                      .filter(
                          it ->
                              FoldedAlerts.kindOf(it, view::trendOf).equals(request.text("kind"))),
                  Alert::text,
                  Map.of()));
    }
    if (!request.flag("fold")) {
      return Answer.json(all);
    }
    OtherNodes.Told told = otherNodes.within(TIMEOUT_MS).join();
    FoldedAlerts alerts = FoldedAlerts.of(all.alerts(), view::trendOf);
    return Answer.json(
        new Page(
            new Watch.State(
                alerts.single(),
                all.channels(),
                all.deliveries(),
                all.silences(),
                all.thresholds(),
                all.recent(),
                all.isCurrent() && told.isComplete()),
            alerts.folded(),
            Sight.of(request).alerts(OtherNodes.besides(all.alerts(), told, request.permit()))));
  }

  private static String inWords(Silence silence) {
    return (silence.untilMs() > System.currentTimeMillis() ? "silence " : "end the silence of ")
        + silence.about();
  }

  private void silence(Request request) {
    Silence silence = request.body(Silence.class);
    watch.silence(silence.about(), silence.untilMs());
  }

  private interface Change {
    void make(Request request) throws IOException;
  }

  private static Routes.Handler done(Change change) {
    return request -> {
      change.make(request);
      return Answer.done();
    };
  }
}
