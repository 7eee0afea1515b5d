package io.barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class JvmOptionsTest {
  @Test
  void optionsOfOldJvmsAreNamed() {
    String old = "-server -Xms2G -XX:PermSize=128m -XX:+UseG1GC -XX:MaxGCPauseMillis=200";
    assertThat(
            JvmOptions.warning(Map.of("KAFKA_HEAP_OPTS", old, "KAFKA_OPTS", "-XX:+AggressiveOpts")))
        .hasValueSatisfying(
            line -> assertThat(line).contains("know -XX:PermSize=128m, -XX:+AggressiveOpts and"));
  }

  @Test
  void nothingIsSaidOfWhatTheJvmKnows() {
    assertThat(JvmOptions.warning(Map.of("KAFKA_HEAP_OPTS", "-Xmx1G -XX:+UseSerialGC"))).isEmpty();
    assertThat(JvmOptions.warning(Map.of())).isEmpty();
  }
}
