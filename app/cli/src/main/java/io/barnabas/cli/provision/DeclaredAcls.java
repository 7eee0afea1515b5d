package io.barnabas.cli.provision;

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
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the ACLs of principals with their declarations. Reads the cluster's ACLs once. */
final class DeclaredAcls {
  private final AclAdmin admin;
  private final Map<String, List<AclCreation>> present = new TreeMap<>();
  private @Nullable ServerErrorException disabled;

  DeclaredAcls(Cluster cluster) {
    admin = new AclAdmin(cluster);
    try {
      for (var on : admin.listAll()) {
        for (var acl : on.acls()) {
          present
              .computeIfAbsent(acl.principal(), _ -> new ArrayList<>())
              .add(
                  new AclCreation()
                      .principal(acl.principal())
                      .resourceType(on.resourceType())
                      .resourceName(on.resourceName())
                      .resourcePatternType(on.patternType())
                      .host(acl.host())
                      .operation(acl.operation())
                      .permissionType(acl.permissionType()));
        }
      }
    } catch (ServerErrorException e) {
      if (e.code() != ErrorCode.SECURITY_DISABLED) {
        throw e;
      }
      disabled = e;
    }
  }

  /** False without an authorizer, or with one that has no ACLs. */
  boolean areStored() {
    return disabled == null;
  }

  Set<String> principals() {
    return present.keySet();
  }

  /**
   * Gives a principal exactly these ACLs. DENY ACLs are created first, so that no access is granted
   * if one is rejected. Access that remains allowed is never interrupted.
   */
  List<Change> changesOf(String principal, List<Declaration.Acl> declared) {
    List<AclCreation> wanted = new ArrayList<>();
    declared.forEach(acl -> acl.operations().forEach(it -> wanted.add(rule(principal, acl, it))));
    if (disabled != null && !wanted.isEmpty()) {
      throw disabled;
    }
    List<AclCreation> has = present.getOrDefault(principal, List.of());
    Comparator<AclCreation> denialsFirst =
        Comparator.comparing(it -> it.permissionType() == Acl.ALLOW_ID);
    return Stream.concat(
            wanted.stream()
                .distinct()
                .filter(it -> !has.contains(it))
                .sorted(denialsFirst)
                .map(it -> new Change("+ " + inWords(it), () -> admin.create(List.of(it)))),
            has.stream()
                .filter(it -> !wanted.contains(it))
                .sorted(denialsFirst.reversed())
                .map(
                    it ->
                        new Change(
                            "- " + inWords(it),
                            () -> admin.delete(List.of(AclAdmin.filterOf(it))))))
        .toList();
  }

  private static String inWords(AclCreation acl) {
    return "%s %s on %s %s%s%s"
        .formatted(
            acl.permissionType() == Acl.ALLOW_ID ? "allow" : "deny",
            nameOf(Operation.forId(acl.operation())),
            nameOf(ResourceType.forId(acl.resourceType())),
            acl.resourceName(),
            acl.resourcePatternType() == ResourcePattern.PREFIXED_ID ? " (prefixed)" : "",
            acl.host().equals("*") ? "" : " from " + acl.host());
  }

  /** One entry for all operations on a resource. */
  List<Declaration.Acl> export(String principal) {
    Map<String, Declaration.Acl> entries = new TreeMap<>();
    for (AclCreation it : present.getOrDefault(principal, List.of())) {
      ResourceType type = ResourceType.forId(it.resourceType());
      entries.merge(
          List.of(
                  it.resourceType(),
                  it.resourceName(),
                  it.resourcePatternType(),
                  it.permissionType(),
                  it.host())
              .toString(),
          new Declaration.Acl(
              nameOf(type),
              type == ResourceType.CLUSTER ? null : it.resourceName(),
              it.resourcePatternType() == ResourcePattern.PREFIXED_ID,
              it.permissionType() != Acl.ALLOW_ID,
              it.host().equals("*") ? null : it.host(),
              List.of(nameOf(Operation.forId(it.operation())))),
          (a, b) ->
              new Declaration.Acl(
                  a.type(),
                  a.name(),
                  a.prefixed(),
                  a.deny(),
                  a.host(),
                  Stream.concat(a.operations().stream(), b.operations().stream())
                      .sorted()
                      .toList()));
    }
    return List.copyOf(entries.values());
  }

  /**
   * An operation that does not fit its resource is a mistake, unless the cluster has that ACL
   * already.
   */
  private AclCreation rule(String principal, Declaration.Acl acl, String operationName) {
    ResourceType type = named(ResourceType.values(), acl.type());
    Operation operation = named(Operation.values(), operationName);
    AclCreation rule =
        new AclCreation()
            .principal(principal)
            .resourceType(type.id())
            .resourceName(Objects.requireNonNullElse(acl.name(), ResourceType.CLUSTER_NAME))
            .resourcePatternType(
                acl.prefixed() ? ResourcePattern.PREFIXED_ID : ResourcePattern.LITERAL_ID)
            .host(Objects.requireNonNullElse(acl.host(), "*"))
            .operation(operation.id())
            .permissionType(acl.deny() ? Acl.DENY_ID : Acl.ALLOW_ID);
    if (operation != Operation.ALL
        && !type.operations().contains(operation)
        && !present.getOrDefault(principal, List.of()).contains(rule)) {
      throw new ClientException(
          "\"%s\" is not a valid operation on a %s".formatted(operationName, acl.type()));
    }
    return rule;
  }

  static <E extends Enum<E>> E named(E[] all, String name) {
    return Stream.of(all)
        .filter(it -> nameOf(it).equalsIgnoreCase(name.replace("_", "")))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "\"%s\" is not one of %s"
                        .formatted(name, Stream.of(all).map(DeclaredAcls::nameOf).toList())));
  }

  /** DESCRIBE_CONFIGS is DescribeConfigs. */
  private static String nameOf(@Nullable Enum<?> constant) {
    return Stream.of(String.valueOf(constant).split("_"))
        .map(it -> it.charAt(0) + it.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
