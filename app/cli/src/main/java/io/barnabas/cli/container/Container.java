package io.barnabas.cli.container;

import io.barnabas.client.ClientException;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A container's environment variables and file system.
 *
 * @param root the root of the file system
 */
record Container(Map<String, String> variables, Path root) {
  Path path(String absolute) {
    return root.resolve(absolute.replaceFirst("^/+", ""));
  }

  Optional<Path> firstExisting(String... paths) {
    return Stream.of(paths).map(this::path).filter(Files::exists).findFirst();
  }

  /**
   * Returns a variable's value unless it is blank. If {@code NAME_FILE} is set, the value is read
   * from that file, such as a mounted secret.
   */
  Optional<String> get(String name) {
    String file = variables.getOrDefault(name + "_FILE", "");
    String value =
        file.isBlank() ? variables.getOrDefault(name, "") : read(path(file), name + "_FILE");
    return Optional.of(value.strip()).filter(text -> !text.isEmpty());
  }

  static String read(Path file, String variable) {
    try {
      return UserText.read(file).strip();
    } catch (UserTextException e) {
      throw new ClientException(variable + ": " + e.getMessage(), e);
    }
  }

  boolean isPod() {
    return get("KUBERNETES_SERVICE_HOST").or(() -> get("POD_NAME")).isPresent();
  }

  boolean isForBitnami() {
    return variables.keySet().stream()
        .anyMatch(
            name ->
                name.matches(
                    "KAFKA_(CFG_|CLIENT_USERS|CERTIFICATE_|TLS_).*|ALLOW_PLAINTEXT_LISTENER"));
  }

  /** Omits the variables, which contain passwords. */
  @Override
  public String toString() {
    return root.toString();
  }
}
