package io.barnabas.broker.access;

import io.barnabas.config.acl.Acls;
import io.barnabas.config.acl.Authorizer;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.audit.AuditLog;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.plugin.Asker;
import io.barnabas.plugin.ExternalAuthorizer;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides for the listeners of a process who may do what. Immutable; any shard may ask. */
public final class AccessControl {
  /** Lets everybody do everything. */
  public static final AccessControl NONE =
      new AccessControl(Optional.empty(), () -> ClusterImage.empty(""), false, null);

  private final Optional<Authorizer> authorizer;
  private final Supplier<ClusterImage> image;
  private final boolean trustsBrokers;
  private final @Nullable AuditLog audit;
  private final Plugins plugins;
  private final Supplier<UserGroups> groups;
  private final Optional<ExternalAuthorizer> external;

  private AccessControl(
      Optional<Authorizer> authorizer,
      Supplier<ClusterImage> image,
      boolean trustsBrokers,
      @Nullable AuditLog audit) {
    this(
        authorizer,
        image,
        trustsBrokers,
        audit,
        Plugins.NONE,
        Optional.empty(),
        () -> UserGroups.NONE);
  }

  private AccessControl(
      Optional<Authorizer> authorizer,
      Supplier<ClusterImage> image,
      boolean trustsBrokers,
      @Nullable AuditLog audit,
      Plugins plugins,
      Optional<ExternalAuthorizer> external,
      Supplier<UserGroups> groups) {
    this.groups = groups;
    this.plugins = plugins;
    this.external = external;
    this.authorizer = authorizer;
    this.image = image;
    this.trustsBrokers = trustsBrokers;
    this.audit = audit;
  }

  /** For the listeners that clients use. */
  public static AccessControl ofBroker(
      Optional<Authorizer> authorizer, Supplier<ClusterImage> image, AuditLog audit) {
    return new AccessControl(authorizer, image, false, audit);
  }

  /**
   * For the listeners of controllers. Who may act for the cluster is a broker: it has checked what
   * it hands on for its clients, and noted who they are, so that it may do everything.
   */
  public static AccessControl ofController(
      Optional<Authorizer> authorizer, Supplier<ClusterImage> image, @Nullable AuditLog audit) {
    return new AccessControl(authorizer, image, true, audit);
  }

  /**
   * Makes sure that ACLs have a meaning here.
   *
   * @throws RefusedException with SECURITY_DISABLED where there is no authorizer
   */
  public void requireAuthorizer() {
    if (authorizer.isEmpty()) {
      throw new RefusedException(
          ErrorCode.SECURITY_DISABLED,
          "No Authorizer is configured on the broker. Set authorizer.class.name, or run barnabas secure");
    }
  }

  /** The same for requests that no broker has checked. */
  public AccessControl ofClients() {
    return new AccessControl(authorizer, image, false, audit, plugins, external, groups);
  }

  /** Adds a node's plugins, and the authorizer that decides in place of the ACLs. */
  public AccessControl with(Plugins loaded, Optional<ExternalAuthorizer> deciding) {
    return new AccessControl(authorizer, image, trustsBrokers, audit, loaded, deciding, groups);
  }

  /** The same for one connection, whose groups may change when it re-authenticates. */
  public AccessControl withGroups(Supplier<UserGroups> current) {
    return new AccessControl(authorizer, image, trustsBrokers, audit, plugins, external, current);
  }

  boolean hasGroupDenials(Requester who) {
    return groups.get().restrict(who.principal(), image.get().acls());
  }

  public Plugins plugins() {
    return plugins;
  }

  public Optional<ExternalAuthorizer> external() {
    return external;
  }

  boolean trustsBrokers() {
    return trustsBrokers;
  }

  List<String> topicNames() {
    return image.get().topics().all().stream().map(TopicImage::name).toList();
  }

  List<String> scheduleTargets(List<String> topics) {
    return topics.stream().flatMap(it -> ScheduledWrites.targetOf(image.get(), it)).toList();
  }

  boolean isOn() {
    return authorizer.isPresent();
  }

  void audit(AuditEvent.Kind kind, Requester who, String what) {
    if (audit != null) {
      audit.add(kind, who, what);
    }
  }

  void auditRoutine(Requester who, String what) {
    if (audit != null) {
      audit.addRoutine(who, what);
    }
  }

  /** What somebody may do who sends a request. */
  public Rights of(Requester requester, ApiKey api) {
    return new Rights(this, requester, api, null);
  }

  /** The rights of one request, which keep a plugin's verdicts about it. */
  public Rights of(Asker asker, Shard shard) {
    return new Rights(
        this,
        asker.requester(),
        asker.api(),
        external.isEmpty()
            ? null
            : new AuthorizationDecisions(external.get(), asker, shard, trustsBrokers));
  }

  boolean allows(Requester requester, Operation operation, ResourceType type, String name) {
    if (authorizer.isEmpty()) {
      return true;
    }
    if (external.isPresent()) {
      return false; // Stored ACLs must not answer for a plugin.
    }
    Authorizer deciding = authorizer.get();
    ClusterImage current = image.get();
    if (trustsBrokers && current.offset() < 0) {
      // A controller listens before it has read the ACLs. That it finds none must allow nothing.
      return deciding.isSuperUser(requester);
    }
    Acls acls = current.acls();
    return deciding.allows(acls, requester, groups.get(), operation, type, name)
        || (trustsBrokers
            && deciding.allows(
                acls,
                requester,
                groups.get(),
                Operation.CLUSTER_ACTION,
                ResourceType.CLUSTER,
                ResourceType.CLUSTER_NAME));
  }

  boolean namesBroker(Requester requester) {
    return authorizer.isPresent()
        && new Authorizer(authorizer.get().superUsers(), false)
            .allows(
                image.get().acls(),
                requester,
                groups.get(),
                Operation.CLUSTER_ACTION,
                ResourceType.CLUSTER,
                ResourceType.CLUSTER_NAME);
  }

  boolean allowsSome(Requester requester, Operation operation, ResourceType type) {
    return authorizer.isEmpty()
        || authorizer
            .get()
            .allowsSome(image.get().acls(), requester, groups.get(), operation, type);
  }

  /** The name of a topic that a request gives by name or by id. */
  @Nullable String topicName(@Nullable String name, Uuid id) {
    return id.equals(Uuid.ZERO) ? name : topicName(id);
  }

  /** The name of a topic, null where the cluster has none with the id. */
  @Nullable String topicName(Uuid id) {
    TopicImage topic = image.get().topics().find(id);
    return topic == null ? null : topic.name();
  }
}
