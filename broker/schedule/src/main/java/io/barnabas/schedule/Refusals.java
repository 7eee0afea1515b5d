package io.barnabas.schedule;

import io.barnabas.environment.Clock;
import io.barnabas.protocol.schedule.ScheduleDetailsResponse.RefusalData;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Why a broker has lately refused records for schedule topics. Many clients hide the error's text,
 * so it is logged and shown in the console. Thread-safe.
 */
final class Refusals {
  private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
  private static final int MAX_KINDS = 1_000;
  private static final int MAX_REPORTED = 20;
  private static final int MAX_CHARS = 700;
  private static final long LOG_PAUSE_NS = 60_000_000_000L;
  private static final long REPORTED_MS = 3_600_000;

  /** The quoted input and the numbers in a message. The rest identifies its kind. */
  private static final Pattern VARIABLE = Pattern.compile("='.*'|\\S*\\d\\S*", Pattern.DOTALL);

  private record Kind(String topic, String template) {}

  private record Latest(RefusalData refusal, long loggedNs) {}

  private final Clock clock;
  private final SequencedMap<Kind, Latest> kinds = new LinkedHashMap<>();

  Refusals(Clock clock) {
    this.clock = clock;
  }

  synchronized void note(String topic, String clientId, String message) {
    var refusal =
        new RefusalData()
            .reason(printable(message))
            .clientId(printable(clientId))
            .lastMs(clock.wallMs());
    Kind kind = new Kind(topic, VARIABLE.matcher(refusal.reason()).replaceAll(""));
    Latest before = kinds.get(kind);
    refusal.batches(before == null ? 1 : before.refusal().batches() + 1);
    long loggedNs = clock.monotonicNs();
    if (before == null || loggedNs - before.loggedNs() >= LOG_PAUSE_NS) {
      LOG.warn(
          "{} (topic {}, client id '{}'; {} such batches so far, logged at most once a minute)",
          refusal.reason(),
          topic,
          refusal.clientId(),
          refusal.batches());
    } else {
      loggedNs = before.loggedNs();
    }
    kinds.putLast(kind, new Latest(refusal, loggedNs));
    if (kinds.size() > MAX_KINDS) {
      kinds.pollFirstEntry();
    }
  }

  private static String printable(String text) {
    return text.substring(0, Math.min(text.length(), MAX_CHARS)).replaceAll("\\p{Cntrl}", "?");
  }

  /** The latest of each kind in the last hour, newest first. */
  synchronized List<RefusalData> of(String topic) {
    return kinds.reversed().entrySet().stream()
        .filter(it -> it.getKey().topic().equals(topic))
        .map(it -> it.getValue().refusal())
        .filter(it -> clock.wallMs() - it.lastMs() < REPORTED_MS)
        .limit(MAX_REPORTED)
        .toList();
  }

  synchronized void forget(String topic) {
    kinds.keySet().removeIf(it -> it.topic().equals(topic));
  }
}
