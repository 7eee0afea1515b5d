package io.barnabas.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.observability.guard.FailedLogins;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Checks passwords, caches successful logins, and throttles failed ones. Guessing can lock out the
 * guesser, and at worst new clients, but not other clients whose login is cached.
 *
 * @param <U> the type of an authenticated user
 */
public final class PasswordCheck<U> {
  static final int MAX_REMEMBERED = 4096;

  private final FailedLogins attempts;
  private final byte[] salt = new byte[16];

  /** The cached logins, least recently used first. */
  private final LinkedHashMap<String, Known<U>> known = new LinkedHashMap<>(16, 0.75f, true);

  /** Serializes hashing, so that password guessing uses at most one core. */
  private final ReentrantLock hashing = new ReentrantLock(true);

  public enum Result {
    REMEMBERED,
    ACCEPTED,
    WRONG,
    THROTTLED
  }

  /** The result, with the user if the password is right. */
  public record Verdict<U>(Result result, Optional<U> user) {}

  private record Known<U>(String digest, Object stamp, U user) {}

  public PasswordCheck(InstantSource clock) {
    this.attempts = new FailedLogins(clock);
    new SecureRandom().nextBytes(salt);
  }

  /**
   * Checks a password.
   *
   * @param stamp a value that changes with the user's password
   * @param hash the slow check, used on a cache miss
   */
  public Verdict<U> check(
      String address, String name, String password, Object stamp, Supplier<Optional<U>> hash) {
    String key = digest(address + " " + name);
    String offered = digest(password);
    boolean isCounted;
    synchronized (known) {
      if (attempts.areTooManyOf(key)) {
        return new Verdict<>(Result.THROTTLED, Optional.empty());
      }
      Known<U> last = known.get(key);
      isCounted = last != null && last.stamp().equals(stamp);
      if (last != null && isCounted && last.digest().equals(offered)) {
        return new Verdict<>(Result.REMEMBERED, Optional.of(last.user()));
      }
      // A cache miss already reveals that the guess is wrong, so count the failure before comparing
      // another guess.
      if (isCounted) {
        attempts.failed(address, key);
      }
    }
    hashing.lock();
    try {
      if (attempts.areTooMany(address, key)) {
        return new Verdict<>(Result.THROTTLED, Optional.empty());
      }
      Optional<U> user = hash.get();
      if (user.isPresent()) {
        remember(key, new Known<>(offered, stamp, user.get()));
      } else if (!isCounted) {
        attempts.failed(address, key);
      }
      return new Verdict<>(user.isPresent() ? Result.ACCEPTED : Result.WRONG, user);
    } finally {
      hashing.unlock();
    }
  }

  /**
   * Checks a password with a plugin. The result is not cached, and a hung check does not block
   * other checks.
   */
  public Verdict<U> checkAnew(String address, String name, Supplier<Optional<U>> plugin) {
    String key = digest(address + " " + name);
    if (attempts.areTooManyFrom(address, key)) {
      return new Verdict<>(Result.THROTTLED, Optional.empty());
    }
    Optional<U> user = plugin.get();
    if (user.isEmpty()) {
      attempts.failed(address, key);
    }
    return new Verdict<>(user.isPresent() ? Result.ACCEPTED : Result.WRONG, user);
  }

  private void remember(String key, Known<U> login) {
    synchronized (known) {
      known.put(key, login);
      if (known.size() > MAX_REMEMBERED) {
        known.pollFirstEntry();
      }
    }
  }

  /** The digest is salted, so that comparison timing reveals nothing. */
  private String digest(String text) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      sha.update(salt);
      return HexFormat.of().formatHex(sha.digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
