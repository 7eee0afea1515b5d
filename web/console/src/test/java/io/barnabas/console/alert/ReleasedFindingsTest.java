package io.barnabas.console.alert;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.console.web.Json;
import io.barnabas.observability.status.DiskUsage;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pins the finding that 0.6.0 added to the alert file. It must never change. */
class ReleasedFindingsTest {
  private static final String DISK_AT_LIMIT =
      """
      {"kind":"NEAR_LIMIT","about":"/a","count":1,"seconds":0,\
      "detail":"2.0 MB/s, 3 IOPS (journal 100%)"}""";

  @Test
  void aDiskAtItsLimit() throws IOException {
    Finding stored = Json.read(DISK_AT_LIMIT.getBytes(UTF_8), Finding.class);
    assertThat(DiskLimitCheck.checks(stored)).isTrue();
    assertThat(DiskLimitCheck.lacksIops(stored)).isTrue();

    var check = new DiskLimitCheck();
    var use = new DiskUsage.Use("journal", 2_000_000, 3);
    var disks = List.of(new DiskUsage("/a", DiskUsage.IOPS, List.of(use)));
    var _ = check.add(disks);
    var _ = check.add(disks);
    assertThat(check.add(disks))
        .map(it -> new String(Json.bytes(it), UTF_8))
        .containsExactly(DISK_AT_LIMIT);
  }
}
