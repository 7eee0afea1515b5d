package io.barnabas.console.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.console.ConsoleConfig;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.WebServer;
import io.barnabas.http.Site;
import io.barnabas.observability.status.Accounts;
import io.barnabas.observability.status.AuditEvent;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Asks a console for something only those may know who are let in. */
@Tag("slow")
class LoginsTest {
  private static final String PASSWORD = "hunger artist";
  private static final String FROM_ELSEWHERE = "X-Forwarded-For";

  @TempDir Path folder;

  private final HttpClient client = HttpClient.newHttpClient();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final List<String> noted = Collections.synchronizedList(new ArrayList<>());
  private WebServer server;
  private final Map<String, String> passwords = new HashMap<>();
  private final Accounts users =
      new Accounts() {
        @Override
        public boolean isEmpty() {
          return passwords.isEmpty();
        }

        @Override
        public boolean accepts(String user, String password) {
          return password.equals(passwords.get(user));
        }
      };

  @BeforeEach
  void open() throws IOException {
    Routes forAll = new Routes();
    Logins logins = new Logins(new Administrator(file()), users, () -> now, this::note);
    logins.addTo(forAll);
    server =
        WebServer.open(
            new ConsoleConfig(
                "localhost",
                0,
                true,
                List.of(folder),
                "",
                folder,
                Optional.empty(),
                HistoryAddress.Login.NONE,
                List.of(),
                Map.of(),
                Map.of()),
            Site.DIRECT);
    server.start(
        forAll,
        () ->
            new Routes()
                .get("/api/name", request -> Answer.json(request.user()))
                .get(
                    "/api/export",
                    _ -> new Answer.Export("all", this::exportWhileTheSessionExpires)),
        logins);
  }

  @AfterEach
  void close() {
    server.close();
    client.close();
  }

  private void note(AuditEvent.Kind kind, String user, String host, String what) {
    noted.add(kind + " " + user + " " + host);
  }

  private Path file() {
    return folder.resolve("console.password");
  }

  private HttpResponse<String> ask(HttpRequest.Builder request) throws IOException {
    try {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private HttpRequest.Builder to(String path) {
    return HttpRequest.newBuilder(URI.create(server.url() + path));
  }

  private HttpRequest.Builder post(String path, String json) {
    return to(path).POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
  }

  private HttpResponse<String> setPassword(String old, String password) throws IOException {
    return ask(post("/api/password", "{'old':'" + old + "','password':'" + password + "'}"));
  }

  private HttpResponse<String> logIn(String password) throws IOException {
    return ask(post("/api/session", "{'user':'admin','password':'" + password + "'}"));
  }

  private static String cookie(HttpResponse<String> answer) {
    return answer.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
  }

  @Test
  void withoutPasswordOnlyThisMachineGetsIn() throws IOException {
    assertThat(ask(to("/api/name")).body()).isEqualTo("\"localhost\"");
    assertThat(ask(to("/api/name").header(FROM_ELSEWHERE, "192.0.2.7")).statusCode())
        .isEqualTo(401);
    assertThat(
            ask(post("/api/password", "{'old':'','password':'my own now'}")
                    .header(FROM_ELSEWHERE, "192.0.2.7"))
                .body())
        .contains("on the broker's own machine");
  }

  @Test
  void withPasswordEverybodyLogsIn() throws IOException {
    assertThat(setPassword("", PASSWORD).statusCode()).isEqualTo(204);
    assertThat(ask(to("/api/name")).statusCode()).isEqualTo(401);

    String session = cookie(logIn(PASSWORD));
    assertThat(noted).contains("CHANGED admin 127.0.0.1", "LOGGED_IN admin 127.0.0.1");
    assertThat(ask(to("/api/name").header("Cookie", session)).body()).isEqualTo("\"admin\"");

    ask(to("/api/session").DELETE().header("Cookie", session));
    assertThat(ask(to("/api/name").header("Cookie", session)).statusCode()).isEqualTo(401);
  }

  private void exportWhileTheSessionExpires(OutputStream out) throws IOException {
    out.write(new byte[200_000]);
    now = now.plusSeconds(86_400);
    out.write(new byte[200_000]);
  }

  @Test
  @Timeout(60)
  void anExportBreaksOffVisiblyWhenItsSessionEnds() throws IOException {
    String session = cookie(setPassword("", PASSWORD));
    assertThatThrownBy(() -> ask(to("/api/export").header("Cookie", session)))
        .isInstanceOf(IOException.class);
  }

  @Test
  void usersOfTheBrokerLogInToo() throws IOException {
    passwords.put("ann", "wonderland");
    assertThat(ask(to("/api/name")).statusCode()).isEqualTo(401);
    // Nobody else makes an administrator of himself, though there is no password of one yet.
    assertThat(setPassword("", "my own now").statusCode()).isEqualTo(400);
    String wrong = "{'user':'ann','password':'guess'}";
    assertThat(ask(post("/api/session", wrong)).statusCode()).isEqualTo(400);
    String right = "{'user':'ann','password':'wonderland'}";
    String session = cookie(ask(post("/api/session", right)));
    assertThat(ask(to("/api/name").header("Cookie", session)).body()).isEqualTo("\"ann\"");
  }

  @Test
  void sessionsEndAfterHalfADayOfSilenceAndWithThePassword() throws IOException {
    String first = cookie(setPassword("", PASSWORD));
    now = now.plus(Duration.ofHours(11));
    assertThat(ask(to("/api/name").header("Cookie", first)).statusCode()).isEqualTo(200);
    now = now.plus(Duration.ofHours(13));
    assertThat(ask(to("/api/name").header("Cookie", first)).statusCode()).isEqualTo(401);

    String second = cookie(logIn(PASSWORD));
    assertThat(setPassword("wrong", "another one").statusCode()).isEqualTo(400);
    assertThat(setPassword(PASSWORD, "another one").statusCode()).isEqualTo(204);
    assertThat(ask(to("/api/name").header("Cookie", second)).statusCode()).isEqualTo(401);
  }

  @Test
  void passwordsCannotBeTriedByTheThousand() throws IOException {
    setPassword("", PASSWORD);
    HttpRequest guess = post("/api/session", "{'user':'admin','password':'guess'}").build();
    List<CompletableFuture<HttpResponse<String>>> sideBySide =
        Stream.generate(() -> client.sendAsync(guess, HttpResponse.BodyHandlers.ofString()))
            .limit(30)
            .toList();
    assertThat(sideBySide)
        .filteredOn(answer -> answer.join().body().contains("is wrong"))
        .hasSize(10);
    assertThat(logIn(PASSWORD).body()).contains("too many wrong passwords");
    assertThat(noted).contains("NOT_LOGGED_IN admin 127.0.0.1");
    assertThat(logIn("x".repeat(100_000)).body()).contains("can't be sent at once");

    now = now.plus(Duration.ofMinutes(1));
    assertThat(logIn(PASSWORD).statusCode()).isEqualTo(204);
  }

  @Test
  void onlyAHashIsKeptAndOnlyForTheOwner() throws IOException {
    setPassword("", PASSWORD);
    assertThat(Files.readString(file())).startsWith("pbkdf2-sha512:").doesNotContain(PASSWORD);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
        .isEqualTo("rw-------");
    assertThat(setPassword(PASSWORD, "short").body()).contains("at least 8");

    Files.writeString(file(), "something else");
    assertThat(logIn(PASSWORD).body()).contains("corrupt; delete it");
  }
}
