package io.barnabas.console.operations;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.Paging;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeAclsResponse.AclDescription;
import io.barnabas.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The ACLs that match a search.
 *
 * @param total the number of matches; a page has at most {@link #MAX_ROWS}
 */
record AclList(boolean hasAuthorizer, int total, List<Entry> rows) {
  private static final int MAX_ROWS = 1_000;
  private static final Map<String, Comparator<Entry>> COLUMNS =
      Map.of(
          "principal",
          Comparator.comparing(Entry::principal),
          "permission",
          Comparator.comparing(Entry::permission),
          "resourceName",
          Comparator.comparing(Entry::resourceName));

  /** The operations that a new ACL can have for each resource type, besides ALL. */
  @JsonProperty
  Map<ResourceType, List<Operation>> operations() {
    Map<ResourceType, List<Operation>> all = new EnumMap<>(ResourceType.class);
    Arrays.stream(ResourceType.values()).forEach(type -> all.put(type, type.operations()));
    return all;
  }

  record Entry(
      String principal,
      String permission,
      String operation,
      String resourceType,
      String patternType,
      String resourceName,
      String host) {
    List<String> cells() {
      return List.of(
          principal, permission, operation, resourceType, patternType, resourceName, host);
    }
  }

  static AclList of(Cluster cluster, Paging paging) {
    try {
      List<Entry> found =
          new AclAdmin(cluster)
              .listAll().stream()
                  .flatMap(resource -> resource.acls().stream().map(acl -> entryOf(resource, acl)))
                  .filter(it -> paging.matches(String.join(" ", it.cells())))
                  .sorted(
                      Comparator.comparing(Entry::principal)
                          .thenComparing(Entry::resourceType)
                          .thenComparing(Entry::resourceName)
                          .thenComparing(Entry::operation))
                  .toList();
      return new AclList(true, found.size(), found);
    } catch (ServerErrorException e) {
      if (e.code() != ErrorCode.SECURITY_DISABLED) {
        throw e;
      }
      return new AclList(false, 0, List.of());
    }
  }

  private static Entry entryOf(DescribeAclsResource resource, AclDescription acl) {
    return new Entry(
        acl.principal(),
        acl.permissionType() == Acl.ALLOW_ID ? "ALLOW" : "DENY",
        Objects.toString(Operation.forId(acl.operation()), "UNKNOWN"),
        Objects.toString(ResourceType.forId(resource.resourceType()), "UNKNOWN"),
        resource.patternType() == ResourcePattern.PREFIXED_ID ? "PREFIXED" : "LITERAL",
        resource.resourceName(),
        acl.host());
  }

  Answer page(Paging paging) {
    return Answer.json(
        new AclList(
            hasAuthorizer,
            total,
            paging.isWanted()
                ? paging.page(paging.sorted(rows.stream(), COLUMNS)).rows()
                : rows.stream().limit(MAX_ROWS).toList()));
  }

  Answer csv() {
    return Csv.of(
        "acls",
        List.of(
            "principal",
            "permission",
            "operation",
            "resource type",
            "pattern type",
            "resource name",
            "host"),
        rows.stream().map(Entry::cells));
  }
}
