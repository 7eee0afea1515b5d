package io.barnabas.observability.http;

import io.barnabas.client.Cluster;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.protocol.login.TokenVerifier;
import java.net.InetAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * Gives access to one listener's users, and to the broker's ACLs, quotas and audit log. May be
 * called from any thread except a shard's.
 */
public interface ListenerAccess {
  /**
   * The client id used for the quotas of HTTP proxy users, and for the proxy's connections to other
   * nodes.
   */
  String PROXY_CLIENT_ID = "barnabas-http";

  /** Returns the broker's config, including dynamic changes. */
  BrokerConfig config();

  boolean isCompacted(String topic);

  /** The target of a schedule topic; empty for any other topic. */
  default String scheduleTarget(String topic) {
    return "";
  }

  /**
   * Returns an object that stays the same until this node's metadata for the topic changes, or
   * empty if the topic is unknown.
   */
  default Optional<Object> topicStamp(String topic) {
    return Optional.empty();
  }

  /**
   * Returns the offset up to which partition 0 was mirrored from another cluster: {@code
   * Long.MAX_VALUE} until the topic is promoted, and 0 if it was never a mirror.
   */
  default long mirroredEndOffset(String topic) {
    return 0;
  }

  /** How often the topic {@code _schemas} was deleted. */
  default int schemaDeletions() {
    return 0;
  }

  /** The sum of the gaps that the schema registry must leave in its ids. */
  default int schemaIdGaps() {
    return 0;
  }

  /** Whether stored ACLs decide, and do not yet say that {@code _schemas} is the registry's. */
  default boolean lacksSchemasClaim() {
    return false;
  }

  /** Checks the user's password, which may take milliseconds. */
  boolean accepts(String user, String password);

  /** Returns a value that changes when the user's password is changed or removed. */
  Object stampOf(String user);

  /** Returns a verifier that rejects every token unless the listener has OAUTHBEARER enabled. */
  TokenVerifier tokens();

  /**
   * If the listener has authentication plugins, returns the authenticator to use instead of {@link
   * #accepts} and {@link #tokens}.
   */
  default Optional<PluginLogins> pluginLogins(InetAddress address, Optional<SSLSession> tls) {
    return Optional.empty();
  }

  boolean allows(Requester who, Operation operation, ResourceType type, String name);

  default boolean allows(
      Requester who, UserGroups groups, Operation operation, ResourceType type, String name) {
    return allows(who, operation, type, name);
  }

  /** The groups of a bearer token that has been verified. */
  default UserGroups groupsOf(String token) {
    return UserGroups.NONE;
  }

  /** Unknown if a plugin may have exchanged the password for a token. */
  default UserGroups groupsOfPasswordLogin() {
    return UserGroups.NONE;
  }

  /** Notes a request that is served only because the listener is kept open. */
  default void noteOpenClient(InetAddress address, String server) {}

  void audit(AuditEvent.Kind kind, Requester who, String what);

  /**
   * Charges an amount to a quota that is shared with the user's Kafka clients on this node.
   *
   * @return the throttle time in milliseconds
   */
  int charge(Requester who, String clientId, QuotaKey quota, double amount);

  /**
   * Creates a client, which the caller must close. The client has all permissions on this node and
   * authenticates as this broker on other nodes, so check a user's ACLs before acting for that
   * user.
   *
   * @param patienceMs how long a call waits for a partition without a leader
   */
  Cluster connect(String clientId, int patienceMs);
}
