package io.barnabas.cli.front;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.console.login.Administrator;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.environment.text.UserText;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code barnabas password}. */
@Command(
    name = "password",
    sortOptions = false,
    description = {
      "Set the password with which everybody logs in to the web console, as admin.",
      "",
      "It is read from the standard input, and kept as a hash beside the broker's data, in the file"
          + " console.password. Who has forgotten it deletes that file."
    },
    footer = {"", "Example:", "  barnabas password"})
final class PasswordCommand implements Callable<Integer> {
  private final Console console;
  private @Nullable BufferedReader lines;

  @Option(
      names = "--console",
      paramLabel = "ADDRESS",
      description = "The console's address on this machine; http://localhost:8048 if left out.")
  private String address = "http://localhost:8048";

  @Option(
      names = "--log-dir",
      paramLabel = "DIR",
      description =
          "Write the file into the broker's first log directory, or ke.sh's data directory, without asking the console.")
  private @Nullable Path logDir;

  PasswordCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (logDir == null) {
      askConsole();
    } else {
      writeFile(logDir);
    }
    console.out().println("From now on everybody logs in to the console as admin, with it.");
    if (logDir != null) {
      console
          .out()
          .println(
              "If this is a broker whose cluster has a user admin, only that user's password counts; barnabas secure --rotate admin replaces it.");
    }
    return 0;
  }

  private void writeFile(Path folder) throws IOException {
    if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
      throw new UsageException(folder + " is not a directory that you may write to");
    }
    try {
      new Administrator(folder.resolve(Administrator.FILE)).set(read("New password: "));
    } catch (BadRequestException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private void askConsole() throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      boolean hasPassword =
          new ObjectMapper()
              .readTree(answerTo(client, HttpRequest.newBuilder(uri("/api/session"))))
              .path("hasPassword")
              .asBoolean();
      String old = hasPassword ? read("The password until now: ") : "";
      String password = read("New password: ");
      String change =
          new ObjectMapper().writeValueAsString(Map.of("old", old, "password", password));
      answerTo(
          client,
          HttpRequest.newBuilder(uri("/api/password"))
              .POST(HttpRequest.BodyPublishers.ofString(change)));
    } catch (ConnectException e) {
      throw new UsageException(
          "there is no console at " + address + "; name its address with --console");
    } catch (IOException e) {
      throw new UsageException(
          ("the console at %s did not answer (%s). After barnabas secure it speaks HTTPS, and its"
                  + " users log in with their Kafka passwords. For other consoles with HTTPS, use --log-dir")
              .formatted(address, e.getMessage()));
    }
  }

  private URI uri(String path) {
    return URI.create(address + path);
  }

  private static String answerTo(HttpClient client, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    HttpResponse<String> answer =
        client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() >= 400) {
      throw new UsageException(answer.body().strip());
    }
    return answer.body();
  }

  /** Reads a line; nothing is shown of it where a person types. */
  private String read(String prompt) throws IOException {
    Optional<java.io.Console> terminal =
        Optional.ofNullable(System.console()).filter(java.io.Console::isTerminal);
    if (terminal.isPresent()) {
      char[] typed = terminal.get().readPassword(prompt);
      return typed == null ? "" : new String(typed);
    }
    console.err().print(prompt);
    if (lines == null) {
      lines = UserText.lines(console.in(), "standard input");
    }
    return Objects.requireNonNullElse(lines.readLine(), "");
  }
}
