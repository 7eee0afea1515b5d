package io.barnabas.console.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.QuotaAdmin;
import io.barnabas.client.admin.ScramAdmin;
import io.barnabas.config.SecurityFiles;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.console.audit.AuditedRoutes.Steps;
import io.barnabas.console.login.Passwords;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import io.barnabas.observability.status.Accounts;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.DescribeClientQuotasRequest.ComponentData;
import io.barnabas.protocol.message.DescribeClientQuotasResponse.EntryData;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes users and roles. Each change touches only what the request names. */
record UserChanges(Optional<Accounts> accounts, ConnectedAccount connected) {
  static final String USER = "User:";
  static final String GROUP = UserGroups.TYPE + ":";
  private static final String OPEN_BY_DEFAULT = "allow.everyone.if.no.acl.found";

  /** The match type of a quota filter for one name. */
  private static final byte EXACT = 0;

  /**
   * What a user is to have.
   *
   * @param role null for none; the role stays if the field is absent
   * @param password null or empty to leave it as it is
   */
  record Wish(@Nullable Role role, @Nullable String password) {}

  /** The rules that a dialog has added to a role, and removed from it. */
  record RoleEdit(Set<Rule> added, Set<Rule> removed) {
    RoleEdit {
      if (added == null || removed == null) {
        throw new BadRequestException("an edit has the fields added and removed");
      }
      if (Stream.concat(added.stream(), removed.stream()).anyMatch(Objects::isNull)) {
        throw new BadRequestException("a rule is null");
      }
    }
  }

  /** A group is named with its type, and a user without. */
  static String principalOf(String name) {
    return name.startsWith(GROUP) ? name : USER + name;
  }

  /** Checks all before it changes anything. */
  void put(Cluster cluster, Request request, Steps steps) {
    String name = request.name("user");
    Wish wish = request.body(Wish.class);
    String password = Objects.requireNonNullElse(wish.password(), "");
    Roles roles = new Roles(new AclAdmin(cluster));
    Role present = roles.roleOf(principalOf(name)).orElse(null);
    Role wanted = wish.role();
    // Assigning the present role again completes a change that broke off.
    boolean assigns =
        request.body(JsonNode.class).has("role")
            && (wanted != present || (wanted != null && password.isEmpty()));
    if (assigns && wanted != present && !wasShown(present, request)) {
      throw new BadRequestException(
          "the role of %s was changed meanwhile. Open the dialog again".formatted(name));
    }
    if (assigns && wanted != null) {
      requireNothingCloses(cluster, request, roles, roles.rulesOf(wanted));
    }
    if (!password.isEmpty()) {
      requireSettable(name, password);
      requireVisitorStays(request, assigns ? wanted : present);
      steps.run("set the password of " + name, () -> Passwords.set(cluster, name, password));
    }
    if (assigns) {
      steps.run(
          wanted == null
              ? "take the role %s from user %s".formatted(present, name)
              : "give user %s the role %s".formatted(name, wanted),
          () -> roles.assign(principalOf(name), wanted));
    }
  }

  private static boolean wasShown(@Nullable Role present, Request request) {
    return !request.flag("edit") || request.text("was").equals(Objects.toString(present, ""));
  }

  private void requireSettable(String name, String password) {
    if (name.startsWith(GROUP)) {
      throw new BadRequestException(
          "a group has no password: its members log in at the identity provider");
    }
    if (name.equals(SecurityFiles.NODE_USER)) {
      throw new BadRequestException(
          name + " is the nodes' own user; barnabas secure --rotate nodes changes its password");
    }
    Passwords.requireLength(password);
    requireNotFixed(name);
  }

  /** A cluster's user replaces the console's own account of the same name. */
  private void requireVisitorStays(Request request, @Nullable Role role) {
    String name = request.name("user");
    if (name.equals(request.user())
        && role != Role.ADMINISTRATOR
        && accounts.filter(it -> !it.hasPasswordUser(name)).isPresent()) {
      throw new BadRequestException(
          "a user %s would replace the account that you are logged in with. Make it an administrator, or choose another name"
              .formatted(name));
    }
  }

  private void requireNotFixed(String name) {
    Optional<String> refusal = accounts.flatMap(it -> it.whyPasswordIsFixed(name));
    if (refusal.isPresent()) {
      throw new BadRequestException(refusal.get());
    }
  }

  private static void requireNothingCloses(
      Cluster cluster, Request request, Roles roles, Set<Rule> added) {
    if (!request.flag("close") && roles.coverNewResources(added) && mayBeOpenByDefault(cluster)) {
      throw new BadRequestException(
          "clients may rely on %s, and the role's ACLs would cut them off. Give them ACLs first, and then confirm"
              .formatted(OPEN_BY_DEFAULT));
    }
  }

  /** Kafka hides the value of this setting. It lists the setting only if the file has it. */
  static boolean mayBeOpenByDefault(Cluster cluster) {
    int broker = cluster.view().nodes().keySet().iterator().next();
    try {
      return new ConfigAdmin(cluster)
          .describe(ConfigResource.broker(broker)).stream()
              .anyMatch(
                  it -> it.name().equals(OPEN_BY_DEFAULT) && !"false".equalsIgnoreCase(it.value()));
    } catch (ClientException _) {
      return true;
    }
  }

  /** The password goes first, which ends the user's connections. */
  void remove(Cluster cluster, Request request, Steps steps) {
    String name = request.name("user");
    Roles roles = new Roles(new AclAdmin(cluster));
    boolean hasPassword = new ScramAdmin(cluster).users().containsKey(name);
    var quotas = quotasOf(cluster, name);
    if (hasPassword) {
      requireNotFixed(name);
      steps.run(
          "remove user %s: the password".formatted(name), () -> deletePassword(cluster, name));
    }
    if (roles.principals().contains(principalOf(name))) {
      boolean withDenials = request.flag("denials");
      steps.run(
          "remove user %s: %s"
              .formatted(name, withDenials ? "all ACLs" : "the role and the ALLOW ACLs"),
          () -> roles.remove(principalOf(name), withDenials));
    }
    if (!quotas.isEmpty()) {
      steps.run(
          "remove user %s: the quotas".formatted(name),
          () -> quotas.forEach(it -> new QuotaAdmin(cluster).alter(removalOf(it))));
    }
  }

  private static void deletePassword(Cluster cluster, String name) {
    for (ScramMechanism mechanism : ScramMechanism.values()) {
      try {
        new ScramAdmin(cluster).delete(name, mechanism);
      } catch (ServerErrorException e) {
        if (e.code() != ErrorCode.RESOURCE_NOT_FOUND) {
          throw e;
        }
      }
    }
  }

  /** Those of the user alone, and together with a client id. */
  static List<EntryData> quotasOf(Cluster cluster, String name) {
    var user = new ComponentData().entityType("user").matchType(EXACT).match(name);
    return name.startsWith(GROUP) ? List.of() : new QuotaAdmin(cluster).listWith(user);
  }

  private static AlterClientQuotasRequest.EntryData removalOf(EntryData quota) {
    return new AlterClientQuotasRequest.EntryData()
        .entity(
            quota.entity().stream()
                .map(
                    it ->
                        new AlterClientQuotasRequest.EntityData()
                            .entityType(it.entityType())
                            .entityName(it.entityName()))
                .toList())
        .ops(
            quota.values().stream()
                .map(it -> new AlterClientQuotasRequest.OpData().key(it.key()).remove(true))
                .toList());
  }

  /** The body is a {@link RoleEdit}, or all rules that the role is to have. */
  void editRole(Cluster cluster, Request request, Steps steps) {
    Role role =
        Stream.of(Role.values())
            .filter(it -> it.name().equals(request.name("role")))
            .findFirst()
            .orElseThrow(() -> new BadRequestException("there is no role " + request.name("role")));
    Roles roles = new Roles(new AclAdmin(cluster));
    Set<Rule> before = roles.rulesOf(role);
    RoleEdit edit = editIn(request, before);
    Set<Rule> after = without(before, edit.removed());
    after.addAll(edit.added());
    if (after.stream().allMatch(Rule::denies)) {
      throw new BadRequestException("a role has at least one rule that allows");
    }
    if (after.stream()
            .anyMatch(
                it -> it.denies() && edit.added().contains(it) && it.type() == ResourceType.CLUSTER)
        || edit.removed().stream()
            .anyMatch(it -> !it.denies() && it.type() == ResourceType.CLUSTER)) {
      connected.refuseIf(principal -> roles.roleOf(principal).equals(Optional.of(role)));
    }
    if (!edit.added().isEmpty() || !edit.removed().isEmpty()) {
      requireNothingCloses(cluster, request, roles, after);
      steps.run(inWords(role, edit), () -> roles.edit(role, edit.added(), edit.removed()));
    }
  }

  private static RoleEdit editIn(Request request, Set<Rule> before) {
    if (!request.body(JsonNode.class).isArray()) {
      return request.body(RoleEdit.class);
    }
    Set<Rule> wanted = Set.copyOf(List.of(request.body(Rule[].class)));
    return new RoleEdit(without(wanted, before), without(before, wanted));
  }

  private static Set<Rule> without(Set<Rule> all, Set<Rule> left) {
    Set<Rule> rest = new HashSet<>(all);
    rest.removeAll(left);
    return rest;
  }

  private static String inWords(Role role, RoleEdit edit) {
    return Stream.concat(
            edit.added().stream().map(it -> "add " + it.inWords()),
            edit.removed().stream().map(it -> "remove " + it.inWords()))
        .sorted()
        .collect(Collectors.joining(", ", "change role " + role + ": ", ""));
  }
}
