package io.barnabas.cli.front;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Remembers in the cluster which users were declared, because a rollback knows only its own values.
 * The mark is an ACL for a type of principal under which nobody logs in.
 */
final class DeclaredUsers {
  private static final String TYPE = "Declared:";

  private final AclAdmin admin;
  private final Set<String> names = new TreeSet<>();
  private boolean storesAcls = true;

  DeclaredUsers(Cluster cluster) {
    admin = new AclAdmin(cluster);
    try {
      admin.listAll().stream()
          .flatMap(it -> it.acls().stream())
          .filter(it -> it.principal().startsWith(TYPE))
          .forEach(it -> names.add(it.principal().substring(TYPE.length())));
    } catch (ServerErrorException e) {
      if (e.code() != ErrorCode.SECURITY_DISABLED) {
        throw e;
      }
      storesAcls = false;
    }
  }

  Set<String> names() {
    return new TreeSet<>(names);
  }

  void add(String name) {
    if (storesAcls && names.add(name)) {
      admin.create(List.of(markOf(name)));
    }
  }

  void forget(String name) {
    if (names.remove(name)) {
      admin.delete(List.of(AclAdmin.filterOf(markOf(name))));
    }
  }

  private static AclCreation markOf(String name) {
    return new AclCreation()
        .principal(TYPE + name)
        .resourceType(ResourceType.TRANSACTIONAL_ID.id())
        .resourceName("barnabas-provision")
        .resourcePatternType(ResourcePattern.LITERAL_ID)
        .host("*")
        .operation(Operation.DESCRIBE.id())
        .permissionType(Acl.ALLOW_ID);
  }
}
