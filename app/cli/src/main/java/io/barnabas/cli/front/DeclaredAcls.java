package io.barnabas.cli.front;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Gives one principal exactly the ACLs that the Helm chart's values list. */
record DeclaredAcls(Cluster cluster, String principal) {
  /**
   * Creates DENY ACLs first, so that no access is granted if one is rejected. Access that remains
   * allowed is never interrupted.
   */
  void replaceWith(Iterable<JsonNode> declared) {
    List<AclCreation> wanted = new ArrayList<>();
    declared.forEach(acl -> acl.path("operations").forEach(it -> wanted.add(rule(acl, it))));
    AclAdmin admin = new AclAdmin(cluster);
    List<AclCreation> present;
    try {
      present = present(admin);
    } catch (ServerErrorException e) {
      // An authorizer that does not use ACLs has none to delete.
      if (e.code() == ErrorCode.SECURITY_DISABLED && wanted.isEmpty()) {
        return;
      }
      throw e;
    }
    for (byte permission : List.of(Acl.DENY_ID, Acl.ALLOW_ID)) {
      List<AclCreation> missing =
          wanted.stream()
              .filter(it -> it.permissionType() == permission && !present.contains(it))
              .toList();
      if (!missing.isEmpty()) {
        admin.create(missing);
      }
    }
    present.removeAll(wanted);
    if (!present.isEmpty()) {
      admin.delete(present.stream().map(AclAdmin::filterOf).toList());
    }
  }

  private List<AclCreation> present(AclAdmin admin) {
    List<AclCreation> rules = new ArrayList<>();
    for (var on : admin.listAll()) {
      for (var acl : on.acls()) {
        if (acl.principal().equals(principal)) {
          rules.add(
              new AclCreation()
                  .principal(principal)
                  .resourceType(on.resourceType())
                  .resourceName(on.resourceName())
                  .resourcePatternType(on.patternType())
                  .host(acl.host())
                  .operation(acl.operation())
                  .permissionType(acl.permissionType()));
        }
      }
    }
    return rules;
  }

  private AclCreation rule(JsonNode acl, JsonNode operationName) {
    ResourceType type = named(ResourceType.values(), acl.path("type"));
    Operation operation = named(Operation.values(), operationName);
    if (operation != Operation.ALL && !type.operations().contains(operation)) {
      throw new ClientException(operationName + " is not a valid operation on " + acl.path("type"));
    }
    boolean isPrefixed = acl.path("prefixed").asBoolean();
    return new AclCreation()
        .principal(principal)
        .resourceType(type.id())
        .resourceName(acl.path("name").asText(ResourceType.CLUSTER_NAME))
        .resourcePatternType(isPrefixed ? ResourcePattern.PREFIXED_ID : ResourcePattern.LITERAL_ID)
        .host(acl.path("host").asText("*"))
        .operation(operation.id())
        .permissionType(acl.path("deny").asBoolean() ? Acl.DENY_ID : Acl.ALLOW_ID);
  }

  private static <E extends Enum<E>> E named(E[] all, JsonNode name) {
    return Stream.of(all)
        .filter(it -> it.name().replace("_", "").equalsIgnoreCase(name.asText()))
        .findFirst()
        .orElseThrow(() -> new ClientException(name + " is not one of " + List.of(all)));
  }
}
