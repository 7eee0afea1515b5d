package io.barnabas.log.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.TopicPartition;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PartitionFolderTest {
  /** The test kit runs brokers in the application's JVM, whose locale is not ours to set. */
  @Test
  void aFoldersNameIgnoresTheLocalesDigits() {
    Locale before = Locale.getDefault(Locale.Category.FORMAT);
    Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG"));
    try {
      assertThat(PartitionFolder.strayName(new TopicPartition("orders", 12), new UUID(0, 0)))
          .startsWith("orders-12.");
    } finally {
      Locale.setDefault(Locale.Category.FORMAT, before);
    }
  }
}
