package io.barnabas.broker.security;

import io.barnabas.broker.access.ScheduledWrites;
import io.barnabas.broker.console.InnerClients;
import io.barnabas.broker.member.ClusterMember;
import io.barnabas.broker.quota.ClientQuotas;
import io.barnabas.broker.quota.Usage;
import io.barnabas.broker.request.ApiTable;
import io.barnabas.broker.takeover.SchemasClaimRelease;
import io.barnabas.client.Cluster;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.config.TopicConfig;
import io.barnabas.config.acl.Authorizer;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.acl.SchemasClaim;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.observability.audit.AuditLog;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.observability.http.PluginLogins;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.ConsoleMemory;
import io.barnabas.plugin.ExternalAuthorizer;
import io.barnabas.plugin.ListenerPlugins;
import io.barnabas.plugin.Origin;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.login.TokenVerifier;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Gives an HTTP server the users of a listener, and the broker's ACLs and quotas. */
public final class HttpAccess implements ListenerAccess {
  private final BrokerConfig started;
  private final String listener;
  private final ClusterMember member;
  private final Network network;
  private final ClientQuotas quotas;
  private final AuditLog audit;
  private final InnerClients clients;
  private final Optional<Authorizer> authorizer;
  private final Optional<CurrentMechanisms> mechanisms;
  private @Nullable Object followed;
  private BrokerConfig current;
  private volatile @Nullable Compaction compaction;

  /**
   * Caches the last result, because every produce request needs it and resolving a topic's config
   * is slow.
   */
  private record Compaction(BrokerConfig broker, Map<String, String> own, boolean isOn) {}

  public HttpAccess(
      BrokerConfig config,
      Listener listener,
      ClusterMember member,
      Network network,
      ApiTable apis,
      AuditLog audit,
      InnerClients clients) {
    this.started = config;
    this.current = config;
    this.listener = listener.name();
    this.member = member;
    this.network = network;
    this.quotas = apis.quotas();
    this.audit = audit;
    this.clients = clients;
    authorizer = config.authorizer();
    mechanisms =
        Optional.of(listener)
            .filter(it -> it.protocol().hasLogin())
            .map(
                it ->
                    new CurrentMechanisms(
                        config,
                        it.name(),
                        member.image(),
                        network::tokens,
                        network.bootstrapUsers()));
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public synchronized BrokerConfig config() {
    ClusterImage image = member.image().get();
    if (image.configs() != followed) {
      followed = image.configs();
      current = EffectiveConfig.of(started, image);
    }
    return current;
  }

  @Override
  public String scheduleTarget(String topic) {
    return ScheduleSettings.targetIn(member.image().get().configs(ConfigResource.ofTopic(topic)));
  }

  @Override
  public boolean isCompacted(String topic) {
    Map<String, String> own = member.image().get().configs(ConfigResource.ofTopic(topic));
    BrokerConfig broker = config();
    Compaction last = compaction;
    if (last == null || !last.broker().equals(broker) || !last.own().equals(own)) {
      last = new Compaction(broker, own, TopicConfig.resolve(broker.layers(), own).isCompacted());
      compaction = last;
    }
    return last.isOn();
  }

  @Override
  public long mirroredEndOffset(String topic) {
    return MirrorTopic.of(member.image().get(), topic)
        .map(it -> it.isPromoted() ? it.partition(0).end().offset() : Long.MAX_VALUE)
        .orElse(0L);
  }

  @Override
  public int schemaDeletions() {
    return ClusterState.SCHEMA_DELETIONS.get(member.image().get());
  }

  @Override
  public int schemaIdGaps() {
    return ClusterState.SCHEMA_ID_GAPS.get(member.image().get());
  }

  @Override
  public boolean lacksSchemasClaim() {
    return started.schemaRegistry().isPresent()
        && authorizer.isPresent()
        && network.plugins().authorizer().isEmpty()
        && !member.image().get().acls().contains(SchemasClaim.ACL)
        && !SchemasClaimRelease.hasKafkaBroker(member.image().get());
  }

  @Override
  public Optional<Object> topicStamp(String topic) {
    return Optional.ofNullable(member.image().get().topics().find(topic));
  }

  @Override
  public boolean accepts(String user, String password) {
    return mechanisms.isPresent() && mechanisms.get().get().accept(user, password);
  }

  /**
   * Includes whether the user was ever created, because a deleted JAAS user would otherwise look
   * the same as before its creation.
   */
  @Override
  public Object stampOf(String user) {
    ClusterImage image = member.image().get();
    boolean wasCreated =
        Arrays.stream(ScramMechanism.values())
            .anyMatch(it -> network.bootstrapUsers().wasCreated(user, it));
    return List.of(
        image.users().credentials(user),
        mechanisms.map(CurrentMechanisms::get),
        wasCreated,
        wasCreated && image.brokers().size() > 1);
  }

  @Override
  public TokenVerifier tokens() {
    if (mechanisms.isPresent() && mechanisms.get().get().has(Mechanisms.BEARER)) {
      return network.tokens(listener);
    }
    return _ -> {
      throw new LoginRefusedException("OAUTHBEARER is not enabled at " + listener);
    };
  }

  @Override
  public Optional<PluginLogins> pluginLogins(InetAddress address, Optional<SSLSession> tls) {
    return network
        .plugins()
        .at(listener)
        .filter(ListenerPlugins::authenticates)
        .map(
            it ->
                new HttpLogins(
                    it,
                    mechanisms.map(sasl -> LoginTerms.of(started, listener, sasl, network)),
                    new Origin(address, tls)));
  }

  @Override
  public boolean allows(Requester who, Operation operation, ResourceType type, String name) {
    return allows(who, UserGroups.NONE, operation, type, name);
  }

  @Override
  public boolean allows(
      Requester who, UserGroups groups, Operation operation, ResourceType type, String name) {
    return ScheduledWrites.checkedBy(
            (wanted, kind, resource) -> decide(who, groups, wanted, kind, resource), member.image())
        .allows(operation, type, name);
  }

  private boolean decide(
      Requester who, UserGroups groups, Operation operation, ResourceType type, String name) {
    Optional<ExternalAuthorizer> plugin = network.plugins().authorizer();
    if (plugin.isPresent()) {
      Requester known =
          Requester.of(network.plugins().admit(listener, who.principal()), who.address());
      return plugin.get().allowsOverHttp(known, PROXY_CLIENT_ID, operation, type, name);
    }
    return authorizer.isEmpty()
        || authorizer.get().allows(member.image().get().acls(), who, groups, operation, type, name);
  }

  @Override
  public UserGroups groupsOf(String token) {
    return mechanisms.orElseThrow().groupsOf(token);
  }

  @Override
  public UserGroups groupsOfPasswordLogin() {
    return mechanisms.map(CurrentMechanisms::groupsOfPlainLogin).orElse(UserGroups.NONE);
  }

  @Override
  public void noteOpenClient(InetAddress address, String server) {
    network.openClients().noteRequest(address, server);
  }

  @Override
  public void audit(AuditEvent.Kind kind, Requester who, String what) {
    audit.add(kind, who, what);
  }

  @Override
  public int charge(Requester who, String clientId, QuotaKey quota, double amount) {
    if (!quotas.isOn()) {
      return 0;
    }
    Usage usage = new Usage(Map.of(quota, amount));
    return CompletableFuture.supplyAsync(
            () -> quotas.charge(member.home(), who, clientId, usage), member.home())
        .thenCompose(waitMs -> waitMs)
        .join();
  }

  @Override
  public Cluster connect(String clientId, int patienceMs) {
    return clients.connect(clientId, patienceMs, ConsoleMemory.RESPONSE_BYTES);
  }
}
