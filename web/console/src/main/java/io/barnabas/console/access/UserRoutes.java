package io.barnabas.console.access;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.client.admin.ScramAdmin;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.login.ScramMechanism;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers what the page of users and roles asks. */
public final class UserRoutes {
  private static final String USER = "User:";
  private static final String GROUP = UserGroups.TYPE + ":";
  private static final int MIN_PASSWORD_LENGTH = 8;

  private final Clients clients;
  private final Set<String> superUsers;

  public UserRoutes(Clients clients, Set<String> superUsers) {
    this.clients = clients;
    this.superUsers = superUsers;
  }

  record User(
      String name, @Nullable Role role, boolean isSuper, boolean hasPassword, long otherAcls) {}

  /**
   * What the page shows; nothing where there is no authorizer.
   *
   * @param operations that each kind of resource has
   */
  record Page(
      List<User> users,
      Map<Role, Set<Rule>> roles,
      Map<ResourceType, List<Operation>> operations) {}

  /**
   * What a user is to have.
   *
   * @param password null or empty to leave it as it is
   */
  record Wish(@Nullable Role role, @Nullable String password) {}

  /** Adds the routes. */
  public void addTo(Routes routes, AuditedRoutes changes) {
    routes.get("/api/users", this::list);
    routes.get("/api/users/{user}", this::one);
    changes.change(
        "POST",
        "/api/users/{user}",
        UserRoutes::inWords,
        request -> change(request, UserRoutes::put));
    changes.change(
        "DELETE",
        "/api/users/{user}",
        "remove user {user}",
        request -> change(request, UserRoutes::remove));
    changes.change(
        "POST",
        "/api/roles/{role}",
        "change role {role}",
        request -> change(request, UserRoutes::edit));
  }

  /** A page of the users, with the number of users that have each role. */
  record Paged(
      @JsonUnwrapped Paging.Page<User> users,
      Map<Role, Set<Rule>> roles,
      Map<Role, Long> holders,
      Map<ResourceType, List<Operation>> operations) {}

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
            all.operations()));
  }

  /** A list with the user, or an empty one. */
  private Answer one(Request request) {
    return Answer.json(named(request.name("user")));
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

  private synchronized Answer change(Request request, BiConsumer<Cluster, Request> change) {
    if (request.flag("create") && !named(request.names().getOrDefault("user", "")).isEmpty()) {
      throw new BadRequestException(
          "the user %s exists already, and was not changed".formatted(request.name("user")));
    }
    if (superUsers.contains(principalOf(request.names().getOrDefault("user", "")))) {
      throw new BadRequestException(
          "brokers may log in as this super user; change it in their settings");
    }
    clients.run(cluster -> change.accept(cluster, request));
    return Answer.done();
  }

  private static String inWords(Request request) {
    Wish wish = request.body(Wish.class);
    return "give user %s the role %s%s"
        .formatted(
            request.name("user"),
            Objects.toString(wish.role(), "none"),
            passwordIn(wish).isEmpty() ? "" : " and a password");
  }

  private static String passwordIn(Wish wish) {
    return Objects.requireNonNullElse(wish.password(), "");
  }

  private static void put(Cluster cluster, Request request) {
    Wish wish = request.body(Wish.class);
    // First, so that nothing changes where the cluster keeps no ACLs.
    Roles roles = new Roles(new AclAdmin(cluster));
    String password = passwordIn(wish);
    if (!password.isEmpty()) {
      if (request.name("user").startsWith(GROUP)) {
        throw new BadRequestException(
            "a group has no password: its members log in at the identity provider");
      }
      if (password.length() < MIN_PASSWORD_LENGTH) {
        throw new BadRequestException(
            "a password has at least " + MIN_PASSWORD_LENGTH + " characters");
      }
      for (ScramMechanism mechanism : ScramMechanism.values()) {
        new ScramAdmin(cluster)
            .put(request.name("user"), mechanism, password, ScramMechanism.MIN_ITERATIONS);
      }
    }
    roles.assign(principalOf(request.name("user")), wish.role());
  }

  private static void remove(Cluster cluster, Request request) {
    String user = request.name("user");
    new Roles(new AclAdmin(cluster)).remove(principalOf(user));
    for (ScramMechanism mechanism : ScramMechanism.values()) {
      try {
        new ScramAdmin(cluster).delete(user, mechanism);
      } catch (ServerErrorException e) {
        if (e.code() != ErrorCode.RESOURCE_NOT_FOUND) {
          throw e;
        }
      }
    }
  }

  private static void edit(Cluster cluster, Request request) {
    Role role =
        Stream.of(Role.values())
            .filter(it -> it.name().equals(request.name("role")))
            .findFirst()
            .orElseThrow(() -> new BadRequestException("there is no role " + request.name("role")));
    Set<Rule> rules = Set.copyOf(List.of(request.body(Rule[].class)));
    if (rules.stream().allMatch(Rule::denies)) {
      throw new BadRequestException("a role has at least one rule that allows");
    }
    new Roles(new AclAdmin(cluster)).edit(role, rules);
  }

  /** A group is named with its type, and a user without. */
  private static String principalOf(String name) {
    return name.startsWith(GROUP) ? name : USER + name;
  }
}
