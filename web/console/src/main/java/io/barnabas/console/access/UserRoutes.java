package io.barnabas.console.access;

import static io.barnabas.console.access.UserChanges.GROUP;
import static io.barnabas.console.access.UserChanges.USER;
import static io.barnabas.console.access.UserChanges.principalOf;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.client.admin.ScramAdmin;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.observability.status.Accounts;
import io.barnabas.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers what the page of users and roles asks. */
public final class UserRoutes {
  private final Clients clients;
  private final Set<String> superUsers;
  private final UserChanges changes;

  /**
   * The routes of one cluster.
   *
   * @param accounts empty for another cluster than the broker's
   */
  public UserRoutes(Clients clients, Optional<Accounts> accounts, ConnectedAccount connected) {
    this.clients = clients;
    this.superUsers = accounts.map(Accounts::superUsers).orElse(Set.of());
    this.changes = new UserChanges(accounts, connected);
  }

  record User(
      String name, @Nullable Role role, boolean isSuper, boolean hasPassword, long otherAcls) {}

  /**
   * One user, with all that a removal would take.
   *
   * @param otherDenials how many of the other ACLs deny
   * @param quotas how many entities with this user have quotas
   */
  record Details(@JsonUnwrapped User user, long otherDenials, int quotas) {
    /** A removal sends this back, to prove that its dialog is current. */
    @JsonProperty
    String summary() {
      return "%s %s %d %d %d"
          .formatted(user.role(), user.hasPassword(), user.otherAcls(), otherDenials, quotas);
    }
  }

  /**
   * What the page shows; nothing where there is no authorizer.
   *
   * @param operations that each kind of resource has
   */
  record Page(
      List<User> users,
      Map<Role, Set<Rule>> roles,
      Map<ResourceType, List<Operation>> operations) {}

  /** Adds the routes. */
  public void addTo(Routes routes, AuditedRoutes audited) {
    routes.get("/api/users", this::list);
    routes.get("/api/users/{user}", this::one);
    audited.changeInSteps(
        "POST", "/api/users/{user}", (request, steps) -> change(request, steps, changes::put));
    audited.changeInSteps(
        "DELETE", "/api/users/{user}", (request, steps) -> change(request, steps, this::remove));
    audited.changeInSteps(
        "POST", "/api/roles/{role}", (request, steps) -> change(request, steps, changes::editRole));
  }

  /**
   * A page of the users, with the number of users that have each role.
   *
   * @param isOpenByDefault whether resources without an ACL may be open to everybody
   * @param closing the roles that would then be the first ACL on some
   */
  record Paged(
      @JsonUnwrapped Paging.Page<User> users,
      Map<Role, Set<Rule>> roles,
      Map<Role, Long> holders,
      Map<ResourceType, List<Operation>> operations,
      boolean isOpenByDefault,
      List<Role> closing) {}

  private Answer list(Request request) {
    Page all = clients.ask(this::page);
    Paging paging = new Paging(request);
    if (!paging.isWanted()) {
      all.users().removeIf(it -> it.name().startsWith(GROUP));
      return Answer.json(all);
    }
    Map<Role, Long> holders = new EnumMap<>(Role.class);
    all.users().stream()
        .map(User::role)
        .filter(Objects::nonNull)
        .forEach(role -> holders.merge(role, 1L, Long::sum));
    boolean isOpen = !all.roles().isEmpty() && clients.ask(UserChanges::mayBeOpenByDefault);
    Function<User, String> role = it -> Objects.toString(it.role(), "");
    return Answer.json(
        new Paged(
            paging.page(
                all.users().stream(),
                it -> it.name() + " " + role.apply(it),
                Map.of(
                    "name", Comparator.comparing(User::name), "role", Comparator.comparing(role))),
            all.roles(),
            holders,
            all.operations(),
            isOpen,
            isOpen ? clients.ask(UserRoutes::closingRoles) : List.of()));
  }

  private static List<Role> closingRoles(Cluster cluster) {
    Roles roles = new Roles(new AclAdmin(cluster));
    return Stream.of(Role.values())
        .filter(it -> roles.coverNewResources(roles.rulesOf(it)))
        .toList();
  }

  /** A list with the user, or an empty one. */
  private Answer one(Request request) {
    return Answer.json(
        named(request.name("user")).stream()
            .map(it -> clients.ask(cluster -> details(cluster, it)))
            .toList());
  }

  private static Details details(Cluster cluster, User user) {
    return new Details(
        user,
        new Roles(new AclAdmin(cluster)).otherDenials(principalOf(user.name())),
        UserChanges.quotasOf(cluster, user.name()).size());
  }

  private List<User> named(String name) {
    return clients.ask(this::page).users().stream().filter(it -> it.name().equals(name)).toList();
  }

  private Page page(Cluster cluster) {
    Page page =
        new Page(new ArrayList<>(), new EnumMap<>(Role.class), new EnumMap<>(ResourceType.class));
    try {
      Roles roles = new Roles(new AclAdmin(cluster));
      page.users().addAll(users(roles, new ScramAdmin(cluster).users().keySet()));
      Stream.of(Role.values()).forEach(role -> page.roles().put(role, roles.rulesOf(role)));
      Stream.of(ResourceType.values())
          .forEach(type -> page.operations().put(type, type.operations()));
    } catch (ServerErrorException e) {
      if (e.code() != ErrorCode.SECURITY_DISABLED) {
        throw e;
      }
    }
    return page;
  }

  private List<User> users(Roles roles, Set<String> withPassword) {
    Set<String> names = new TreeSet<>(withPassword);
    Stream.concat(superUsers.stream(), roles.principals().stream())
        .filter(it -> it.startsWith(USER) || it.startsWith(GROUP))
        .filter(it -> !it.equals(Acl.EVERYBODY.toString()))
        .forEach(it -> names.add(it.startsWith(USER) ? it.substring(USER.length()) : it));
    return names.stream()
        .map(
            name ->
                new User(
                    name,
                    roles.roleOf(principalOf(name)).orElse(null),
                    superUsers.contains(principalOf(name)),
                    withPassword.contains(name),
                    roles.otherAcls(principalOf(name))))
        .toList();
  }

  private void remove(Cluster cluster, Request request, AuditedRoutes.Steps steps) {
    String name = request.name("user");
    String was = request.text("was");
    if (!was.isEmpty()
        && named(name).stream().anyMatch(it -> !details(cluster, it).summary().equals(was))) {
      throw new BadRequestException(
          "the user %s was changed meanwhile. Open the dialog again".formatted(name));
    }
    changes.remove(cluster, request, steps);
  }

  private interface Change {
    void make(Cluster cluster, Request request, AuditedRoutes.Steps steps);
  }

  private synchronized Answer change(Request request, AuditedRoutes.Steps steps, Change change) {
    String name = request.names().getOrDefault("user", "");
    if (request.flag("create") && !named(name).isEmpty()) {
      throw new BadRequestException(
          "the user %s exists already, and was not changed".formatted(name));
    }
    if (request.flag("edit") && named(name).isEmpty()) {
      throw new BadRequestException("the user %s was removed meanwhile".formatted(name));
    }
    if (principalOf(name).equals(Acl.EVERYBODY.toString())) {
      throw new BadRequestException("* stands for all users; change its ACLs on the page ACLs");
    }
    if (superUsers.contains(principalOf(name))) {
      throw new BadRequestException(
          "super.users in the brokers' settings names this user, who can change their own password");
    }
    clients.run(cluster -> change.make(cluster, request, steps));
    return Answer.done();
  }
}
