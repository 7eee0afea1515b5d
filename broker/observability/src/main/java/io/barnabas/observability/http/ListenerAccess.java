package io.barnabas.observability.http;

import io.barnabas.client.Cluster;
import io.barnabas.console.figures.AuditEvent;
import io.barnabas.environment.Internal;
import io.barnabas.metadata.acl.Operation;
import io.barnabas.metadata.acl.Requester;
import io.barnabas.metadata.acl.ResourceType;
import io.barnabas.metadata.acl.UserGroups;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.quota.QuotaKey;
import io.barnabas.protocol.login.TokenVerifier;
import java.net.InetAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * The users of one listener, and the broker's ACLs, quotas and audit log. Any thread but a shard's
 * may call.
 */
public interface ListenerAccess {
  /** The client id that the proxy's users have in quotas, and the proxy itself at other nodes. */
  String PROXY_CLIENT_ID = "barnabas-http";

  /** With what was set at run time. */
  BrokerConfig config();

  boolean isCompacted(String topic);

  /** The target of a schedule topic; empty for any other topic. */
  @Internal
  default String scheduleTarget(String topic) {
    return "";
  }

  /** The same object until this node's metadata of the topic changes; empty if it has none. */
  default Optional<Object> topicStamp(String topic) {
    return Optional.empty();
  }

  /**
   * Up to where partition 0 is a copy from another cluster: {@code Long.MAX_VALUE} until the
   * topic's promotion, and 0 if it never was a mirror.
   */
  @Internal
  default long mirroredEndOffset(String topic) {
    return 0;
  }

  /** How often the topic {@code _schemas} was deleted. */
  @Internal
  default int schemaDeletions() {
    return 0;
  }

  /** Whether this is the user's password. It may take milliseconds. */
  boolean accepts(String user, String password);

  /** Something that changes when a user's password changes or goes. */
  Object stampOf(String user);

  /** Refuses every token while the listener has no OAUTHBEARER. */
  TokenVerifier tokens();

  /** What authenticates a caller in place of the methods above, where plugins have a say. */
  @Internal
  default Optional<PluginLogins> pluginLogins(InetAddress address, Optional<SSLSession> tls) {
    return Optional.empty();
  }

  boolean allows(Requester who, Operation operation, ResourceType type, String name);

  @Internal
  default boolean allows(
      Requester who, UserGroups groups, Operation operation, ResourceType type, String name) {
    return allows(who, operation, type, name);
  }

  /** The groups of a bearer token that has been verified. */
  @Internal
  default UserGroups groupsOf(String token) {
    return UserGroups.NONE;
  }

  void audit(AuditEvent.Kind kind, Requester who, String what);

  /**
   * Counts an amount against a quota, together with the user's Kafka clients on this node.
   *
   * @return how long the user is to wait, in milliseconds
   */
  int charge(Requester who, String clientId, QuotaKey quota, double amount);

  /**
   * A new client, which the caller closes. It may do everything on this node, and is this broker on
   * the others: whoever uses it for a user checks the ACLs first.
   *
   * @param patienceMs how long a call waits for a partition without a leader
   */
  Cluster connect(String clientId, int patienceMs);
}
