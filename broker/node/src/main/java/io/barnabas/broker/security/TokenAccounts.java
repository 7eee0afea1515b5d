package io.barnabas.broker.security;

import io.barnabas.config.token.DelegationToken;
import io.barnabas.config.token.TokenTerms;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.ScramAccount;
import io.barnabas.protocol.login.ScramCredential;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.security.login.Nonces;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes accounts of SCRAM out of the cluster's delegation tokens. Any shard. */
final class TokenAccounts {
  private static final int SALT_BYTES = 18;

  private final TokenTerms terms;
  private final ScramMechanism mechanism;
  private final Supplier<ClusterImage> image;

  /** Salting takes milliseconds, and who knows an id must not have it done again and again. */
  private final Map<String, ScramCredential> salted = new ConcurrentHashMap<>();

  TokenAccounts(TokenTerms terms, ScramMechanism mechanism, Supplier<ClusterImage> image) {
    this.terms = terms;
    this.mechanism = mechanism;
    this.image = image;
  }

  @Nullable ScramAccount find(String id) {
    Map<String, DelegationToken> tokens = image.get().tokens();
    DelegationToken token = tokens.get(id);
    if (token == null || !terms.areOn()) {
      return null;
    }
    if (salted.size() > tokens.size()) {
      salted.keySet().removeIf(known -> !tokens.containsKey(known));
    }
    return new ScramAccount(
        List.of(salted.computeIfAbsent(id, _ -> salt(token))),
        new Principal(token.owner().type(), token.owner().name(), true),
        OptionalLong.of(token.expiryMs()));
  }

  private ScramCredential salt(DelegationToken token) {
    return ScramCredential.of(
        mechanism,
        Base64.getEncoder().encodeToString(terms.hmacOf(token)),
        Nonces.nextBytes(SALT_BYTES),
        ScramMechanism.MIN_ITERATIONS);
  }
}
