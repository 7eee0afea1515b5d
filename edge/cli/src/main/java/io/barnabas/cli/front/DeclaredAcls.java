package io.barnabas.cli.front;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.metadata.acl.Acl;
import io.barnabas.metadata.acl.Operation;
import io.barnabas.metadata.acl.ResourcePattern;
import io.barnabas.metadata.acl.ResourceType;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Gives one principal exactly the ACLs that the Helm chart's values list. */
record DeclaredAcls(Cluster cluster, String principal) {
  private record Rule(
      byte type, String name, byte pattern, String host, byte operation, byte permission) {}

  /**
   * Denials come first, so a refused one grants nothing. What stays allowed is never interrupted.
   */
  void replaceWith(Iterable<JsonNode> declared) {
    List<Rule> wanted = new ArrayList<>();
    declared.forEach(acl -> acl.path("operations").forEach(it -> wanted.add(rule(acl, it))));
    AclAdmin admin = new AclAdmin(cluster);
    List<Rule> present = present(admin);
    for (byte permission : List.of(Acl.DENY_ID, Acl.ALLOW_ID)) {
      List<AclCreation> missing =
          wanted.stream()
              .filter(it -> it.permission == permission && !present.contains(it))
              .map(this::creation)
              .toList();
      if (!missing.isEmpty()) {
        admin.create(missing);
      }
    }
    present.removeAll(wanted);
    if (!present.isEmpty()) {
      admin.delete(present.stream().map(this::filter).toList());
    }
  }

  private List<Rule> present(AclAdmin admin) {
    List<Rule> rules = new ArrayList<>();
    for (var on : admin.listAll()) {
      for (var acl : on.acls()) {
        if (acl.principal().equals(principal)) {
          rules.add(
              new Rule(
                  on.resourceType(),
                  on.resourceName(),
                  on.patternType(),
                  acl.host(),
                  acl.operation(),
                  acl.permissionType()));
        }
      }
    }
    return rules;
  }

  private static Rule rule(JsonNode acl, JsonNode operationName) {
    ResourceType type = named(ResourceType.values(), acl.path("type"));
    Operation operation = named(Operation.values(), operationName);
    if (operation != Operation.ALL && !type.operations().contains(operation)) {
      throw new ClientException(operationName + " is no operation on " + acl.path("type"));
    }
    return new Rule(
        type.id(),
        acl.path("name").asText(ResourceType.CLUSTER_NAME),
        acl.path("prefixed").asBoolean() ? ResourcePattern.PREFIXED_ID : ResourcePattern.LITERAL_ID,
        acl.path("host").asText("*"),
        operation.id(),
        acl.path("deny").asBoolean() ? Acl.DENY_ID : Acl.ALLOW_ID);
  }

  private static <E extends Enum<E>> E named(E[] all, JsonNode name) {
    return Stream.of(all)
        .filter(it -> it.name().replace("_", "").equalsIgnoreCase(name.asText()))
        .findFirst()
        .orElseThrow(() -> new ClientException(name + " is none of " + List.of(all)));
  }

  private AclCreation creation(Rule rule) {
    return new AclCreation()
        .principal(principal)
        .resourceType(rule.type)
        .resourceName(rule.name)
        .resourcePatternType(rule.pattern)
        .host(rule.host)
        .operation(rule.operation)
        .permissionType(rule.permission);
  }

  private DeleteAclsFilter filter(Rule rule) {
    return new DeleteAclsFilter()
        .principalFilter(principal)
        .resourceTypeFilter(rule.type)
        .resourceNameFilter(rule.name)
        .patternTypeFilter(rule.pattern)
        .hostFilter(rule.host)
        .operation(rule.operation)
        .permissionType(rule.permission);
  }
}
