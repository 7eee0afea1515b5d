package io.barnabas.conformance.library;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.KafkaServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The library with a genuine Apache Kafka. */
@Tag("long")
class LibraryOnKafkaTest extends LibraryContract {
  private static BrokerProcess kafka;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    kafka = KafkaServer.V4_3.start(BrokerSettings.in(folder).forGroups());
  }

  @AfterAll
  static void stop() throws IOException {
    kafka.kill();
  }

  @Override
  Broker broker() {
    return kafka.broker();
  }

  @Test
  void theConsoleShowsItAlsoAfterItsOwnRestart(@TempDir Path folder) throws IOException {
    ConsoleVisit.to(broker(), folder);
  }
}
