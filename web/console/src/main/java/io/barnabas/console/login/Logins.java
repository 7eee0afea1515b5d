package io.barnabas.console.login;

import static io.barnabas.config.acl.Operation.DESCRIBE;
import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.CLUSTER_NAME;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.barnabas.client.ClientException;
import io.barnabas.console.audit.AuditSink;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Entrance;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.Visitor;
import io.barnabas.http.Credentials;
import io.barnabas.http.PasswordCheck;
import io.barnabas.observability.status.Accounts;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.Permit;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets visitors in. As long as nothing has a password or other authentication, only this machine
 * gets in. With one, everybody logs in: a proxy on this machine brings visitors from elsewhere too.
 */
public final class Logins implements Entrance {
  /** Whoever uses this machine, while nobody has to log in. */
  private static final String SOMEBODY_HERE = "localhost";

  private static final String CONSOLE = "the web console";
  private static final long POLL_NS = 20_000_000;
  private static final int MAX_POLLS = 250;

  private final Administrator administrator;
  private final Accounts users;
  private final Sessions sessions;
  private final PasswordCheck<User> passwords;
  private final AuditSink audit;
  private final LoginConfig config;
  private final Shown shown;

  /** The clusters behind the console. */
  public interface Shown {
    /** For a port that serves no pages. */
    Shown NOTHING =
        new Shown() {
          @Override
          public boolean needsCredentials() {
            return false;
          }

          @Override
          public void setPassword(String user, String password) {
            throw new BadRequestException("there is no cluster that could store the password");
          }
        };

    /** Whether the console logs in at a cluster, a registry or Connect, for whoever visits it. */
    boolean needsCredentials();

    /** Changes the password of a user of the broker's own cluster. */
    void setPassword(String user, String password);
  }

  /**
   * @param users who get in besides the administrator
   */
  public Logins(Administrator administrator, Accounts users, InstantSource clock, AuditSink audit) {
    this(administrator, users, clock, audit, LoginConfig.DEFAULT, Shown.NOTHING);
  }

  public Logins(
      Administrator administrator,
      Accounts users,
      InstantSource clock,
      AuditSink audit,
      LoginConfig config,
      Shown shown) {
    this.shown = shown;
    this.config = config;
    this.administrator = administrator;
    this.users = users;
    this.sessions = new Sessions(clock, config.maxSessionMs());
    this.passwords = new PasswordCheck<>(clock);
    this.audit = audit;
  }

  /**
   * What the pages have to know of a visitor.
   *
   * @param name null who has to log in
   * @param hasPassword whether there is one; without, it has to be set on this machine
   * @param ownsPassword whether the visitor may change a password of their own, or set the first
   */
  record State(
      @Nullable String name,
      boolean hasPassword,
      boolean isAdministrator,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean ownsPassword,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hasSignOn) {}

  record Login(String user, String password) {}

  /**
   * A new password.
   *
   * @param old the one that it replaces, empty for none
   */
  record Change(String old, String password) {}

  /** What visitors may ask before they are let in. */
  public void addTo(Routes routes) {
    routes.get(
        "/api/session",
        request ->
            Answer.json(
                new State(
                    nameOf(request.visitor()),
                    hasPasswords(),
                    permitOf(request.visitor()).isOfAdministrator(),
                    ownsPassword(request.visitor()),
                    config.signOn().isPresent())));
    routes.add("POST", "/api/session", this::logIn);
    routes.add("DELETE", "/api/session", this::logOut);
    routes.add("POST", "/api/password", this::setPassword);
    if (config.signOn().isPresent()) {
      new SignOn(config.signOn().get(), config.publicUrl(), users, sessions, audit).addTo(routes);
    }
  }

  @Override
  public @Nullable String nameOf(Visitor visitor) {
    if (isOpen()) {
      return needsNoLogin(visitor) ? SOMEBODY_HERE : null;
    }
    User user = userOf(visitor);
    return user == null ? null : user.name();
  }

  @Override
  public Permit permitOf(Visitor visitor) {
    if (isOpen()) {
      return needsNoLogin(visitor) ? Permit.EVERYTHING : Permit.NOTHING;
    }
    User user = userOf(visitor);
    return user == null ? Permit.NOTHING : user.permitAt(visitor);
  }

  /**
   * Guards a page that programs read. It names topics and groups, so where the broker has users,
   * programs send the name and password of one (RFC 7617). The page gets the permit of whoever has
   * said who it is.
   *
   * @param isOutside those who have to log in also where only the console has a password
   */
  public Routes.Handler forPrograms(Routes.Handler page, Predicate<Visitor> isOutside) {
    return request -> {
      Permit permit = permitOfProgram(request.visitor(), isOutside.test(request.visitor()));
      return permit == null
          ? Answer.refusal(401, "send a user's name and password; Prometheus calls it basic_auth")
          : page.answer(
              new Request(
                  request.visitor(),
                  request.user(),
                  permit,
                  request.names(),
                  request.query(),
                  request.body()));
    };
  }

  private @Nullable Permit permitOfProgram(Visitor visitor, boolean isOutside) {
    User user =
        Credentials.parse(visitor.authorization()) instanceof Credentials.Basic login && !isOpen()
            ? admit(visitor, login.user(), login.password())
            : userOf(visitor);
    if (user != null) {
      Permit permit = user.permitAt(visitor);
      return permit.allows(DESCRIBE, CLUSTER, CLUSTER_NAME) ? permit : null;
    }
    if (isTrusted(visitor)) {
      return Permit.EVERYTHING;
    }
    return isOpen() || (users.isEmpty() && !isOutside)
        ? users.permitOf("ANONYMOUS", visitor.address())
        : null;
  }

  /** A tunnel or a proxy may look local, so that counts only where clients prove nothing either. */
  private boolean isTrusted(Visitor visitor) {
    return visitor.isHere() && !users.hasAuthentication();
  }

  private boolean needsNoLogin(Visitor visitor) {
    return isOpen() && isTrusted(visitor) && !shown.needsCredentials();
  }

  /** Each name has one account. The cluster's user {@code admin} replaces the console's. */
  private Accounts accountsOf(String name) {
    return name.equals(Administrator.NAME)
            && !administrator.isEmpty()
            && !users.hasPasswordUser(name)
        ? administrator
        : users;
  }

  private @Nullable User userOf(Visitor visitor) {
    User user = sessions.user(visitor.session());
    boolean isReplaced =
        user != null
            && user.accounts() instanceof Administrator
            && !(accountsOf(user.name()) instanceof Administrator);
    return isReplaced ? null : user;
  }

  private boolean ownsPassword(Visitor visitor) {
    User user = userOf(visitor);
    return user == null ? needsNoLogin(visitor) : whyPasswordIsFixed(user).isEmpty();
  }

  private Optional<String> whyPasswordIsFixed(User user) {
    if (user.accounts() instanceof Administrator) {
      return Optional.empty();
    }
    return users.mayManage(user.name())
        ? user.accounts().whyPasswordIsFixed(user.name())
        : Optional.of(user.name() + " is managed outside the console (console.users.pattern)");
  }

  /** Whether nobody could log in. */
  public boolean isOpen() {
    return !hasPasswords() && config.signOn().isEmpty();
  }

  private boolean hasPasswords() {
    return !administrator.isEmpty() || !users.isEmpty();
  }

  private Answer logIn(Request request) {
    Login login = request.body(Login.class);
    User user = admit(request.visitor(), login.user(), login.password());
    audit.note(AuditEvent.Kind.LOGGED_IN, login.user(), request.visitor().address(), CONSOLE);
    return new Answer.Session(sessions.open(user));
  }

  private Answer logOut(Request request) {
    User user = userOf(request.visitor());
    if (user != null) {
      audit.note(AuditEvent.Kind.LOGGED_OUT, user.name(), request.visitor().address(), CONSOLE);
    }
    sessions.close(request.visitor().session());
    return new Answer.Session("");
  }

  private User admit(Visitor visitor, String name, String password) {
    User user =
        check(visitor, Objects.requireNonNullElse(name, ""), password)
            .orElseThrow(() -> new BadRequestException("the name or the password is wrong"));
    if (!user.permitAt(visitor).allows(DESCRIBE, CLUSTER, CLUSTER_NAME)) {
      audit.note(AuditEvent.Kind.REFUSED, name, visitor.address(), CONSOLE);
      throw new BadRequestException(
          name + " may not describe the cluster; an administrator can give it a role");
    }
    return user;
  }

  private Optional<User> check(Visitor visitor, String name, String given) {
    String password = Objects.requireNonNullElse(given, "");
    User claimed = new User(name, accountsOf(name));
    Supplier<Optional<User>> login = () -> claimed.logIn(password, visitor);
    PasswordCheck.Verdict<User> verdict =
        users.hasPlugins()
            ? passwords.checkAnew(visitor.address(), name, login)
            : passwords.check(visitor.address(), name, password, claimed, login);
    if (verdict.result() == PasswordCheck.Result.THROTTLED) {
      throw new BadRequestException("there were too many wrong passwords; try again in a minute");
    }
    if (verdict.user().isEmpty()) {
      audit.note(AuditEvent.Kind.NOT_LOGGED_IN, name, visitor.address(), CONSOLE);
    }
    return verdict.user();
  }

  /**
   * Changes the visitor's own password. {@code barnabas password} has no session, and means admin.
   */
  private Answer setPassword(Request request) throws IOException {
    Change change = request.body(Change.class);
    String password = Objects.requireNonNullElse(change.password(), "");
    Visitor visitor = request.visitor();
    User known = userOf(visitor);
    String name = known == null ? Administrator.NAME : known.name();
    if (needsNoLogin(visitor)) {
      administrator.set(password);
    } else if (known != null) {
      replacePassword(known, change.old(), password, visitor);
    } else if (accountsOf(name) instanceof Administrator) {
      replacePassword(new User(name, administrator), change.old(), password, visitor);
    } else {
      throw new BadRequestException(
          hasPasswords()
              ? "log in to change your password"
              : "the first password is set on the broker's own machine. Behind a proxy, where clients"
                  + " authenticate, or if the console holds credentials: bin/barnabas password --log-dir DIR");
    }
    audit.note(AuditEvent.Kind.CHANGED, name, visitor.address(), "set the password of " + name);
    return new Answer.Session(awaitLogin(name, password, visitor).map(sessions::open).orElse(""));
  }

  private void replacePassword(User user, String old, String password, Visitor visitor)
      throws IOException {
    Optional<String> refusal = whyPasswordIsFixed(user);
    if (refusal.isPresent()) {
      throw new BadRequestException(refusal.get());
    }
    if (check(visitor, user.name(), old).isEmpty()) {
      throw new BadRequestException("the current password is wrong");
    }
    if (user.accounts() instanceof Administrator) {
      administrator.set(password);
      return;
    }
    try {
      shown.setPassword(user.name(), password);
    } catch (ClientException e) {
      String what = "set the password of " + user.name() + ", unconfirmed";
      audit.note(AuditEvent.Kind.CHANGED, user.name(), visitor.address(), what);
      throw e;
    }
  }

  /**
   * The controller has the new password before this node does. All other sessions end with the old.
   */
  private Optional<User> awaitLogin(String name, String password, Visitor visitor) {
    if (accountsOf(name) instanceof Administrator) {
      return Optional.of(new User(name, administrator));
    }
    for (int poll = 0; poll < MAX_POLLS; poll++) {
      Optional<User> user = new User(name, accountsOf(name)).logIn(password, visitor);
      if (user.isPresent()) {
        return user;
      }
      LockSupport.parkNanos(POLL_NS);
    }
    return Optional.empty();
  }
}
