package io.barnabas.console.login;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.oidc.MissingGroups;
import io.barnabas.config.oidc.OidcSettings;
import io.barnabas.console.audit.AuditSink;
import io.barnabas.console.oidc.CodeFlow;
import io.barnabas.console.outgoing.Url;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.Visitor;
import io.barnabas.observability.status.Accounts;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.Permit;
import io.barnabas.protocol.login.LoginRefusedException;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two routes of single sign-on. The provider sends the browser back to a page, whose script
 * then posts the code. So the session cookie stays {@code SameSite=Strict}.
 */
final class SignOn {
  private static final Logger LOG = LoggerFactory.getLogger(SignOn.class);
  private static final String RETURN_PATH = "/sso/callback";
  private static final int MAX_SHOWN_GROUPS = 20;
  private static final String PREFIX_REMEDY =
      "Set console.oidc.user.prefix, for example to sso-, to keep the identity provider's users apart";

  /**
   * Limits concurrent logins. Anybody can start one, so a hung provider could otherwise tie up all
   * connections.
   */
  private final Semaphore turns = new Semaphore(16);

  private final OidcSettings settings;
  private final String publicUrl;
  private final Accounts users;
  private final Sessions sessions;
  private final AuditSink audit;

  /**
   * @param root the console's URL as the browser sees it
   */
  record Step(String root, @Nullable String query, @Nullable String verifier) {
    Step {
      BadRequestException.require(root, "root");
    }
  }

  private interface Work {
    Answer answer(CodeFlow flow, Step step) throws LoginRefusedException;
  }

  /**
   * The account of a single sign-on session. The session ends if a local user with the same name is
   * created.
   */
  private record ProviderAccount(Accounts local, CodeFlow.Identity identity) implements Accounts {
    @Override
    public boolean isEmpty() {
      return false;
    }

    @Override
    public boolean accepts(String user, String password) {
      return false;
    }

    @Override
    public Permit permitOf(String user, String address) {
      return local.permitOfSignOn(identity.user(), identity.groups(), address);
    }

    @Override
    public Object stampOf(String user) {
      return local.isLocalName(identity.user());
    }
  }

  SignOn(
      OidcSettings settings, String publicUrl, Accounts users, Sessions sessions, AuditSink audit) {
    this.settings = settings;
    this.publicUrl = publicUrl;
    this.users = users;
    this.sessions = sessions;
    this.audit = audit;
  }

  void addTo(Routes routes) {
    routes.add(
        "POST",
        "/api/session/sso/start",
        request -> inTurn(request, (flow, _) -> Answer.json(flow.start())));
    routes.add(
        "POST",
        "/api/session/sso/finish",
        request ->
            inTurn(
                request,
                (flow, step) ->
                    admit(
                        flow.finish(
                            Objects.toString(step.query(), ""),
                            Objects.toString(step.verifier(), "")),
                        request.visitor())));
  }

  private Answer inTurn(Request request, Work work) {
    Step step = request.body(Step.class);
    if (!turns.tryAcquire()) {
      return Answer.refusal(
          503, "too many logins are waiting for the identity provider; try again");
    }
    try {
      return work.answer(new CodeFlow(settings, returnAddress(step.root())), step);
    } catch (LoginRefusedException e) {
      audit.note(
          AuditEvent.Kind.NOT_LOGGED_IN,
          "ANONYMOUS",
          request.visitor().address(),
          "single sign-on: " + e.reason());
      return Answer.refusal(400, "Single sign-on failed: " + e.reason());
    } finally {
      turns.release();
    }
  }

  /**
   * The URL that the browser reports can be trusted, because the provider accepts only registered
   * redirect URIs.
   */
  private URI returnAddress(String root) throws LoginRefusedException {
    String seen = root.replaceFirst("/$", "");
    if (!publicUrl.isEmpty() && !publicUrl.equals(seen)) {
      throw new LoginRefusedException(
          "the login would return to %s (console.public.url), but this page is at %s. Open that address, or correct the setting"
              .formatted(publicUrl, seen));
    }
    try {
      return URI.create(Url.parse(seen, "http") + RETURN_PATH);
    } catch (IllegalArgumentException e) {
      throw new LoginRefusedException("the console's address is invalid", e);
    }
  }

  private Answer admit(CodeFlow.Identity identity, Visitor visitor) {
    String id = identity.user();
    String prefix = settings.claims().userPrefix();
    User user =
        new User(
            id.equals(prefix + identity.person()) ? id : id + " (" + identity.person() + ")",
            new ProviderAccount(users, identity));
    if (id.equals(Administrator.NAME) || users.isLocalName(id)) {
      return refuse(
          user,
          visitor,
          sentences(
              "User:%s is, or may be, a local user or super user of this cluster".formatted(id),
              prefix.isEmpty() ? PREFIX_REMEDY : "Choose another console.oidc.user.prefix",
              "To make a single sign-on user a super user, put a group into super.users instead"));
    }
    if (!user.permitAt(visitor)
        .allows(Operation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
      return refuse(
          user,
          visitor,
          sentences(
              "User:%s may not describe the cluster".formatted(id),
              "An administrator can give a role to this user, or to a group",
              skippedAclsOf(id),
              groupsOf(identity),
              identity.nameAdvice()));
    }
    String warning = sentences(skippedAclsOf(id), unknownDenialsOf(identity));
    if (!warning.isEmpty()) {
      LOG.warn("Single sign-on of User:{}: {}", id, warning);
    }
    audit.note(
        AuditEvent.Kind.LOGGED_IN,
        user.name(),
        visitor.address(),
        sentences("the web console, by single sign-on", warning));
    return new Answer.Session(sessions.open(user));
  }

  private String skippedAclsOf(String user) {
    return users
        .listenerSharingAclsOf(user)
        .map(
            listener ->
                "The ALLOW ACLs of User:%s do not apply, because they may be meant for a local user of the listener %s. %s, and include the prefix in their ACLs"
                    .formatted(user, listener, PREFIX_REMEDY))
        .orElse("");
  }

  private String unknownDenialsOf(CodeFlow.Identity identity) {
    MissingGroups action =
        identity.groups().isComplete() ? settings.claims().missingGroups() : MissingGroups.DENY;
    return identity.groupsAdvice().isEmpty()
            || action == MissingGroups.IGNORE
            || !users.mayBeRestrictedByGroups(identity.user())
        ? ""
        : sentences(identity.groupsAdvice(), action.consequence());
  }

  private static String groupsOf(CodeFlow.Identity identity) {
    List<String> groups =
        identity.groups().principals().stream().map(Object::toString).sorted().toList();
    return identity.groupsAdvice().isEmpty()
        ? "The user is in %d: %s"
            .formatted(groups.size(), groups.stream().limit(MAX_SHOWN_GROUPS).toList())
        : identity.groupsAdvice();
  }

  private static String sentences(String... all) {
    return Stream.of(all).filter(it -> !it.isEmpty()).collect(Collectors.joining(". "));
  }

  private Answer refuse(User user, Visitor visitor, String why) {
    audit.note(AuditEvent.Kind.REFUSED, user.name(), visitor.address(), "single sign-on: " + why);
    return Answer.refusal(403, why);
  }
}
