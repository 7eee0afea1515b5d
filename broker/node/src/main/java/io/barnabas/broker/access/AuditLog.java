package io.barnabas.broker.access;

import io.barnabas.config.acl.Requester;
import io.barnabas.environment.Shard;
import io.barnabas.observability.logging.LogLevels;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.AuditEvent.Kind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps who logged in, was refused, or changed something: the latest in memory, and all in the log
 * named {@code audit}. What comes again and again is kept once, with its number, so that a client
 * that does not give up hides nobody else. Any thread may call.
 */
public final class AuditLog {
  private static final Logger log = LoggerFactory.getLogger(LogLevels.AUDIT);
  private static final int KEPT = 1000;
  private static final int MAX_LENGTH = 500;
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  /** How often the same event is written to the log. */
  private static final long REPEATED_AFTER_MS = 60_000;

  private final Shard home;

  /** The oldest first; used on the home shard alone. */
  private final LinkedHashMap<Key, Entry> entries = new LinkedHashMap<>();

  /**
   * @param home where it is kept
   */
  public AuditLog(Shard home) {
    this.home = home;
  }

  private record Key(Kind kind, String principal, String host, String what) {}

  private record Entry(long timeMs, long loggedMs, long count) {}

  /** Notes what somebody did or wanted to do. */
  public void add(Kind kind, Requester who, String what) {
    Key key = new Key(kind, printable(who.principal().toString()), who.host(), printable(what));
    home.execute(() -> keep(key, home.clock().wallMs()));
  }

  /** Clients choose names. These must not fill the memory, or look like lines of our log. */
  public static String printable(String text) {
    String cut = text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "..." : text;
    return UNPRINTABLE.matcher(cut).replaceAll("?");
  }

  private void keep(Key key, long nowMs) {
    Entry last = entries.remove(key);
    boolean isNew = last == null || nowMs - last.loggedMs() >= REPEATED_AFTER_MS;
    long count = last == null ? 1 : last.count() + 1;
    entries.put(key, new Entry(nowMs, isNew || last == null ? nowMs : last.loggedMs(), count));
    if (isNew) {
      String total = count > 1 ? " (" + count + " times so far)" : "";
      log.info("{} {} from {}: {}{}", key.kind(), key.principal(), key.host(), key.what(), total);
    }
    if (entries.size() > KEPT) {
      Iterator<Key> oldest = entries.keySet().iterator();
      oldest.next();
      oldest.remove();
    }
  }

  /** The latest events, the newest first; completes on the home shard. */
  public CompletableFuture<List<AuditEvent>> latest() {
    return CompletableFuture.supplyAsync(this::events, home);
  }

  private List<AuditEvent> events() {
    List<AuditEvent> events = new ArrayList<>(entries.size());
    entries.forEach(
        (key, entry) ->
            events.add(
                new AuditEvent(
                    entry.timeMs(),
                    key.kind(),
                    key.principal(),
                    key.host(),
                    key.what(),
                    entry.count())));
    return events.reversed();
  }
}
