package io.barnabas.metadata.session;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerHeartbeatResponse;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.BrokerRegistrationResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for the heartbeats of brokers in other processes, and fences those that are silent for
 * too long. One whose connection closes is looked at: if nobody listens at its address any more,
 * its process is dead, and it is fenced at once. To be used on the controller's shard.
 */
public final class BrokerSessions {
  private static final Logger log = LoggerFactory.getLogger(BrokerSessions.class);

  /** The id of no broker. */
  public static final int NONE = -1;

  private static final long MS_NS = 1_000_000;
  private static final long MAX_LATE_NS = 500 * MS_NS;

  private final Shard shard;
  private final Controller controller;
  private final long timeoutMs;
  private final BrokerProbe probe;
  private final Map<Integer, Timer> expiries = new HashMap<>();
  private final Set<Integer> heard = new HashSet<>();
  private final Map<Long, Integer> followers = new HashMap<>();

  /**
   * @param timeoutMs the silence after which a broker is fenced ({@code broker.session.timeout.ms})
   */
  public BrokerSessions(Shard shard, Controller controller, long timeoutMs, BrokerProbe probe) {
    this.shard = shard;
    this.controller = controller;
    this.timeoutMs = timeoutMs;
    this.probe = probe;
  }

  /**
   * Gives all that were in service when this controller began to lead a whole session to say
   * something, but those whose process is dead.
   *
   * @param own the broker in this process if it needs no session, else {@link #NONE}
   */
  public void begin(int own) {
    for (BrokerRegistration broker : controller.image().brokers().values()) {
      if (!broker.isFenced() && broker.id() != own) {
        extend(broker.id(), broker.epoch());
        fenceIfGone(broker);
      }
    }
  }

  /** Has a command decided; notes what it says of a broker's life. */
  @SuppressWarnings("unchecked")
  public <R> CompletionStage<R> submit(Command<R> command) {
    return switch (command) {
      case Command.RegisterBroker it -> (CompletionStage<R>) register(it.request());
      case Command.BrokerHeartbeat it -> (CompletionStage<R>) heartbeat(it.request());
      default -> controller.submit(command);
    };
  }

  /**
   * Registers a broker, unless another process with its id is alive. One that has said nothing to
   * this controller does not count: after a power cut all come back at once, with new processes.
   */
  public CompletionStage<BrokerRegistrationResponse> register(BrokerRegistrationRequest request) {
    BrokerRegistration known = controller.image().brokers().get(request.brokerId());
    boolean isTaken =
        known != null
            && !known.isFenced()
            && !known.incarnationId().equals(request.incarnationId())
            && heard.contains(known.id());
    return isTaken
        ? CompletableFuture.completedStage(
            new BrokerRegistrationResponse()
                .errorCode(ErrorCode.DUPLICATE_BROKER_REGISTRATION.code()))
        : controller.submit(new Command.RegisterBroker(request));
  }

  /** Takes a sign of life. */
  public CompletionStage<BrokerHeartbeatResponse> heartbeat(BrokerHeartbeatRequest request) {
    BrokerRegistration broker = controller.image().brokers().get(request.brokerId());
    if (broker != null && broker.epoch() == request.brokerEpoch() && controller.isLeading()) {
      heard.add(broker.id());
      extend(broker.id(), broker.epoch());
    }
    return controller
        .submit(new Command.BrokerHeartbeat(request))
        .whenComplete((_, _) -> watch(request.brokerId()));
  }

  /**
   * A broker's session may have ended before the record was committed that puts it into service.
   */
  private void watch(int id) {
    BrokerRegistration broker = controller.image().brokers().get(id);
    if (broker != null
        && !broker.isFenced()
        && !expiries.containsKey(id)
        && controller.isLeading()) {
      extend(id, broker.epoch());
    }
  }

  private void extend(int broker, long epoch) {
    end(broker);
    long dueNs = shard.clock().monotonicNs() + timeoutMs * MS_NS;
    expiries.put(broker, shard.timers().schedule(timeoutMs, () -> expire(broker, epoch, dueNs)));
  }

  /** When this process itself was held up, what the brokers said meanwhile is still to be read. */
  private void expire(int broker, long epoch, long dueNs) {
    expiries.remove(broker);
    if (shard.clock().monotonicNs() - dueNs > MAX_LATE_NS) {
      extend(broker, epoch);
    } else {
      fence(broker, epoch, "silent for " + timeoutMs + " ms");
    }
  }

  private void end(int broker) {
    Timer expiry = expiries.remove(broker);
    if (expiry != null) {
      expiry.cancel();
    }
  }

  /** A broker is fenced as if it had asked for it. */
  private void fence(int id, long epoch, String why) {
    BrokerRegistration broker = controller.image().brokers().get(id);
    if (broker == null || broker.epoch() != epoch || broker.isFenced()) {
      return;
    }
    log.warn("Broker {} is fenced: {}", id, why);
    end(id);
    BrokerHeartbeatRequest wish =
        new BrokerHeartbeatRequest().brokerId(id).brokerEpoch(epoch).wantFence(true);
    controller
        .submit(new Command.BrokerHeartbeat(wish))
        .exceptionally(
            failure -> {
              if (controller.epoch() >= 0) {
                log.warn("Broker {} can't be fenced: {}", id, failure.toString());
                extend(id, epoch);
              }
              return null;
            });
  }

  /** A broker follows the metadata by a connection, which ends when its process does. */
  public void onFollowed(long connection, int broker) {
    followers.put(connection, broker);
  }

  /** A connection has closed, of a broker or of somebody else. */
  public void onConnectionClosed(long connection) {
    Integer id = followers.remove(connection);
    @Nullable BrokerRegistration broker = id == null ? null : controller.image().brokers().get(id);
    if (id != null && broker != null && !broker.isFenced() && expiries.containsKey(id)) {
      fenceIfGone(broker);
    }
  }

  private void fenceIfGone(BrokerRegistration broker) {
    probe
        .isGone(broker)
        .thenAccept(
            isGone -> {
              if (isGone && expiries.containsKey(broker.id())) {
                fence(broker.id(), broker.epoch(), "nobody listens at its address any more");
              }
            });
  }

  /** Fences nobody any more, until it begins anew. */
  public void end() {
    expiries.values().forEach(Timer::cancel);
    expiries.clear();
    followers.clear();
    heard.clear();
  }
}
