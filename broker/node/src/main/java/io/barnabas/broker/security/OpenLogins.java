package io.barnabas.broker.security;

import io.barnabas.environment.Connection;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.protocol.login.ServerExchange.Standing;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Closes the connections whose password was changed or deleted after their login. */
public final class OpenLogins {
  private final Set<Login> all = ConcurrentHashMap.newKeySet();
  private volatile long graceMs;

  /** One connection's login. Confined to its shard. */
  final class Login {
    private final Connection connection;
    private final String user;
    private final Supplier<Standing> standing;
    private @Nullable Timer grace;
    private long changedNs;

    private Login(Connection connection, String user, Supplier<Standing> standing) {
      this.connection = connection;
      this.user = user;
      this.standing = standing;
    }

    private void check() {
      Standing now = all.contains(this) ? standing.get() : Standing.VALID;
      if (now == Standing.DELETED) {
        connection.close("the credential of " + user + " was deleted");
      } else if (now == Standing.CHANGED) {
        closeAfterGrace();
      } else {
        endGrace();
      }
    }

    /** The grace may have been shortened since it began. */
    private void closeAfterGrace() {
      long nowNs = connection.shard().clock().monotonicNs();
      changedNs = grace == null ? nowNs : changedNs;
      endGrace();
      long leftMs = graceMs - TimeUnit.NANOSECONDS.toMillis(nowNs - changedNs);
      if (leftMs <= 0) {
        connection.close("the password of " + user + " was changed");
      } else {
        grace = connection.shard().timers().schedule(leftMs, this::check);
      }
    }

    private void endGrace() {
      if (grace != null) {
        grace.cancel();
        grace = null;
      }
    }

    /** The connection has closed, or has logged in again. */
    void end() {
      all.remove(this);
      endGrace();
    }
  }

  /** On the connection's shard. The password may have changed while it was being checked. */
  Login add(Connection connection, String user, Supplier<Standing> standing) {
    Login login = new Login(connection, user, standing);
    all.add(login);
    connection.shard().execute(login::check);
    return login;
  }

  /**
   * To be called when credentials may have changed. Any thread.
   *
   * @param changedGraceMs how long a connection outlives a changed password
   */
  void check(long changedGraceMs) {
    graceMs = changedGraceMs;
    all.forEach(login -> login.connection.shard().execute(login::check));
  }
}
