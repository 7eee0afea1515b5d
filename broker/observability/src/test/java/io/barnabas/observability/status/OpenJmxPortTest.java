package io.barnabas.observability.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenJmxPortTest {
  @ParameterizedTest
  @CsvSource({
    "authenticate=false, false",
    "port=9999, false",
    "port=9999 authenticate=false, true",
    "port=9999 authenticate=false host=0.0.0.0, true",
    "port=9999 authenticate=false host=127.0.0.1, false",
    "port=9999 authenticate=false ssl.need.client.auth=true, false",
    "port=9999 authenticate=false ssl.need.client.auth=true ssl=false, true"
  })
  void aPortIsOpenIfOtherMachinesNeedNoLogin(String options, boolean isOpen) {
    Properties system = new Properties();
    for (String option : options.split(" ", -1)) {
      String[] parts = option.split("=", 2);
      system.setProperty("com.sun.management.jmxremote." + parts[0], parts[1]);
    }

    assertThat(OpenJmxPort.warning(system).isPresent()).isEqualTo(isOpen);
  }
}
