package io.barnabas.tidy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs mvnw on a PATH without Maven, curl or wget. The pinned download is a local archive. */
@Tag("slow")
class ToolchainTest {
  private static final String LAY_OUT =
      """
      mkdir -p bin build path maven/bin
      cp "$CHECKOUT/mvnw" .; cp "$CHECKOUT"/bin/select-* bin; cp -r "$CHECKOUT/build/toolchain" build
      for program in cut dirname find grep gzip ln mkdir mktemp rm sha256sum tar uname "$JAVA_HOME/bin/java"; do
        ln -s "$(command -v "$program")" path
      done
      printf '#!/bin/sh\\necho "Maven runs $*"\\n' > maven/bin/mvn; chmod +x maven/bin/mvn
      tar -czf maven.tgz maven
      echo "maven any $(sha256sum < maven.tgz | cut -d ' ' -f 1) file://$PWD/maven.tgz" > build/toolchain/pins
      """;

  /**
   * Pins a JDK made of symbolic links to the running JDK. Its java.home is the link that the fetch
   * script creates.
   */
  private static final String PIN_JDK =
      """
      cp -Rs "$JAVA_HOME" jdk; rm jdk/bin/java; ln -s "$CHECKOUT/app" .
      printf '#!/bin/sh\\nexec "%s" -XX:TieredStopAtLevel=1 "-Djava.home=${0%%/bin/java}" "$@"\\n' "$JAVA_HOME/bin/java" > jdk/bin/java
      chmod +x jdk/bin/java; tar -czf jdk.tgz jdk
      echo "jdk any $(sha256sum < jdk.tgz | cut -d ' ' -f 1) file://$PWD/jdk.tgz" > build/toolchain/pins
      """;

  /**
   * A fake micromamba that writes to conda's default locations unless environment variables
   * override them.
   */
  private static final String CONDA =
      """
      cat > path/micromamba <<'END'
      #!/bin/sh
      while [ "$1" != --prefix ]; do shift; done
      mkdir -p "$2/opt" "${CONDA_PKGS_DIRS:-$HOME/pkgs}/maven" "${MAMBA_ROOT_PREFIX:-$HOME/mamba}" "$XDG_CACHE_HOME/mamba"
      [ "${CONDA_REGISTER_ENVS:-}" = false ] || mkdir -p "$HOME/.conda"
      tar -zxf maven.tgz -C "$2/opt"
      END
      chmod +x path/micromamba; mkdir home
      echo "maven any 0 file://$PWD/gone.tgz maven=3" > build/toolchain/pins
      """;

  private static final String MVNW = "PATH=$PWD/path ./mvnw verify";

  @TempDir Path folder;

  @BeforeEach
  void layOut() throws Exception {
    shell(0, LAY_OUT);
  }

  /** Otherwise JUnit would warn about each symbolic link when it deletes the folder. */
  @AfterEach
  void removeLinks() throws Exception {
    shell(0, "find . -type l -delete");
  }

  @Test
  void aMissingToolIsAnnouncedAndFetchedOnce() throws Exception {
    assertThat(shell(0, MVNW))
        .startsWith("No Maven 3.10 was found")
        .endsWith("Maven runs verify\n");
    assertThat(shell(0, "rm maven.tgz; " + MVNW)).isEqualTo("Maven runs verify\n");
  }

  @Test
  void anInstalledMavenIsUsedUnlessItIsTooOld() throws Exception {
    String install = "printf '#!/bin/sh\\necho Apache Maven %s\\n' > path/mvn; chmod +x path/mvn; ";
    assertThat(shell(0, install.formatted("3.10.0") + MVNW)).isEqualTo("Apache Maven 3.10.0\n");
    assertThat(shell(0, install.formatted("3.9.16") + MVNW)).endsWith("Maven runs verify\n");
  }

  @Test
  void aBundleOfMacOsIsEntered() throws Exception {
    String bundle =
        """
        mkdir -p bundle/Contents; mv maven bundle/Contents/Home; tar -czf maven.tgz bundle
        echo "maven any $(sha256sum < maven.tgz | cut -d ' ' -f 1) file://$PWD/maven.tgz" > build/toolchain/pins
        """;
    assertThat(shell(0, bundle + MVNW)).endsWith("Maven runs verify\n");
  }

  @Test
  void aDownloadWithAnotherChecksumIsNotKept() throws Exception {
    assertThat(shell(1, "echo >> maven.tgz; " + MVNW)).contains("has the SHA-256");
    assertThat(folder.resolve("my cache/barnabas")).isEmptyDirectory();
  }

  @Test
  void aFailedDownloadNamesTheMirror() throws Exception {
    assertThat(shell(1, "BARNABAS_TOOLCHAIN_MIRROR=file://$PWD/gone/ " + MVNW))
        .contains("/gone/maven.tgz could not be downloaded");
  }

  @Test
  void downloadsCanBeForbidden() throws Exception {
    assertThat(shell(1, "BARNABAS_NO_DOWNLOAD=1 " + MVNW)).contains("Put mvn on the PATH");
    assertThat(folder.resolve("my cache")).doesNotExist();
  }

  @Test
  void theFetcherOfWindowsChecksTheDownloadAndKeepsIt() throws Exception {
    String pin =
        """
        "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 --release 11 -d . build/toolchain/FetchMaven.java
        "$JAVA_HOME/bin/jar" -cMf good.zip maven
        echo "maven Windows $(sha256sum < good.zip | cut -d ' ' -f 1) file://$PWD/maven.zip" > pins
        """;
    String fetch = "path/java -cp . FetchMaven pins 'my cache'";
    assertThat(shell(1, pin + "cp maven.tgz maven.zip; " + fetch)).contains("has the SHA-256");
    assertThat(shell(1, "BARNABAS_NO_DOWNLOAD=1 " + fetch)).contains("Put mvn on the PATH");
    assertThat(folder.resolve("my cache")).doesNotExist();

    assertThat(shell(0, "cp good.zip maven.zip; " + fetch)).startsWith("No Maven was found");
    String home = shell(0, "rm maven.zip; " + fetch).strip();
    assertThat(folder.resolve("my cache").resolve(home).resolve("bin/mvn")).isRegularFile();
  }

  @Test
  void condaLeavesNothingButTheTool() throws Exception {
    assertThat(shell(0, CONDA + "HOME=$PWD/home " + MVNW)).endsWith("Maven runs verify\n");
    assertThat(folder.resolve("home")).isEmptyDirectory();
    assertThat(shell(0, "ls 'my cache' 'my cache'/barnabas/maven-0.*/ | grep -v : | xargs"))
        .isEqualTo("barnabas conda\n");
  }

  @Test
  @Tag("long")
  void aFetchedJdkTrustsWhatTheSystemTrustsNow() throws Exception {
    shell(0, PIN_JDK);
    HttpsServer server = serveWithPrivateCertificate();
    try {
      String download =
          "\"$(SSL_CERT_FILE=system.pem build/toolchain/fetch jdk)/bin/java\" build/toolchain/Download.java https://localhost:%d/ got"
              .formatted(server.getAddress().getPort());
      assertThat(shell(1, "touch system.pem; " + download)).contains("PKIX path building failed");

      String broken = "# Café\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----";
      assertThat(shell(0, "echo '" + broken + "' | cat - private.pem > system.pem; " + download))
          .contains("Skipping certificate 1 of system.pem");
      assertThat(folder.resolve("got")).exists();
    } finally {
      server.stop(0);
    }
  }

  private HttpsServer serveWithPrivateCertificate() throws Exception {
    shell(
        0,
        """
        keytool() { "$JAVA_HOME/bin/keytool" -J-XX:TieredStopAtLevel=1 -keystore keys -storepass secret "$@"; }
        keytool -genkeypair -keyalg EC -dname CN=localhost; keytool -exportcert -rfc -file private.pem
        """);
    char[] password = "secret".toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(KeyStore.getInstance(folder.resolve("keys").toFile(), password), password);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext("/", exchange -> exchange.sendResponseHeaders(200, -1));
    server.start();
    return server;
  }

  private String shell(int exitCode, String script) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).redirectErrorStream(true);
    Map<String, String> variables = builder.environment();
    variables.keySet().retainAll(Set.of("PATH"));
    variables.put("CHECKOUT", Checkout.around(Path.of("")).root().toString());
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("XDG_CACHE_HOME", folder.resolve("my cache").toString());
    Process process = builder.directory(folder.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }
}
