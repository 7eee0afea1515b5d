package io.barnabas.benchmarks.server;

import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The key of a broker that encrypts; the load generator believes any. */
public final class Certificates {
  private static final Duration HOUR = Duration.ofHours(1);

  private Certificates() {}

  /** The certificate that clients of the broker in that folder trust. */
  public static Path authorityIn(Path folder) {
    return folder.resolve("authority.pem");
  }

  /** Makes a key in a broker's folder, and gives the settings that name it, the same for both. */
  public static List<String> settings(Path folder) throws IOException {
    try {
      Instant from = Instant.now().minus(HOUR);
      Authority authority = Authority.create("CN=Benchmark", from, HOUR.multipliedBy(24));
      Identity broker =
          authority.issue("CN=broker", List.of("localhost"), from, HOUR.multipliedBy(24));
      Path file = folder.resolve("broker.pem");
      Files.writeString(file, broker.keyPem() + broker.certificatePem());
      Files.writeString(authorityIn(folder), authority.identity().certificatePem());
      return List.of("ssl.keystore.type=PEM", "ssl.keystore.location=" + file);
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }
}
