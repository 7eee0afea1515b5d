package io.barnabas.cli.storage;

import io.barnabas.cli.UsageException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.login.ScramCredential;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.security.login.Nonces;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes records of the users that a new cluster begins with: {@code
 * SCRAM-SHA-256=[name=alice,password=secret]}, also with {@code iterations} and {@code salt}, and
 * with {@code saltedpassword} instead of the password.
 */
final class NewUsers {
  private static final Pattern FORM = Pattern.compile("([A-Z0-9-]+)=\\[(.*)]");
  private static final int SALT_BYTES = 18;

  private NewUsers() {}

  /**
   * A record for each text.
   *
   * @throws UsageException if one has another form
   */
  static List<Message> of(List<String> texts) {
    return texts.stream().map(NewUsers::record).toList();
  }

  private static Message record(String text) {
    Matcher matcher = FORM.matcher(text.strip());
    if (!matcher.matches()) {
      throw new UsageException("write --add-scram 'SCRAM-SHA-256=[name=NAME,password=PASSWORD]'");
    }
    ScramMechanism mechanism =
        ScramMechanism.forName(matcher.group(1))
            .orElseThrow(
                () ->
                    new UsageException(
                        "there are SCRAM-SHA-256 and SCRAM-SHA-512 for --add-scram"));
    Map<String, String> parts = parts(matcher.group(2));
    String name = parts.getOrDefault("name", "");
    if (name.isEmpty() || parts.containsKey("password") == parts.containsKey("saltedpassword")) {
      throw new UsageException("--add-scram needs a name, and a password or a saltedpassword");
    }
    return credential(mechanism, parts).toRecord(name);
  }

  private static Map<String, String> parts(String text) {
    Map<String, String> parts = new HashMap<>();
    for (String part : text.split(",", -1)) {
      String[] pair = part.strip().split("=", 2);
      parts.put(pair[0].strip(), pair.length == 1 ? "" : pair[1].strip().replaceAll("^\"|\"$", ""));
    }
    return parts;
  }

  private static ScramCredential credential(ScramMechanism mechanism, Map<String, String> parts) {
    try {
      int iterations =
          Integer.parseInt(
              parts.getOrDefault("iterations", String.valueOf(ScramMechanism.MIN_ITERATIONS)));
      if (iterations < ScramMechanism.MIN_ITERATIONS
          || iterations > ScramMechanism.MAX_ITERATIONS) {
        throw new UsageException("--add-scram takes 4096 to 16384 iterations");
      }
      String salted = parts.get("saltedpassword");
      String saltText = parts.get("salt");
      byte[] salt =
          saltText == null ? Nonces.nextBytes(SALT_BYTES) : Base64.getDecoder().decode(saltText);
      return salted == null
          ? ScramCredential.of(mechanism, parts.getOrDefault("password", ""), salt, iterations)
          : ScramCredential.ofSalted(
              mechanism, Base64.getDecoder().decode(salted), salt, iterations);
    } catch (IllegalArgumentException e) {
      throw new UsageException("--add-scram has a number or a Base64 text that can't be read");
    }
  }
}
