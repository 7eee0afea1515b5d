package io.barnabas.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.protocol.login.BearerClient;
import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.LoginRefusedException;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gets the tokens of OAuth: from a provider, for a client's id and secret (RFC 6749, 4.4), or from
 * a file that somebody else keeps fresh.
 */
final class TokenEndpoint implements FetchedLogins {
  private static final String PREFIX = "sasl.oauthbearer.";
  private static final String EXTENSION = "extension_";

  /** Nothing else is ever sent to a broker, whichever file the settings name. */
  private static final String JWT = "(ey[\\w-]+\\.[\\w-]+\\.[\\w-]*)";

  private static final Pattern IN_FILE = Pattern.compile("\\A\\s*" + JWT + "\\s*\\z");
  private static final Pattern IN_ANSWER =
      Pattern.compile("\"access_token\"\\s*:\\s*\"" + JWT + "\"");
  private static final Pattern LIFETIME = Pattern.compile("\"expires_in\"\\s*:\\s*\"?(\\d{1,9})");

  private final OAuthEndpoint endpoint;
  private final Map<String, String> extensions = new TreeMap<>();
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
                    settings.apply(PREFIX + setting), options.getOrDefault(option, ""))
                .strip();
    endpoint = new OAuthEndpoint(PREFIX + "token.endpoint.url", "sasl.login.", options, settings);
    boolean encodes =
        Boolean.parseBoolean(String.valueOf(settings.apply(PREFIX + "header.urlencode")).strip());
    String id = either.apply("client.credentials.client.id", "clientId");
    String secret = either.apply("client.credentials.client.secret", "clientSecret");
    account =
        Stream.of(id, secret)
            .map(part -> encodes ? URLEncoder.encode(part, UTF_8) : part)
            .collect(Collectors.joining(":"));
    scope = either.apply("scope", "scope");
    options.forEach(this::addIfExtension);
  }

  private void addIfExtension(String option, String value) {
    if (option.startsWith(EXTENSION)) {
      String name = option.substring(EXTENSION.length());
      if (!name.matches("[A-Za-z]+") || name.equals("auth") || !value.matches("[!-~ \t\r\n]+")) {
        throw new InvalidLoginException("The option " + option + " is not a valid SASL extension");
      }
      extensions.put(name, value);
    }
  }

  @Override
  public synchronized ClientExchange fetch(String host) throws LoginRefusedException {
    try {
      if (endpoint.isFile()) {
        token = find(IN_FILE, endpoint.get());
      } else if (System.nanoTime() - staleNs >= 0) {
        keep(ask());
      }
      return new BearerClient(token, extensions);
    } catch (OAuthEndpoint.RefusalException e) {
      throw new LoginRefusedException(endpoint + " gives no token: " + e.getMessage());
    } catch (IOException e) {
      // By this cause a client knows that it may try again.
      throw new LoginRefusedException(endpoint + " gives no token: " + e, e);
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
    return endpoint.post(
        "Basic " + Base64.getEncoder().encodeToString(account.getBytes(UTF_8)),
        "grant_type=client_credentials"
            + (scope.isEmpty() ? "" : "&scope=" + URLEncoder.encode(scope, UTF_8)));
  }

  private static String find(Pattern pattern, String text) throws IOException {
    Matcher found = pattern.matcher(text);
    if (!found.find()) {
      throw new IOException("there is no JSON web token in it");
    }
    return found.group(1);
  }
}
