package io.barnabas.protocol.login;

import io.barnabas.protocol.Principal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The server's side of SCRAM (RFC 5802): the client proves that it knows the password, and the
 * server that it knows the user, and neither sends anything that could be used again.
 */
public final class ScramServer implements ServerExchange {
  /** No channel binding, perhaps an identity to act as, and the message itself. */
  private static final Pattern FIRST = Pattern.compile("[ny],(?:a=([^,]*))?,(.*)", Pattern.DOTALL);

  private final ScramMechanism mechanism;
  private final Function<String, List<ScramCredential>> credentials;
  private final Function<String, @Nullable ScramAccount> tokens;
  private final String ownNonce;
  private @Nullable Started started;
  private @Nullable Principal principal;
  private byte[] provedKey = {};

  private record Started(
      String user,
      boolean isToken,
      ScramAccount account,
      String header,
      String nonce,
      String transcript) {}

  /**
   * @param credentials of a user's name, as in {@link ScramAccount}; empty for an unknown user
   * @param tokens of a delegation token's id, null where there is none
   * @param ownNonce never used before, and not to be guessed
   */
  public ScramServer(
      ScramMechanism mechanism,
      Function<String, List<ScramCredential>> credentials,
      Function<String, @Nullable ScramAccount> tokens,
      String ownNonce) {
    this.mechanism = mechanism;
    this.credentials = credentials;
    this.tokens = tokens;
    this.ownNonce = ownNonce;
  }

  @Override
  public byte[] answer(byte[] token) throws LoginRefusedException {
    String answer = started == null ? begin(token) : finish(started, ScramMessage.parse(token));
    return answer.getBytes(StandardCharsets.UTF_8);
  }

  private String begin(byte[] token) throws LoginRefusedException {
    Matcher first = FIRST.matcher(new String(token, StandardCharsets.UTF_8));
    if (!first.matches()) {
      throw new LoginRefusedException("Invalid SCRAM client first message format");
    }
    ScramMessage bare = ScramMessage.parse(first.group(2));
    String user = ScramMessage.unescape(bare.text('n'));
    String actsAs = first.group(1);
    ScramAccount account = accountOf(user, bare.isOfToken());
    if (account == null
        || account.credentials().getFirst().iterations() < ScramMechanism.MIN_ITERATIONS) {
      throw refused("there is no " + (bare.isOfToken() ? "token " : "user ") + user);
    }
    ScramCredential credential = account.credentials().getFirst();
    if (actsAs != null && !actsAs.isEmpty() && !ScramMessage.unescape(actsAs).equals(user)) {
      throw new LoginRefusedException(
          "Authentication failed: Client requested an authorization id that is different from"
              + " username");
    }
    String nonce = bare.text('r') + ownNonce;
    String answer =
        "r=%s,s=%s,i=%s" // %d would use the locale's digits
            .formatted(nonce, ScramMessage.base64(credential.salt()), credential.iterations());
    String header = first.group().substring(0, first.start(2));
    started =
        new Started(user, bare.isOfToken(), account, header, nonce, bare.text() + "," + answer);
    return answer;
  }

  private @Nullable ScramAccount accountOf(String user, boolean isToken) {
    if (isToken) {
      return tokens.apply(user);
    }
    List<ScramCredential> known = credentials.apply(user);
    return known.isEmpty()
        ? null
        : new ScramAccount(known, Principal.ofUser(user), OptionalLong.empty());
  }

  /**
   * The proof is the client's key, hidden by a signature that only it and we can make. librdkafka
   * sends its own nonce twice, so the end of what it sends must be the nonce, as for Kafka.
   */
  private String finish(Started login, ScramMessage last) throws LoginRefusedException {
    String text = last.text();
    int proofAt = text.lastIndexOf(",p=");
    if (proofAt < 0
        || !last.text('r').endsWith(login.nonce())
        || !new String(last.bytes('c'), StandardCharsets.UTF_8).equals(login.header())) {
      throw refused(
          "the last message of " + login.user() + " belongs to another authentication exchange");
    }
    String transcript = login.transcript() + "," + text.substring(0, proofAt);
    byte[] proof = last.bytes('p');
    for (ScramCredential credential : login.account().credentials()) {
      byte[] clientKey = mechanism.sign(credential.storedKey(), transcript);
      if (proof.length != clientKey.length) {
        throw refused("the proof of " + login.user() + " is corrupt");
      }
      ScramMechanism.xor(clientKey, proof);
      if (MessageDigest.isEqual(mechanism.hash(clientKey), credential.storedKey())) {
        principal = login.account().principal();
        provedKey = credential.storedKey();
        return "v=" + ScramMessage.base64(mechanism.sign(credential.serverKey(), transcript));
      }
    }
    throw refused("the password of " + login.user() + " is wrong");
  }

  @Override
  public Standing standing() {
    Started login = Objects.requireNonNull(started);
    ScramAccount now = accountOf(login.user(), login.isToken());
    if (now == null) {
      return Standing.DELETED;
    }
    return now.credentials().stream().anyMatch(it -> Arrays.equals(it.storedKey(), provedKey))
        ? Standing.VALID
        : Standing.CHANGED;
  }

  private LoginRefusedException refused(String reason) {
    return LoginRefusedException.ofMechanism(mechanism.saslName(), reason);
  }

  @Override
  public @Nullable Principal principal() {
    return principal;
  }

  @Override
  public OptionalLong expiresAtMs() {
    return started == null ? OptionalLong.empty() : started.account().expiresAtMs();
  }
}
