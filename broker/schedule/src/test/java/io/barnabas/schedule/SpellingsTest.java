package io.barnabas.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barnabas.protocol.schedule.ScheduleHeaders;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpellingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          29m59.999873s           | 1800000
          -1.5s                   | 0
          500µs                   | 1
          1e-05s                  | 1
          1799.9999990463257s     | 1800000
          -(1h 30m)               | 0
          1 hour, 30 minutes      | 5400000
          0:30:00                 | 1800000
          1 day, 0:00:01.500000   | 86401500
          -1 day, 23:59:58.500000 | 0
          0 days 00:30:00         | 1800000
          1.00:00:01.5000000      | 86401500
          -00:00:01               | 0
          1800.000000000          | 1800000
          0.0                     | 0
          P1W                     | 604800000
          """)
  void aComputedDelay(String text, long ms) {
    assertThat(ScheduleHeaders.delayMs(text)).isEqualTo(ms);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", "-", "30", "1800.0", "30:00", "1M", "1 month", "P1M", "NaNs", "1e99s", "1,500ms",
        "1,5s", "--1s"
      })
  void aDelayWithoutOneMeaning(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ScheduleHeaders.delayMs(text))
        .withMessageStartingWith("schedule-delay=");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1700000000.000000000",
        "1699999999.9991",
        "1700000000000.0",
        "1.7E12",
        "2023-11-14 22:13:20 UTC",
        "2023-11-14 23:13:19.9995 +0100 CET m=+0.000041",
        "Tue, 14 Nov 2023 22:13:20 GMT",
        "Wed Nov 15 2023 06:13:20 GMT+0800 (中国标准时间)"
      })
  void aPrintedTime(String text) {
    assertThat(ScheduleHeaders.timeMs(text)).isEqualTo(1_700_000_000_000L);
  }
}
