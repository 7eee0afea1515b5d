package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/**
 * The markers that keep Apache Kafka from starting before {@code barnabas rollback}, since 0.7.0. A
 * release that does not know their names can't lift them.
 *
 * @param data a log directory
 */
record KeptBarriers(Path data) {
  private static final String NAME = "run-barnabas-rollback-before-starting-kafka";

  Path inLogDirectory() {
    return data.resolve(NAME);
  }

  Path inMetadataLog() {
    return data.resolve("__cluster_metadata-0", NAME + ".cleaned");
  }

  void assertRaised() {
    assertThat(inLogDirectory()).isEmptyDirectory();
    assertThat(inMetadataLog()).isEmptyFile();
  }

  void assertLifted() {
    assertThat(inLogDirectory()).doesNotExist();
    assertThat(inMetadataLog()).doesNotExist();
  }
}
