package io.barnabas.protocol.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A target of {@code proof/fuzz/run}: JAAS text is parsed or refused. */
public class JaasJazzerTest {

  public static List<ByteBuffer> seeds() {
    String entry = "a.b.PlainLoginModule required username=\"a\\\"b\" password='c' debug=true;";
    return List.of(
        UTF_8.encode(entry),
        UTF_8.encode("// one\nKafkaServer { /* two */ a.B optional key=\"${user.home}\"; };"));
  }

  private static boolean accepts(ByteBuffer input) {
    String text = UTF_8.decode(input).toString();
    boolean isEntry = parses(() -> JaasText.parseEntry(text));
    return parses(() -> JaasText.parseFile(text, _ -> "$value\\")) || isEntry;
  }

  private static boolean parses(Runnable parser) {
    try {
      parser.run();
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  @Test
  void longTokensDoNotOverflowTheStack() {
    assertThat(accepts(UTF_8.encode("a.B required key=\"" + "x\\n".repeat(20_000) + "\";")))
        .isTrue();
    assertThat(accepts(UTF_8.encode("/* x */ ".repeat(20_000) + "a.B required;"))).isTrue();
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
