package io.barnabas.console.login;

import static io.barnabas.config.acl.Operation.DESCRIBE;
import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.CLUSTER_NAME;

import com.fasterxml.jackson.annotation.JsonInclude;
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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

  private final Administrator administrator;
  private final Accounts users;
  private final Sessions sessions;
  private final PasswordCheck<User> passwords;
  private final AuditSink audit;
  private final LoginConfig config;

  /**
   * @param users who get in besides the administrator
   */
  public Logins(Administrator administrator, Accounts users, InstantSource clock, AuditSink audit) {
    this(administrator, users, clock, audit, LoginConfig.DEFAULT);
  }

  public Logins(
      Administrator administrator,
      Accounts users,
      InstantSource clock,
      AuditSink audit,
      LoginConfig config) {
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
   */
  record State(
      @Nullable String name,
      boolean hasPassword,
      boolean isAdministrator,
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
                    config.signOn().isPresent())));
    routes.add("POST", "/api/session", this::logIn);
    routes.add(
        "DELETE",
        "/api/session",
        request -> {
          sessions.close(request.visitor().session());
          return new Answer.Session("");
        });
    routes.add("POST", "/api/password", this::setPassword);
    if (config.signOn().isPresent()) {
      new SignOn(config.signOn().get(), config.publicUrl(), users, sessions, audit).addTo(routes);
    }
  }

  @Override
  public @Nullable String nameOf(Visitor visitor) {
    if (isOpen()) {
      return isTrusted(visitor) ? SOMEBODY_HERE : null;
    }
    User user = sessions.user(visitor.session());
    return user == null ? null : user.name();
  }

  @Override
  public Permit permitOf(Visitor visitor) {
    if (isOpen()) {
      return isTrusted(visitor) ? Permit.EVERYTHING : Permit.NOTHING;
    }
    User user = sessions.user(visitor.session());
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
            : sessions.user(visitor.session());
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

  /** Whether nobody could log in. */
  private boolean isOpen() {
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

  private User admit(Visitor visitor, String name, String password) {
    User user =
        check(
            visitor, Objects.requireNonNullElse(name, ""), password, List.of(users, administrator));
    if (!user.permitAt(visitor).allows(DESCRIBE, CLUSTER, CLUSTER_NAME)) {
      audit.note(AuditEvent.Kind.REFUSED, name, visitor.address(), CONSOLE);
      throw new BadRequestException(
          name + " may not describe the cluster; an administrator can give it a role");
    }
    return user;
  }

  private User check(Visitor visitor, String name, String given, List<Accounts> accounts) {
    String password = Objects.requireNonNullElse(given, "");
    List<User> candidates = accounts.stream().map(known -> new User(name, known)).toList();
    Supplier<Optional<User>> login =
        () -> candidates.stream().flatMap(it -> it.logIn(password, visitor).stream()).findFirst();
    PasswordCheck.Verdict<User> verdict =
        users.hasPlugins()
            ? passwords.checkAnew(visitor.address(), login)
            : passwords.check(visitor.address(), password, candidates, login);
    if (verdict.user().isPresent()) {
      return verdict.user().get();
    }
    if (verdict.result() == PasswordCheck.Result.THROTTLED) {
      throw new BadRequestException("there were too many wrong passwords; try again in a minute");
    }
    audit.note(AuditEvent.Kind.NOT_LOGGED_IN, name, visitor.address(), CONSOLE);
    throw new BadRequestException("the name or the password is wrong");
  }

  /** Whoever changes it knows the old one, or is here where there is none yet. */
  private Answer setPassword(Request request) throws IOException {
    Change change = request.body(Change.class);
    if (administrator.isEmpty()) {
      if (!request.visitor().isHere() || !request.permit().isOfAdministrator()) {
        throw new BadRequestException(
            "the first password is set on the broker's own machine, by an administrator."
                + " Behind a proxy, or where clients authenticate: bin/barnabas password --log-dir DIR");
      }
    } else {
      check(request.visitor(), Administrator.NAME, change.old(), List.of(administrator));
    }
    administrator.set(Objects.requireNonNullElse(change.password(), ""));
    audit.note(
        AuditEvent.Kind.CHANGED,
        Administrator.NAME,
        request.visitor().address(),
        "set the password of the web console");
    sessions.closeAll();
    return new Answer.Session(sessions.open(new User(Administrator.NAME, administrator)));
  }
}
