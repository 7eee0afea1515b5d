package io.barnabas.console.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          database.password | s3(ret | login s3(ret failed
          aws.secret.access.key | s3(ret | s3(ret
          connection.url | jdbc:mysql://h/d?user=a&password=s3(ret&ssl=true | wrong: s3(ret
          connection.uri | mongodb://app:s3(ret@h/d | s3(ret is wrong
          sasl.jaas.config | Plain required username="a" password="s3(ret"; | near s3(ret
          from.provider | ${file:a:b} | No suitable driver for jdbc:x://h/d;pwd=s3(ret;a=b
          from.provider | ${file:a:b} | cannot reach https://app:p@s3(ret@h/d
          from.provider | ${file:a:b} | jdbc:oracle:thin:app/s3(ret@h:1521
          from.provider | ${file:a:b} | {"api_key": "a s3(ret"}
          """)
  void aSecretIsTakenOutOfATrace(String name, String value, String trace) {
    assertThat(Secrets.among(Map.of(name, value)).hiddenIn(trace))
        .contains("[hidden]")
        .doesNotContain("s3(ret");
  }

  @Test
  void otherTextStays() {
    String trace = "org.a.JsonConverter failed at http://host:8083/x on orders";
    assertThat(
            Secrets.among(
                    Map.of(
                        "key.converter", "org.a.JsonConverter", "topic", "orders", "password", ""))
                .hiddenIn(trace))
        .isEqualTo(trace);
  }
}
