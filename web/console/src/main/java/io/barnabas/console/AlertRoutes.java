package io.barnabas.console;

import io.barnabas.console.access.Sight;
import io.barnabas.console.alert.LagThreshold;
import io.barnabas.console.alert.Silence;
import io.barnabas.console.alert.Watch;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import java.io.IOException;

/** The routes of the page Alerts. */
record AlertRoutes(Watch watch) {
  void addTo(Routes routes, AuditedRoutes changes) {
    routes.get("/api/alerts", request -> Answer.json(Sight.of(request).alerts(watch.state())));
    changes.change(
        "POST",
        "/api/alerts/silence",
        request -> "silence " + request.body(Silence.class).about(),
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
