package io.barnabas.security.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Makes keys and certificates in a folder, as an operator does. */
record Openssl(Path folder) {
  static final String EC = "-algorithm EC -pkeyopt ec_paramgen_curve:P-256";

  void run(String arguments) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(("openssl " + arguments).split(" "))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  /**
   * Writes NAME.key and NAME.crt for the host NAME. The certificate is self-signed if {@code
   * issuer} is null.
   */
  void issue(String name, String algorithm, @Nullable String issuer)
      throws IOException, InterruptedException {
    run("genpkey %s -out %s.key".formatted(algorithm, name));
    run(
        "req -x509 -key %s.key -subj /CN=%<s -addext subjectAltName=DNS:%<s -out %<s.crt"
                .formatted(name)
            + (issuer == null ? "" : " -CA %s.crt -CAkey %<s.key".formatted(issuer)));
  }

  String text(String... files) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String file : files) {
      text.append(Files.readString(folder.resolve(file)));
    }
    return text.toString();
  }

  String path(String file) {
    return folder.resolve(file).toString();
  }
}
