package io.barnabas.metadata.controller;

import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.AclFilter;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.barnabas.protocol.message.DeleteAclsResponse;
import io.barnabas.protocol.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.barnabas.protocol.message.DeleteAclsResponse.DeleteAclsMatchingAcl;
import io.barnabas.protocol.metadata.RemoveAccessControlEntryRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Takes away the ACLs that filters choose. One that several choose is told by each of them. */
final class AclDeletion {
  private AclDeletion() {}

  static ControllerResult<DeleteAclsResponse> decide(
      ClusterImage image, DeleteAclsRequest request) {
    Set<Uuid> gone = new LinkedHashSet<>();
    List<DeleteAclsFilterResult> results = new ArrayList<>();
    for (DeleteAclsFilter asked : request.filters()) {
      DeleteAclsFilterResult result = new DeleteAclsFilterResult().errorMessage(null);
      results.add(result);
      try {
        AclFilter filter = filter(asked);
        filter.check();
        result.matchingAcls(chosen(image, filter, gone));
      } catch (RefusedException e) {
        result.errorCode(e.error().code()).errorMessage(e.getMessage());
      }
    }
    return new ControllerResult<>(
        gone.stream().<Message>map(id -> new RemoveAccessControlEntryRecord().id(id)).toList(),
        new DeleteAclsResponse().filterResults(results));
  }

  private static AclFilter filter(DeleteAclsFilter asked) {
    return new AclFilter(
        asked.resourceTypeFilter(),
        asked.resourceNameFilter(),
        asked.patternTypeFilter(),
        asked.principalFilter(),
        asked.hostFilter(),
        asked.operation(),
        asked.permissionType());
  }

  private static List<DeleteAclsMatchingAcl> chosen(
      ClusterImage image, AclFilter filter, Set<Uuid> gone) {
    List<DeleteAclsMatchingAcl> chosen = new ArrayList<>();
    image
        .acls()
        .byId()
        .forEach(
            (id, acl) -> {
              if (filter.matches(acl)) {
                gone.add(id);
                chosen.add(told(acl));
              }
            });
    return chosen;
  }

  private static DeleteAclsMatchingAcl told(Acl acl) {
    return new DeleteAclsMatchingAcl()
        .errorMessage(null)
        .resourceType(acl.resource().type().id())
        .resourceName(acl.resource().name())
        .patternType(acl.resource().kindId())
        .principal(acl.principal().toString())
        .host(acl.host().text())
        .operation(acl.operation().id())
        .permissionType(acl.permissionId());
  }
}
