package io.barnabas.network;

import io.barnabas.environment.Shard;
import io.barnabas.network.ConnectionQuotas.ListenerQuota;
import io.barnabas.network.ConnectionQuotas.Role;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link ConnectionQuotas} to all listeners, and gives each connection a shard. Used on
 * the shard that accepts.
 */
final class Admission {
  private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
  private static final long MIN_IDLE_NS = TimeUnit.SECONDS.toNanos(2);
  private static final long IDLE_OR_NOT = Long.MIN_VALUE;
  private static final long WARN_EVERY_NS = TimeUnit.SECONDS.toNanos(10);

  /** Evicted connections keep their descriptors until their shards have closed them. */
  private static final int MAX_CLOSING = 16;

  private final List<ShardConnections> shards;
  private final Shard home;
  private final int[] openByShard;
  private final Set<Listener> listeners = new LinkedHashSet<>();
  private final ConnectionCount atBroker = new ConnectionCount();
  private final ConnectionCount atController = new ConnectionCount();
  private final IdleConnections evictable = new IdleConnections();
  private final Set<ConnectionSlot> closing = new HashSet<>();
  private ConnectionQuotas quotas;

  /** As in Kafka, the first connection goes to the network processor 0. */
  private int lastShard = -1;

  private long lastId;
  private long warnedNs;
  private boolean isThrottled;

  Admission(ConnectionQuotas quotas, List<ShardConnections> shards) {
    this.quotas = quotas;
    this.shards = shards;
    home = shards.getFirst().shard();
    openByShard = new int[shards.size()];
    warnedNs = nowNs() - WARN_EVERY_NS;
  }

  void update(ConnectionQuotas changed) {
    quotas = changed;
    evictExcess();
    reconsider();
  }

  /** The open connections as a fraction of the capacity, or of max.connections if that is more. */
  double usage() {
    return Math.max(
        (double) (atBroker.open() + atController.open()) / Math.max(1, quotas.capacity()),
        (double) atBroker.open() / Math.max(1, quotas.maxConnections()));
  }

  void add(Listener listener) {
    listeners.add(listener);
    reconsider();
  }

  void remove(Listener listener) {
    listeners.remove(listener);
  }

  /** Counts a connection in; null if it is refused. */
  @Nullable ConnectionSlot enter(Listener listener, Channel channel, InetAddress address) {
    Role role = quotaOf(listener).role();
    ConnectionCount node = countOf(role);
    if (node.openFrom(address) >= quotas.maxOf(address)) {
      warn(
          "Refusing a connection of {}: it has {} already (max.connections.per.ip)",
          address,
          node.openFrom(address));
      return null;
    }
    if (!makeRoom(role)) {
      return null;
    }
    ConnectionSlot slot = new ConnectionSlot(++lastId, channel, address, listener, nextShard());
    node.add(address);
    listener.count().add(address);
    listener.count().recordCreation(nowNs());
    if (role != Role.INTER_BROKER) {
      node.recordCreation(nowNs());
    }
    evictExcess();
    if (role == Role.CLIENT) {
      evictable.add(slot);
    }
    reconsider();
    return slot;
  }

  /** Counts a connection out. */
  void leave(ConnectionSlot slot) {
    openByShard[slot.connections.shard().index()]--;
    countOf(quotaOf(slot.listener).role()).remove(slot.address);
    slot.listener.count().remove(slot.address);
    evictable.remove(slot);
    closing.remove(slot);
    reconsider();
  }

  private boolean makeRoom(Role role) {
    if (atBroker.open() + atController.open() - closing.size() < quotas.capacity()) {
      return true;
    }
    warn(
        "Connection limit of {} reached: closing idle connections, else refusing new ones. Raise ulimit -n or the memory",
        quotas.capacity());
    return evict(role == Role.CLIENT ? MIN_IDLE_NS : IDLE_OR_NOT);
  }

  private void evictExcess() {
    while (atBroker.open() - closing.size() > quotas.maxConnections() && evict(IDLE_OR_NOT)) {
      warn(
          "Closing the least recently used connections: max.connections is {}",
          quotas.maxConnections());
    }
  }

  private boolean evict(long minIdleNs) {
    ConnectionSlot slot = evictable.choose(minIdleNs, nowNs());
    if (slot != null) {
      evictable.remove(slot);
      closing.add(slot);
      slot.abort();
    }
    return slot != null;
  }

  /** Has each listener accept or pause, as the quotas say now. */
  void reconsider() {
    listeners.forEach(listener -> listener.setAccepting(mayAccept(listener)));
  }

  private boolean mayAccept(Listener listener) {
    ListenerQuota own = quotaOf(listener);
    return closing.size() < MAX_CLOSING
        && allows(listener.count(), own.maxConnections(), own.maxPerSecond())
        && (own.role() == Role.INTER_BROKER
            || allows(countOf(own.role()), quotas.maxConnections(), quotas.maxPerSecond()));
  }

  private boolean allows(ConnectionCount count, int maxConnections, int maxPerSecond) {
    long throttleNs = count.throttleNs(maxPerSecond, nowNs());
    if (throttleNs > 0 && !isThrottled) {
      isThrottled = true;
      home.timers().schedule(Math.ceilDiv(throttleNs, 1_000_000), this::endThrottle);
    }
    return throttleNs == 0 && count.open() < maxConnections;
  }

  private void endThrottle() {
    isThrottled = false;
    reconsider();
  }

  /** The shard with the fewest connections, the next in turn among equals. */
  private ShardConnections nextShard() {
    int shard = (lastShard + 1) % openByShard.length;
    for (int i = 1; i < openByShard.length; i++) {
      int candidate = (lastShard + 1 + i) % openByShard.length;
      if (openByShard[candidate] < openByShard[shard]) {
        shard = candidate;
      }
    }
    lastShard = shard;
    openByShard[shard]++;
    return shards.get(shard);
  }

  private ListenerQuota quotaOf(Listener listener) {
    return quotas.at(listener.configuredAddress());
  }

  private ConnectionCount countOf(Role role) {
    return role == Role.CONTROLLER ? atController : atBroker;
  }

  /** A flood of connections must not become a flood of log lines. */
  private void warn(String format, Object... arguments) {
    if (nowNs() - warnedNs >= WARN_EVERY_NS) {
      warnedNs = nowNs();
      LOG.warn(format, arguments);
    }
  }

  private long nowNs() {
    return home.clock().monotonicNs();
  }
}
