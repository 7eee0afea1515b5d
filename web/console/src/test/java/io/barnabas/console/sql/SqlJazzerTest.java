package io.barnabas.console.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A target of {@code proof/fuzz/run}: every query must either parse or throw {@code
 * BrokenQueryException}.
 */
public class SqlJazzerTest {

  public static List<ByteBuffer> seeds() {
    return Stream.of(
            "select * from orders where partition in (1, 2) and offset >= 10 limit 5",
            "select key, count(*), max(value.price) from \"a.b\" group by key order by key desc",
            "select value.a.b as x from t where not (key like 'a%' or value is null) and timestamp > '2026-01-02 03:04'")
        .map(UTF_8::encode)
        .toList();
  }

  private static boolean accepts(ByteBuffer input) {
    try {
      return Bounds.of(QueryParser.parse(UTF_8.decode(input).toString(), ZoneOffset.UTC).where())
          != null;
    } catch (BrokenQueryException e) {
      return false;
    }
  }

  @Test
  void deepNestingIsRefusedBeforeTheStackEnds() {
    for (String step : List.of("(", "not ", "max(", "key = 1 and ")) {
      assertThat(accepts(UTF_8.encode("select * from t where " + step.repeat(50_000) + "key = 1")))
          .isFalse();
    }
  }

  @Test
  void theSeedsAreAccepted() {
    for (ByteBuffer seed : seeds()) {
      assertThat(accepts(seed)).isTrue();
    }
  }

  public static void fuzzerTestOneInput(byte[] input) {
    accepts(ByteBuffer.wrap(input));
  }
}
