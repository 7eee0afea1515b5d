package io.barnabas.cli.apache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.cli.Tool;
import io.barnabas.console.outgoing.HttpCaller;
import io.barnabas.console.outgoing.Url;
import io.barnabas.security.login.OAuthEndpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Command;

/**
 * Each call runs in its own process, because the JDK sends proxy passwords for tunnels only if
 * configured to at startup. The test does no DNS lookups, and its proxy forwards nothing.
 */
@Tag("slow")
class ProxyLoginTest {
  private static final String LOGIN = Base64.getEncoder().encodeToString("me:p@ss".getBytes(UTF_8));
  private static final Jar HELLO =
      new Jar(
          "hello-1.jar", "2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824", "");

  private final List<String> admitted = new CopyOnWriteArrayList<>();
  @AutoClose private ServerSocket proxy;
  @TempDir Path folder;

  /** Calls an address with one of the product's clients. */
  @Command
  record Caller(String client, String url) implements Callable<Integer> {
    public static void main(String[] arguments) {
      Tool.main(_ -> new Caller(arguments[0], arguments[1]), new String[0]);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      switch (client) {
        case "jars" ->
            new JarFolder(Path.of("jars"), List.of(URI.create(url)), null)
                .complete(List.of(HELLO), System.out);
        case "oauth" ->
            new OAuthEndpoint(
                    "url", "", Map.of(), Map.of("url", url, "retry.backoff.max.ms", "0")::get)
                .get();
        default -> {
          try (var caller = new HttpCaller(Url.parseServers(url), Duration.ofMinutes(1))) {
            caller.send(HttpRequest.newBuilder(), "/", BodyHandlers.discarding());
          }
        }
      }
      return 0;
    }
  }

  @BeforeEach
  void startProxy() throws IOException {
    proxy = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
    Thread.startVirtualThread(
        () -> {
          while (!proxy.isClosed()) {
            try (Socket client = proxy.accept()) {
              respond(client);
            } catch (IOException _) {
              // The test has closed the listener.
            }
          }
        });
  }

  private void respond(Socket client) throws IOException {
    List<String> head =
        new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
            .lines()
            .takeWhile(it -> !it.isEmpty())
            .toList();
    String status = "407 Login\r\nProxy-Authenticate: Basic realm=\"x\"";
    if (head.stream().anyMatch(it -> it.endsWith(": Basic " + LOGIN))) {
      admitted.add(head.getFirst());
      status = "502 Unreachable";
    }
    String response = "HTTP/1.1 " + status + "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
    client.getOutputStream().write(response.getBytes(UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"jars", "oauth", "console"})
  void eachClientLogsInForItsTunnel(String client) throws IOException {
    assertThat(run(client, "https://server.test/"))
        .contains("502", "HTTPS_PROXY", "NO_PROXY")
        .doesNotContain("p@ss", "p%40ss");
    assertThat(admitted).contains("CONNECT server.test:443 HTTP/1.1");
  }

  @Test
  void aRepositoryThatTheProxyDoesNotReachIsNotReadDirectly() throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        call -> {
          call.sendResponseHeaders(200, 0);
          call.getResponseBody().write("hello".getBytes(UTF_8));
          call.close();
        });
    server.start();
    try {
      String output = run("jars", "http://127.0.0.1:" + server.getAddress().getPort() + "/");
      assertThat(folder.resolve("jars/hello-1.jar")).doesNotExist();
      assertThat(output).contains("502", "http_proxy", "NO_PROXY");
      assertThat(admitted).hasSize(1);
    } finally {
      server.stop(0);
    }
  }

  private String run(String client, String url) throws IOException {
    var child =
        new ProcessBuilder(
            System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=1",
            "-Djdk.net.hosts.file=" + Files.createFile(folder.resolve("hosts")),
            "-cp",
            System.getProperty("java.class.path"),
            Caller.class.getName(),
            client,
            url);
    child.environment().clear();
    for (String variable : List.of("HTTPS_PROXY", "http_proxy")) {
      child.environment().put(variable, "http://me:p%40ss@127.0.0.1:" + proxy.getLocalPort());
    }
    Process process = child.directory(folder.toFile()).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }
}
