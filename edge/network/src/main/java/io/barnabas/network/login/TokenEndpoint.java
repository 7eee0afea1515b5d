package io.barnabas.network.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.protocol.login.BearerClient;
import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.LoginRefusedException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Gets the tokens of OAuth: from a provider, for a client's id and secret (RFC 6749, 4.4), or from
 * a file that somebody else keeps fresh.
 */
final class TokenEndpoint implements FetchedLogins {
  private static final String PREFIX = "sasl.oauthbearer.";
  private static final int TIMEOUT_MS = 10_000;
  private static final int MAX_BYTES = 256 << 10;

  /** Nothing else is ever sent to a broker, whichever file the settings name. */
  private static final String JWT = "(ey[\\w-]+\\.[\\w-]+\\.[\\w-]*)";

  private static final Pattern IN_FILE = Pattern.compile("\\A\\s*" + JWT + "\\s*\\z");
  private static final Pattern IN_ANSWER =
      Pattern.compile("\"access_token\"\\s*:\\s*\"" + JWT + "\"");
  private static final Pattern LIFETIME = Pattern.compile("\"expires_in\"\\s*:\\s*\"?(\\d{1,9})");

  private final String address;
  private final String account;
  private final String scope;
  private String token = "";
  private long staleNs = System.nanoTime();

  /**
   * @param options of the login module, where older releases of Kafka had id, secret and scope
   */
  TokenEndpoint(Map<String, String> options, Function<String, @Nullable String> settings) {
    BinaryOperator<String> either =
        (setting, option) ->
            Objects.requireNonNullElse(
                settings.apply(PREFIX + setting), options.getOrDefault(option, ""));
    address = Objects.requireNonNullElse(settings.apply(PREFIX + "token.endpoint.url"), "");
    account =
        either.apply("client.credentials.client.id", "clientId")
            + ":"
            + either.apply("client.credentials.client.secret", "clientSecret");
    scope = either.apply("scope", "scope");
    if (!address.matches("(https?|file):/\\S+")) {
      throw new InvalidLoginException(
          "OAUTHBEARER needs " + PREFIX + "token.endpoint.url, with https:, http: or file:");
    }
  }

  @Override
  public synchronized ClientExchange fetch(String host) throws LoginRefusedException {
    try {
      if (address.startsWith("file:")) {
        token = find(IN_FILE, read(Files.newInputStream(Path.of(URI.create(address)))));
      } else if (System.nanoTime() - staleNs >= 0) {
        keep(ask());
      }
      return new BearerClient(token);
    } catch (IOException e) {
      throw new LoginRefusedException(address + " gives no token: " + e);
    }
  }

  /** For half of its time: a connection that logs in again before its end gets a new one. */
  private void keep(String answer) throws IOException {
    token = find(IN_ANSWER, answer);
    Matcher lifetime = LIFETIME.matcher(answer);
    long seconds = lifetime.find() ? Long.parseLong(lifetime.group(1)) : 0;
    staleNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds) / 2;
  }

  private String ask() throws IOException {
    HttpURLConnection http = (HttpURLConnection) URI.create(address).toURL().openConnection();
    http.setConnectTimeout(TIMEOUT_MS);
    http.setReadTimeout(TIMEOUT_MS);
    http.setInstanceFollowRedirects(false);
    http.setRequestProperty("Accept", "application/json");
    http.setRequestProperty(
        "Authorization", "Basic " + Base64.getEncoder().encodeToString(account.getBytes(UTF_8)));
    http.setDoOutput(true);
    try (OutputStream form = http.getOutputStream()) {
      String wish = scope.isEmpty() ? "" : "&scope=" + URLEncoder.encode(scope, UTF_8);
      form.write(("grant_type=client_credentials" + wish).getBytes(UTF_8));
    }
    return read(http.getInputStream());
  }

  private static String read(InputStream in) throws IOException {
    try (in) {
      return new String(in.readNBytes(MAX_BYTES), UTF_8);
    }
  }

  private static String find(Pattern pattern, String text) throws IOException {
    Matcher found = pattern.matcher(text);
    if (!found.find()) {
      throw new IOException("there is no JSON web token in it");
    }
    return found.group(1);
  }
}
