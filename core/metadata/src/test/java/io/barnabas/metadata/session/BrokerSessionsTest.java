package io.barnabas.metadata.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Defects;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.Simulation;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.HostDefaults;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.store.LocalMetadataStore;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.primitive.Uuid;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BrokerSessionsTest {
  private static final long TIMEOUT_MS = 9_000;

  private final Simulation simulation = new Simulation(7);
  private final Queue<RuntimeException> planted = new ArrayDeque<>();
  private final BrokerConfig config = BrokerConfig.parse(Map.of(), new HostDefaults(1, "data"));
  private final Controller controller =
      new Controller(
          simulation.shard(),
          new LocalMetadataStore(simulation.shard(), simulation.root, config.nodeId()),
          config,
          "cluster",
          Optional.empty());
  private final BrokerSessions sessions =
      new BrokerSessions(
          withFailingClock(simulation.shard()),
          controller,
          TIMEOUT_MS,
          new BrokerProbe(simulation.shard(), simulation.transport()),
          false);

  /** Throws the planted exceptions when {@link BrokerSessions} itself reads the time. */
  private Shard withFailingClock(Shard shard) {
    StackWalker stack = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    Clock clock =
        new Clock() {
          @Override
          public long wallMs() {
            return shard.clock().wallMs();
          }

          @Override
          public long monotonicNs() {
            if (!planted.isEmpty() && stack.getCallerClass().equals(BrokerSessions.class)) {
              throw planted.remove();
            }
            return shard.clock().monotonicNs();
          }
        };
    return (Shard)
        Proxy.newProxyInstance(
            Shard.class.getClassLoader(),
            new Class<?>[] {Shard.class},
            (_, method, arguments) ->
                method.getName().equals("clock") ? clock : method.invoke(shard, arguments));
  }

  @BeforeEach
  void registerBroker() {
    simulation.await(controller::open);
    var listener =
        new BrokerRegistrationRequest.Listener().name("PLAINTEXT").host("127.0.0.1").port(9092);
    var registration =
        new BrokerRegistrationRequest()
            .brokerId(2)
            .clusterId("cluster")
            .incarnationId(new Uuid(5, 2))
            .logDirs(List.of(new Uuid(9, 2)))
            .rack(null)
            .listeners(List.of(listener));
    simulation.await(() -> sessions.register(registration));
    heartbeat();
  }

  private void heartbeat() {
    long epoch = broker().epoch();
    var request =
        new BrokerHeartbeatRequest().brokerId(2).brokerEpoch(epoch).currentMetadataOffset(epoch);
    simulation.await(() -> sessions.heartbeat(request));
  }

  private BrokerRegistration broker() {
    return controller.image().brokers().values().iterator().next();
  }

  private boolean isFencedAfter(long ms) {
    simulation.world.runFor(ms * 1_000_000);
    return broker().isFenced();
  }

  @Test
  void aSilentBrokerIsFencedAfterItsSessionTimeout() {
    assertThat(isFencedAfter(TIMEOUT_MS - 200)).isFalse();
    assertThat(isFencedAfter(500)).isTrue();
  }

  @Test
  void anUnexpectedExceptionIsReportedAndDoesNotEndFencing() {
    RuntimeException defect = new IllegalStateException("planted");
    planted.add(defect);
    assertThat(isFencedAfter(TIMEOUT_MS - 200)).isFalse();
    assertThat(Defects.drain()).containsExactly(defect);
    assertThat(isFencedAfter(500)).isTrue();
  }

  @Test
  void aResignedControllerFencesNobodyUntilItLeadsAgain() {
    simulation.await(() -> Stages.done().thenRun(sessions::end));
    assertThat(isFencedAfter(2 * TIMEOUT_MS)).isFalse();
    heartbeat();
    assertThat(isFencedAfter(TIMEOUT_MS + 300)).isTrue();
  }
}
