package io.barnabas.observability.audit;

import io.barnabas.config.acl.Requester;
import io.barnabas.observability.logging.LogLevels;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.AuditEvent.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records who logged in or out, was refused, or changed something: in the log named {@code audit},
 * and for the console. Each change has its own line. Other events are counted when they repeat, and
 * are kept apart, so that a client that retries displaces no change. Any thread may call.
 */
public final class AuditLog implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(LogLevels.AUDIT);
  private static final int MAX_COUNTED = 1000;
  private static final int MAX_LENGTH = 500;
  private static final int WRAP_LENGTH = 490;
  private static final int MAX_LINES = 1_000;
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  /** How often a repeated event is written to the log. */
  private static final long REPEATED_AFTER_MS = 60_000;

  private final LongSupplier wallMs;
  private final StoredChanges changes = new StoredChanges();

  /** By the event without its time, the oldest first. */
  private final LinkedHashMap<AuditEvent, Counted> counted = new LinkedHashMap<>();

  private record Counted(AuditEvent event, long loggedMs) {}

  public AuditLog(LongSupplier wallMs) {
    this.wallMs = wallMs;
  }

  /** Has the changes outlive the process, in files of this directory. */
  public void storeChangesIn(Path directory) {
    changes.storeIn(directory);
  }

  /** Notes what somebody did or wanted to do. */
  public void add(Kind kind, Requester who, String what) {
    add(kind, who, what, "");
  }

  /**
   * Notes what a visitor of the console did.
   *
   * @param cluster the console's name for the cluster; empty for this node's own
   */
  public void add(Kind kind, Requester who, String what, String cluster) {
    if (kind != Kind.CHANGED) {
      count(event(kind, who, what, cluster), kind == Kind.LOGGED_OUT ? 0 : REPEATED_AFTER_MS);
      return;
    }
    for (String line : wrapped(what)) {
      AuditEvent event = event(kind, who, line, cluster);
      write(event);
      changes.add(event);
    }
  }

  /** A long change goes on in further lines, each of which begins with an ellipsis. */
  private static List<String> wrapped(String what) {
    List<String> lines = new ArrayList<>();
    String prefix = "";
    int at = 0;
    while (what.length() - at > WRAP_LENGTH && lines.size() < MAX_LINES) {
      int comma = what.substring(at, at + WRAP_LENGTH).lastIndexOf(", ");
      int end = at + (comma < 0 ? WRAP_LENGTH : comma + 2);
      lines.add(prefix + what.substring(at, end).stripTrailing());
      prefix = "... ";
      at = end;
    }
    lines.add(prefix + what.substring(at));
    return lines;
  }

  /** Notes a change that a program repeats all day. It is counted, as a login is. */
  public void addRoutine(Requester who, String what) {
    count(event(Kind.CHANGED, who, what, ""), REPEATED_AFTER_MS);
  }

  private AuditEvent event(Kind kind, Requester who, String what, String cluster) {
    String principal = printable(who.principal().toString());
    return new AuditEvent(
        wallMs.getAsLong(), kind, principal, who.host(), printable(what), 1, cluster);
  }

  /** Clients choose names. These must not fill the memory, or look like lines of our log. */
  public static String printable(String text) {
    String cut = text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "..." : text;
    return UNPRINTABLE.matcher(cut).replaceAll("?");
  }

  private synchronized void count(AuditEvent event, long quietMs) {
    AuditEvent key = event.counted(0, 0);
    Counted last = counted.remove(key);
    AuditEvent total = event.counted(event.timeMs(), last == null ? 1 : last.event().count() + 1);
    if (last == null || Math.abs(event.timeMs() - last.loggedMs()) >= quietMs) {
      write(total);
      counted.put(key, new Counted(total, event.timeMs()));
    } else {
      counted.put(key, new Counted(total, last.loggedMs()));
    }
    if (counted.size() > MAX_COUNTED) {
      counted.pollFirstEntry();
    }
  }

  private static void write(AuditEvent event) {
    log.info(
        "{} {} from {}: {}{}{}",
        event.kind(),
        event.principal(),
        event.host(),
        event.cluster().isEmpty() ? "" : event.cluster() + ": ",
        event.what(),
        event.count() > 1 ? " (" + event.count() + " times so far)" : "");
  }

  /** The latest events, the newest first. Reads files, so not to be called on a shard. */
  public List<AuditEvent> latest() {
    List<AuditEvent> events = new ArrayList<>(changes.all());
    synchronized (this) {
      counted.values().forEach(it -> events.add(it.event()));
    }
    events.sort(Comparator.comparingLong(AuditEvent::timeMs));
    return events.reversed();
  }

  /** Stores the last changes. Blocks. */
  @Override
  public void close() {
    changes.store();
  }
}
