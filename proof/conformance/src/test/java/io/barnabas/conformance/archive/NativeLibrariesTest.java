package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a broker and its tools with a read-only, noexec temp folder, in separate Linux namespaces.
 * Needs root.
 */
@Tag("long")
class NativeLibrariesTest {
  private static final String STEPS =
      """
      ip link set lo up
      export HOME=$PWD # the real one may list the data of another broker on port 9092
      mkdir temp; mount -t tmpfs -o ro,noexec none temp
      export KAFKA_OPTS="-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=$PWD/temp -Dio.netty.native.workdir=$PWD/temp"
      bin/barnabas secure
      bin/kafka-server-start.sh > broker.out 2>&1 &
      until grep -qs 'is ready' broker.out; do kill -0 $!; sleep 0.2; done
      client='--bootstrap-server localhost:9092 --command-config config/security/client.properties --topic packed'
      for codec in snappy zstd lz4; do
        echo $codec | bin/kafka-console-producer.sh $client --compression-codec $codec
      done
      bin/kafka-console-consumer.sh $client --partition 0 --offset 0 --max-messages 3 > read
      grep -o 'libs/native/lib[a-z4_]*' /proc/$!/maps | sort -u > loaded
      """;

  @Test
  void allCodecsAndTlsWork(@TempDir Path folder) throws IOException {
    Terminal terminal = Terminal.withSharedRuntime(folder, Map.of());
    Files.writeString(folder.resolve("steps"), STEPS);

    terminal
        .begin(
            "unshare --net --mount --pid --fork --kill-child --mount-proc timeout 240 sh -e steps")
        .awaitExit(0);

    assertThat(folder.resolve("read")).hasContent("snappy\nzstd\nlz4");
    assertThat(folder.resolve("loaded"))
        .content()
        .contains("libsnappy", "libzstd", "liblz4", "libnetty_tcnative", "_native_epoll");
  }
}
