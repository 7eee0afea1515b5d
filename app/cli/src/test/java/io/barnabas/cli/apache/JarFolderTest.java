package io.barnabas.cli.apache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.barnabas.cli.UsageException;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarFolderTest {
  private static final Jar HELLO =
      new Jar(
          "org/example/hello/1/hello-1.jar",
          "2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824",
          "");

  @TempDir Path temporary;
  private final Map<String, String> remote = new HashMap<>();
  private final ByteArrayOutputStream progress = new ByteArrayOutputStream();
  private HttpServer server;

  @BeforeEach
  void serve() throws IOException {
    serve(HttpServer.create());
  }

  private void serve(HttpServer unbound) throws IOException {
    server = unbound;
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/maven/",
        exchange -> {
          String content = remote.get(exchange.getRequestURI().getPath());
          exchange.sendResponseHeaders(content == null ? 404 : 200, 0);
          exchange.getResponseBody().write(content == null ? new byte[0] : content.getBytes(UTF_8));
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aJarIsFetchedOnce() throws IOException, InterruptedException {
    remote.put("/maven/" + HELLO.path(), "hello");
    complete();
    assertThat(folder().resolve("hello-1.jar")).hasContent("hello");
    assertThat(Files.getPosixFilePermissions(folder().resolve("hello-1.jar")))
        .isEqualTo(Files.getPosixFilePermissions(Files.createFile(temporary.resolve("ordinary"))));
    assertThat(progress.toString(UTF_8)).startsWith("Fetching 1 jars");

    progress.reset();
    remote.clear();
    complete();
    assertThat(progress.size()).isZero();
  }

  @Test
  void whatTheUsersOwnRepositoryHasIsNotDownloaded() throws IOException, InterruptedException {
    Path own = temporary.resolve("own").resolve(HELLO.path());
    Files.createDirectories(own.getParent());
    Files.writeString(own, "hello");
    complete();
    assertThat(folder().resolve("hello-1.jar")).hasContent("hello");
  }

  @Test
  void aJarOfAnotherContentIsRefused() {
    remote.put("/maven/" + HELLO.path(), "hallo");
    assertThatThrownBy(this::complete)
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll("hello-1.jar has another content", "MAVEN_REPOSITORY");
    assertThat(folder()).isEmptyDirectory();
  }

  @Test
  void aMissingJarIsNamed() {
    assertThatThrownBy(this::complete)
        .isInstanceOf(UsageException.class)
        .hasMessageContainingAll("hello-1.jar can't be read", "404", "put hello-1.jar into");
  }

  @Test
  void aRepositoryBehindAPrivateCaNeedsTheSystemsCertificates() throws Exception {
    Duration day = Duration.ofDays(1);
    Instant from = Instant.now().minusSeconds(60);
    Authority ca = Authority.create("CN=CA", from, day);
    stop();
    serve(https(ca.issue("CN=localhost", List.of("localhost"), from, day)));
    remote.put("/maven/" + HELLO.path(), "hello");
    List<URI> repository =
        List.of(URI.create("https://localhost:" + server.getAddress().getPort() + "/maven/"));
    Path system = Files.createFile(temporary.resolve("system.pem"));
    JarFolder jars = new JarFolder(folder(), repository, system);
    PrintStream out = new PrintStream(progress, true, UTF_8);

    assertThatThrownBy(() -> jars.complete(List.of(HELLO), out)).hasMessageContaining("PKIX");
    Files.writeString(system, ca.identity().certificatePem());
    jars.complete(List.of(HELLO), out);

    assertThat(folder().resolve("hello-1.jar")).hasContent("hello");
  }

  private static HttpsServer https(Identity identity) throws Exception {
    char[] password = "secret".toCharArray();
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("key", identity.key(), password, new Certificate[] {identity.certificate()});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, password);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    HttpsServer https = HttpsServer.create();
    https.setHttpsConfigurator(new HttpsConfigurator(tls));
    return https;
  }

  private void complete() throws IOException, InterruptedException {
    URI remoteRepository =
        URI.create("http://localhost:" + server.getAddress().getPort() + "/maven/");
    new JarFolder(folder(), List.of(URI.create(temporary.toUri() + "own/"), remoteRepository), null)
        .complete(List.of(HELLO), new PrintStream(progress, true, UTF_8));
  }

  private Path folder() {
    return temporary.resolve("jars");
  }
}
