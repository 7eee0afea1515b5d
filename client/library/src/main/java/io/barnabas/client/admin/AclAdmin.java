package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.barnabas.protocol.message.DeleteAclsResponse;
import io.barnabas.protocol.message.DescribeAclsRequest;
import io.barnabas.protocol.message.DescribeAclsResponse;
import io.barnabas.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.List;

/**
 * Makes, lists and deletes ACLs, in the terms of the protocol. Each method returns when the cluster
 * has done it, and throws {@link ServerErrorException} if the cluster refused.
 *
 * <pre>{@code
 * var all = new DescribeAclsRequest().resourceNameFilter(null).principalFilter(null);
 * byte any = 1;
 * all.hostFilter(null).resourceTypeFilter(any).patternTypeFilter(any);
 * var acls = new AclAdmin(cluster).list(all.operation(any).permissionType(any));
 * }</pre>
 */
public final class AclAdmin {
  private final Cluster cluster;

  public AclAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  public void create(List<AclCreation> acls) {
    cluster
        .askController(new CreateAclsRequest().creations(acls), CreateAclsResponse.class)
        .results()
        .forEach(result -> ServerErrorException.check(result.errorCode(), result.errorMessage()));
  }

  public void delete(List<DeleteAclsFilter> filters) {
    deleteAndCount(filters);
  }

  /** Returns the number of ACLs that each filter deleted. */
  public List<Integer> deleteAndCount(List<DeleteAclsFilter> filters) {
    var results =
        cluster
            .askController(new DeleteAclsRequest().filters(filters), DeleteAclsResponse.class)
            .filterResults();
    results.forEach(
        result -> ServerErrorException.check(result.errorCode(), result.errorMessage()));
    return results.stream().map(result -> result.matchingAcls().size()).toList();
  }

  /** The filter with all parts of an ACL. */
  public static DeleteAclsFilter filterOf(AclCreation acl) {
    return new DeleteAclsFilter()
        .resourceTypeFilter(acl.resourceType())
        .resourceNameFilter(acl.resourceName())
        .patternTypeFilter(acl.resourcePatternType())
        .principalFilter(acl.principal())
        .hostFilter(acl.host())
        .operation(acl.operation())
        .permissionType(acl.permissionType());
  }

  /** Every ACL, by what it is about. */
  public List<DescribeAclsResource> listAll() {
    byte any = 1;
    return list(
        new DescribeAclsRequest()
            .resourceTypeFilter(any)
            .patternTypeFilter(any)
            .operation(any)
            .permissionType(any)
            .resourceNameFilter(null)
            .principalFilter(null)
            .hostFilter(null));
  }

  /** The ACLs that a request chooses, by what they are about. */
  public List<DescribeAclsResource> list(DescribeAclsRequest wanted) {
    DescribeAclsResponse answer = cluster.askAny(wanted, DescribeAclsResponse.class);
    ServerErrorException.check(answer.errorCode(), answer.errorMessage());
    return answer.resources();
  }
}
