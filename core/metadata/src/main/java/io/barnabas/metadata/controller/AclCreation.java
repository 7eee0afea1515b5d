package io.barnabas.metadata.controller;

import static io.barnabas.protocol.RefusedException.invalidRequest;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.PluginSettings;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Acls;
import io.barnabas.config.acl.HostPattern;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.environment.Randomness;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.controller.node.FeatureSupport;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.image.TextSizes;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.CreateAclsResponse.AclCreationResult;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Makes ACLs. One that is there already is no error, and not made again. */
record AclCreation(Randomness randomness, BrokerConfig controller) {
  ControllerResult<CreateAclsResponse> decide(
      ClusterImage image, CreateAclsRequest request, MetadataLimit limit) {
    Acls acls = image.acls();
    List<Message> records = new ArrayList<>();
    List<AclCreationResult> results = new ArrayList<>();
    for (CreateAclsRequest.AclCreation wanted : request.creations()) {
      AclCreationResult result = new AclCreationResult();
      results.add(result);
      try {
        Acl acl = checked(wanted);
        if (wanted.host().contains("/") && !MetadataVersion.V4_4_IV1.isReachedBy(image)) {
          throw new RefusedException(
              ErrorCode.UNSUPPORTED_VERSION,
              "A network as the host needs metadata.version " + MetadataVersion.V4_4_IV1);
        }
        if (!acls.contains(acl)) {
          requireGroupSupport(acl, image);
          limit.add(TextSizes.Kind.ACLS, TextSizes.ofAcl(acl));
          Uuid id = newId(acls);
          acls = acls.plus(id, acl);
          records.add(acl.toRecord(id));
        }
      } catch (RefusedException e) {
        result.errorCode(e.error().code()).errorMessage(e.getMessage());
      }
    }
    return new ControllerResult<>(records, new CreateAclsResponse().results(results));
  }

  /** A principal builder may make principals of the type Group, which every node matches. */
  private void requireGroupSupport(Acl acl, ClusterImage image) {
    if (acl.principal().type().equals(UserGroups.TYPE)
        && Stream.concat(
                controller.listeners().bound().stream(),
                controller.listeners().controllers().stream())
            .allMatch(it -> new PluginSettings(controller).principalBuilder(it.name()).isEmpty())) {
      new FeatureSupport(FeatureRange.groupAcls(), image)
          .obstacle("ACLs for " + acl.principal(), controller)
          .ifPresent(
              why -> {
                throw invalidRequest(why);
              });
    }
  }

  private Uuid newId(Acls acls) {
    Uuid id = Uuid.of(randomness.nextUuid());
    return acls.byId().containsKey(id) ? newId(acls) : id;
  }

  private static Acl checked(CreateAclsRequest.AclCreation wanted) {
    Operation operation = Operation.forId(wanted.operation());
    if (operation == null) {
      throw invalidRequest("Invalid operation " + wanted.operation());
    }
    if (wanted.permissionType() != Acl.ALLOW_ID && wanted.permissionType() != Acl.DENY_ID) {
      throw invalidRequest("Invalid permissionType " + wanted.permissionType());
    }
    checkHost(wanted.host());
    return new Acl(
        resource(wanted),
        principal(wanted.principal()),
        HostPattern.of(wanted.host()),
        operation,
        wanted.permissionType() == Acl.ALLOW_ID);
  }

  private static ResourcePattern resource(CreateAclsRequest.AclCreation wanted) {
    ResourceType type = ResourceType.forId(wanted.resourceType());
    byte kind = wanted.resourcePatternType();
    String name = wanted.resourceName();
    if (type == null) {
      throw invalidRequest("Invalid resourceType " + wanted.resourceType());
    }
    if (kind != ResourcePattern.LITERAL_ID && kind != ResourcePattern.PREFIXED_ID) {
      throw invalidRequest("Invalid patternType " + kind);
    }
    if (type == ResourceType.CLUSTER && !name.equals(ResourceType.CLUSTER_NAME)) {
      throw invalidRequest(
          "The only valid name for the CLUSTER resource is " + ResourceType.CLUSTER_NAME);
    }
    if (name.isEmpty()) {
      throw invalidRequest("Invalid empty resource name");
    }
    return new ResourcePattern(type, name, kind == ResourcePattern.PREFIXED_ID);
  }

  private static Principal principal(String text) {
    if (!text.contains(":")) {
      throw invalidRequest(
          "Could not parse principal from `%s` (no colon is present separating the principal type from the principal name)"
              .formatted(text));
    }
    return Principal.parse(text);
  }

  private static void checkHost(String host) {
    if (host.isEmpty()) {
      throw invalidRequest("Host pattern cannot be null or empty");
    }
    if (host.contains("/")) {
      try {
        HostPattern.Network.parse(host);
      } catch (IllegalArgumentException e) {
        throw invalidRequest("Invalid CIDR notation '%s': %s".formatted(host, e.getMessage()));
      }
    }
  }
}
