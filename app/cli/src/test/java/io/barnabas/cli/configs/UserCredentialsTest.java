package io.barnabas.cli.configs;

import static io.barnabas.protocol.login.ScramMechanism.SCRAM_SHA_512;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.UsageException;
import io.barnabas.cli.configs.UserCredentials.Credential;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UserCredentialsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "password=a,b=c, | a,b=c, | 4096",
        "iterations=8192, password=a,b | a,b | 8192",
        "password=a,b,iterations=8192 | a,b | 8192"
      })
  void aPasswordKeepsItsCommas(String text, String password, int iterations) {
    assertThat(Credential.parse(SCRAM_SHA_512, text))
        .isEqualTo(new Credential(password, iterations));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "secret",
        "password=",
        "iteration=8192,password=secret",
        "iterations=x,password=secret"
      })
  void aMistakeIsRefusedWithoutShowingThePassword(String text) {
    assertThatThrownBy(() -> Credential.parse(SCRAM_SHA_512, text))
        .isInstanceOf(UsageException.class)
        .hasMessageNotContaining("secret");
  }
}
