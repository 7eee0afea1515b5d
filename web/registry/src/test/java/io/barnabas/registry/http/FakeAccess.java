package io.barnabas.registry.http;

import io.barnabas.client.Cluster;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.TokenVerifier;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** A fake broker on which all users share one password, and a token's text is its expiry time. */
final class FakeAccess implements ListenerAccess {
  final AtomicInteger hashes = new AtomicInteger();
  volatile String password = "secret";
  volatile BrokerConfig config;

  FakeAccess(Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    all.put("http.port", "0");
    config = BrokerConfig.parse(all, new HostDefaults(2, "data"));
  }

  @Override
  public BrokerConfig config() {
    return config;
  }

  @Override
  public boolean isCompacted(String topic) {
    return false;
  }

  @Override
  public boolean accepts(String user, String given) {
    hashes.incrementAndGet();
    return given.equals(password);
  }

  @Override
  public Object stampOf(String user) {
    return password;
  }

  @Override
  public TokenVerifier tokens() {
    return text -> {
      if (!text.matches("\\d+")) {
        throw new LoginRefusedException("forged");
      }
      return new TokenVerifier.Token("dave", Long.parseLong(text));
    };
  }

  @Override
  public boolean allows(Requester who, Operation operation, ResourceType type, String name) {
    return true;
  }

  @Override
  public void audit(AuditEvent.Kind kind, Requester who, String what) {}

  @Override
  public int charge(Requester who, String clientId, QuotaKey quota, double amount) {
    return 0;
  }

  @Override
  public Cluster connect(String clientId, int patienceMs) {
    throw new UnsupportedOperationException();
  }
}
