package io.barnabas.metadata.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.Clock;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.Simulation;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.store.LocalMetadataStore;
import io.barnabas.metadata.store.MetadataStore;
import io.barnabas.metadata.store.NotLeaderException;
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
          withElections(
              new LocalMetadataStore(simulation.shard(), simulation.root, config.nodeId())),
          config,
          "cluster",
          Optional.empty());
  private final BrokerSessions sessions =
      new BrokerSessions(
          withFailingClock(simulation.shard()),
          controller,
          TIMEOUT_MS,
          new BrokerProbe(simulation.shard(), simulation.transport()));

  private MetadataStore.Listener elections;

  private MetadataStore withElections(MetadataStore store) {
    return (MetadataStore)
        Proxy.newProxyInstance(
            MetadataStore.class.getClassLoader(),
            new Class<?>[] {MetadataStore.class},
            (_, method, arguments) -> {
              if (method.getName().equals("open")) {
                elections = (MetadataStore.Listener) arguments[0];
              }
              return method.invoke(store, arguments);
            });
  }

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
    simulation.await(() -> sessions.register(registration(2)));
    heartbeat();
  }

  private static BrokerRegistrationRequest registration(int process) {
    var listener =
        new BrokerRegistrationRequest.Listener().name("PLAINTEXT").host("127.0.0.1").port(9092);
    return new BrokerRegistrationRequest()
        .brokerId(2)
        .clusterId("cluster")
        .incarnationId(new Uuid(5, process))
        .logDirs(List.of(new Uuid(9, process)))
        .rack(null)
        .listeners(List.of(listener));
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
  void aRegistrationThatComesJustBeforeTheElectionDoesNotTakeALiveBrokersId() {
    BrokerRegistration live = broker();
    int epoch = controller.epoch();
    Throwable refusal =
        simulation.await(
            () -> {
              elections.onLeaderChanged(BrokerSessions.NONE, epoch);
              sessions.end();
              var response = sessions.register(registration(3));
              elections.onLeaderChanged(config.nodeId(), epoch);
              sessions.begin(BrokerSessions.NONE);
              return response.handle((_, failure) -> failure);
            });
    assertThat(broker()).isEqualTo(live);
    assertThat(refusal).isInstanceOf(NotLeaderException.class);
  }

  @Test
  void aResignedControllerFencesNobodyUntilItLeadsAgain() {
    simulation.await(() -> Stages.done().thenRun(sessions::end));
    assertThat(isFencedAfter(2 * TIMEOUT_MS)).isFalse();
    heartbeat();
    assertThat(isFencedAfter(TIMEOUT_MS + 300)).isTrue();
  }
}
