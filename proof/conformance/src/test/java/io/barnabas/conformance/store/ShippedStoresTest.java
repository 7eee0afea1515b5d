package io.barnabas.conformance.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.ClassPath;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks how the cloud SDKs are packaged in the archive. The stores themselves are tested in
 * io/object-store.
 */
class ShippedStoresTest {
  private static final List<String> LIBRARIES =
      List.of("awssdk.services", "com.azure", "com.google.auth");

  @Test
  void noneIsOnTheClassPath() {
    assertThat(ClassPath.ofBroker())
        .doesNotContain("awssdk", "httpclient5", "azure-", "google-auth");
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({
    "url=s3://b s3.endpoint=%s s3.access.key.id=a s3.secret.access.key=a, awssdk.services, refused",
    "url=azure://b azure.endpoint.url=%s azure.account.name=abc azure.account.key=abcd, AzureBucket, refused",
    "url=gs://b gcs.endpoint.url=%s gcs.credentials.json={}, com.google.auth, does not contain Google"
  })
  void aStoreLoadsOnlyItsOwnAtItsFirstRequest(String settings, String own, String failure)
      throws IOException {
    List<String> command =
        Command.ofJava(
            "../../app/cli/target/assembly/libs/*:../../io/object-store/target/test-classes",
            "io.barnabas.objectstore.ReadObject",
            Stream.of(settings.formatted("http://127.0.0.1:" + Ports.free()).split(" "))
                .map(it -> "remote.storage." + it)
                .toList());
    command.add(1, "-verbose:class");
    String output = Command.run("", command).output();
    assertThat(output.substring(0, output.indexOf("opened"))).doesNotContain("CloudClasses");
    assertThat(output).contains(own, failure);
    assertThat(LIBRARIES).filteredOn(output::contains).isSubsetOf(own);
  }
}
