package io.barnabas.console.login;

import io.barnabas.security.login.Nonces;
import java.time.InstantSource;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Remembers who has logged in, until the session has reached its lifetime. Any thread. */
final class Sessions {

  private static final int MAX_SESSIONS = 1_000;
  private static final int TOKEN_BYTES = 32;
  private static final long SWEEP_MS = 1_000;

  private final InstantSource clock;
  private final long lifetimeMs;

  /** By their tokens; those that were silent for longest come first. */
  private final SequencedMap<String, Session> sessions = new LinkedHashMap<>(16, 0.75f, true);

  private long sweptMs;

  private record Session(User user, long openedMs) {}

  Sessions(InstantSource clock, long lifetimeMs) {
    this.lifetimeMs = lifetimeMs;
    this.clock = clock;
  }

  /** Begins a session; gives the token that shows it. */
  synchronized String open(User user) {
    byte[] bytes = Nonces.nextBytes(TOKEN_BYTES);
    String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    sessions.put(token, new Session(user, clock.millis()));
    if (sessions.size() > MAX_SESSIONS) {
      sessions.pollFirstEntry();
    }
    return token;
  }

  /** Whose session it is, null if there is none any more. */
  synchronized @Nullable User user(String token) {
    if (Math.abs(clock.millis() - sweptMs) >= SWEEP_MS) {
      // Otherwise an unused session would work again when its old password is set again.
      sessions.values().removeIf(this::hasEnded);
      sweptMs = clock.millis();
    }
    Session session = sessions.computeIfPresent(token, (_, it) -> hasEnded(it) ? null : it);
    return session == null ? null : session.user();
  }

  private boolean hasEnded(Session session) {
    return clock.millis() - session.openedMs() > lifetimeMs || !session.user().hasSamePassword();
  }

  synchronized void close(String token) {
    sessions.remove(token);
  }
}
