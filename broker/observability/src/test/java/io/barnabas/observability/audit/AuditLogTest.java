package io.barnabas.observability.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.barnabas.config.acl.Requester;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.AuditEvent.Kind;
import io.barnabas.protocol.Principal;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
  private static final Requester ANN =
      Requester.of(new Principal("User", "ann"), InetAddress.getLoopbackAddress());

  @TempDir Path folder;
  private final AtomicLong nowMs = new AtomicLong();
  private AuditLog log = new AuditLog(nowMs::incrementAndGet);

  private void restart() {
    log.close();
    log = new AuditLog(nowMs::incrementAndGet);
    log.storeChangesIn(folder);
  }

  @Test
  void theNewestIsFirstAndOnlyAChangeIsNeverCounted() {
    for (int i = 0; i < 2; i++) {
      log.add(Kind.CHANGED, ANN, "DELETE TOPIC orders (DeleteTopics)");
      log.add(Kind.REFUSED, ANN, "READ TOPIC secret (Fetch)");
    }
    assertThat(log.latest())
        .extracting(AuditEvent::kind, AuditEvent::count)
        .containsExactly(tuple(Kind.REFUSED, 2L), tuple(Kind.CHANGED, 1L), tuple(Kind.CHANGED, 1L));
  }

  @Test
  void deniedRequestsAndRoutineChangesDisplaceNoChange() {
    log.add(Kind.CHANGED, ANN, "the change");
    for (int i = 0; i < 12_000; i++) {
      log.add(Kind.REFUSED, ANN, "topic " + i);
      log.addRoutine(ANN, "purge");
    }
    assertThat(log.latest())
        .hasSize(1001)
        .last()
        .extracting(AuditEvent::what)
        .isEqualTo("the change");
  }

  @Test
  void changesOutliveTheProcessAndATornLine() throws IOException {
    log.add(Kind.CHANGED, ANN, "before the directory was known");
    log.storeChangesIn(folder);
    log.add(Kind.CHANGED, ANN, "删除\ttopic", "elsewhere");
    restart();
    Files.writeString(folder.resolve("audit.changes"), "\n17\tUser", StandardOpenOption.APPEND);
    log.add(Kind.CHANGED, ANN, "after the crash");
    restart();

    assertThat(log.latest())
        .extracting(AuditEvent::principal, AuditEvent::cluster, AuditEvent::what)
        .containsExactly(
            tuple("User:ann", "", "after the crash"),
            tuple("User:ann", "elsewhere", "删除?topic"),
            tuple("User:ann", "", "before the directory was known"));
  }

  @Test
  void changesWaitInMemoryWhileTheirDirectoryFails() throws IOException {
    log.storeChangesIn(folder.resolve("away"));
    log.add(Kind.CHANGED, ANN, "kept");
    log.close();
    assertThat(log.latest()).hasSize(1);

    Files.createDirectory(folder.resolve("away"));
    log.close();

    assertThat(folder.resolve("away/audit.changes")).content().contains("kept");
    assertThat(log.latest()).hasSize(1);
  }

  @Test
  void theOldestChangesGoWhenBothFilesAreFull() {
    for (int i = 0; i < 11_000; i++) {
      log.add(Kind.CHANGED, ANN, i + "x".repeat(450));
      if (i % 500 == 0) {
        restart();
      }
    }
    restart();
    assertThat(log.latest()).hasSizeBetween(4_500, 9_500);
    assertThat(log.latest().getFirst().what()).startsWith("10999x");
  }

  @Test
  void aNameCanNeitherForgeALineNorFillTheMemory() {
    log.add(Kind.REFUSED, ANN, "group\nCHANGED User:bob" + "x".repeat(30_000));
    assertThat(log.latest().getFirst().what()).startsWith("group?CHANGED").hasSizeLessThan(600);
  }

  @Test
  void aLongChangeIsWrappedAndNotCut() {
    String rules =
        IntStream.range(0, 60)
            .mapToObj(it -> "add ALLOW READ TOPIC t" + it)
            .collect(Collectors.joining(", "));

    log.add(Kind.CHANGED, ANN, rules + ", unconfirmed");

    assertThat(
            log.latest().reversed().stream()
                .map(it -> it.what().replace("... ", ""))
                .collect(Collectors.joining(" ")))
        .isEqualTo(rules + ", unconfirmed");
  }
}
