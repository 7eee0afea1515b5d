package io.barnabas.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import io.barnabas.config.acl.Requester;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.AuditEvent.Kind;
import io.barnabas.protocol.Principal;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedWorld;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AuditLogTest {
  private static final Requester ANN =
      Requester.of(new Principal("User", "ann"), InetAddress.getLoopbackAddress());

  private final SimulatedWorld world = new SimulatedWorld(3);
  private final SimulatedProcess process = world.start(world.newVolume(Path.of("/data")), 1);
  private final AuditLog log = new AuditLog(process.shards().getFirst());

  private List<AuditEvent> latest() {
    CompletableFuture<List<AuditEvent>> latest = log.latest();
    assertThat(world.runUntil(latest::isDone, 1_000_000_000)).isTrue();
    return latest.join();
  }

  @Test
  void theNewestIsFirstAndWhatComesAgainIsCounted() {
    log.add(Kind.REFUSED, ANN, "READ TOPIC secret (Fetch)");
    log.add(Kind.CHANGED, ANN, "DELETE TOPIC orders (DeleteTopics)");
    log.add(Kind.REFUSED, ANN, "READ TOPIC secret (Fetch)");
    assertThat(latest())
        .extracting(AuditEvent::kind, AuditEvent::principal, AuditEvent::count)
        .containsExactly(tuple(Kind.REFUSED, "User:ann", 2L), tuple(Kind.CHANGED, "User:ann", 1L));
  }

  @Test
  void theOldestGoesWhenThereAreTooMany() {
    for (int i = 0; i < 1500; i++) {
      log.add(Kind.CHANGED, ANN, "topic " + i);
    }
    List<AuditEvent> latest = latest();
    assertThat(latest).hasSize(1000);
    assertThat(latest.getFirst().what()).isEqualTo("topic 1499");
    assertThat(latest.getLast().what()).isEqualTo("topic 500");
  }

  @Test
  void aNameCanNeitherForgeALineNorFillTheMemory() {
    log.add(Kind.REFUSED, ANN, "group\nCHANGED User:bob" + "x".repeat(30_000));
    assertThat(latest().getFirst().what()).startsWith("group?CHANGED").hasSizeLessThan(600);
  }
}
