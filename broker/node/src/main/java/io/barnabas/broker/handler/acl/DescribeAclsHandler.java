package io.barnabas.broker.handler.acl;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.AclFilter;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeAclsRequest;
import io.barnabas.protocol.message.DescribeAclsResponse;
import io.barnabas.protocol.message.DescribeAclsResponse.AclDescription;
import io.barnabas.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Lists the ACLs that a filter chooses, by what they are about. */
public final class DescribeAclsHandler implements ApiHandler<DescribeAclsRequest> {
  private static final Comparator<ResourcePattern> ORDER =
      Comparator.comparing(ResourcePattern::type)
          .thenComparing(ResourcePattern::name)
          .thenComparing(ResourcePattern::isPrefix);

  private final AccessControl access;
  private final Supplier<ClusterImage> image;

  public DescribeAclsHandler(AccessControl access, Supplier<ClusterImage> image) {
    this.access = access;
    this.image = image;
  }

  @Override
  public void handle(Call<DescribeAclsRequest> call) {
    try {
      call.rights().requireOnCluster();
      access.requireAuthorizer();
      AclFilter filter = filter(call.request());
      filter.check();
      call.answer(new DescribeAclsResponse().resources(resources(filter)));
    } catch (RefusedException e) {
      call.answer(
          new DescribeAclsResponse().errorCode(e.error().code()).errorMessage(e.getMessage()));
    }
  }

  private static AclFilter filter(DescribeAclsRequest asked) {
    return new AclFilter(
        asked.resourceTypeFilter(),
        asked.resourceNameFilter(),
        asked.patternTypeFilter(),
        asked.principalFilter(),
        asked.hostFilter(),
        asked.operation(),
        asked.permissionType());
  }

  private List<DescribeAclsResource> resources(AclFilter filter) {
    Map<ResourcePattern, List<Acl>> byResource =
        image.get().acls().byId().values().stream()
            .filter(filter::matches)
            .collect(
                Collectors.groupingBy(
                    Acl::resource, () -> new TreeMap<>(ORDER), Collectors.toList()));
    return byResource.entrySet().stream()
        .map(
            entry ->
                new DescribeAclsResource()
                    .resourceType(entry.getKey().type().id())
                    .resourceName(entry.getKey().name())
                    .patternType(entry.getKey().kindId())
                    .acls(entry.getValue().stream().map(DescribeAclsHandler::told).toList()))
        .toList();
  }

  private static AclDescription told(Acl acl) {
    return new AclDescription()
        .principal(acl.principal().toString())
        .host(acl.host().text())
        .operation(acl.operation().id())
        .permissionType(acl.permissionId());
  }
}
