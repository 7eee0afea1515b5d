package io.barnabas.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.admin.LogDir;
import io.barnabas.protocol.ErrorCode;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskSpaceTest {
  @ParameterizedTest
  @CsvSource({
    "500,GOOD,left in /disk",
    "50,WARNING,add room",
    "10,FAULT,is full",
    "-1,FAULT,correct log.dirs"
  })
  void aDirectoryThatRefusesWritesIsAFault(long freeMib, Finding.Severity severity, String text) {
    LogDir directory = new LogDir("/disk", ErrorCode.NONE, List.of(), 1_000L << 20, freeMib << 20);
    Finding finding = DiskSpace.check(1, directory, "Lower the retention");

    assertThat(finding.severity()).isEqualTo(severity);
    assertThat(finding.text()).contains(text);
  }
}
