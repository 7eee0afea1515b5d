package io.barnabas.metadata.token;

import io.barnabas.config.token.DelegationToken;
import io.barnabas.config.token.TokenTerms;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreateDelegationTokenRequest;
import io.barnabas.protocol.message.CreateDelegationTokenResponse;
import io.barnabas.protocol.message.ExpireDelegationTokenRequest;
import io.barnabas.protocol.message.ExpireDelegationTokenResponse;
import io.barnabas.protocol.message.RenewDelegationTokenRequest;
import io.barnabas.protocol.message.RenewDelegationTokenResponse;
import io.barnabas.protocol.metadata.DelegationTokenRecord;
import io.barnabas.protocol.metadata.RemoveDelegationTokenRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * Decides for the controller on requests that create, renew and end tokens.
 *
 * @param tokens all that there are
 */
public record TokenOffice(TokenTerms terms, Collection<DelegationToken> tokens, long nowMs) {
  /** Whose token a request wants. */
  public static Principal ownerIn(CreateDelegationTokenRequest request, Principal asker) {
    String name = request.ownerPrincipalName();
    return name == null || name.isEmpty()
        ? asker
        : new Principal(Objects.requireNonNullElse(request.ownerPrincipalType(), "User"), name);
  }

  /** The part of the answer that a refusal has too. */
  public static CreateDelegationTokenResponse answerTo(
      CreateDelegationTokenRequest request, Principal asker) {
    Principal owner = ownerIn(request, asker);
    return new CreateDelegationTokenResponse()
        .principalType(owner.type())
        .principalName(owner.name())
        .tokenRequesterPrincipalType(asker.type())
        .tokenRequesterPrincipalName(asker.name());
  }

  /** Makes a token. Those that ended long ago go with the same records, so none pile up. */
  public ControllerResult<CreateDelegationTokenResponse> create(
      CreateDelegationTokenRequest request, Principal asker, UUID chance) {
    CreateDelegationTokenResponse answer = answerTo(request, asker);
    if (!terms.areOn()) {
      return new ControllerResult<>(
          List.of(), answer.errorCode(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED.code()));
    }
    DelegationToken token = tokenFor(request, asker, chance);
    List<Message> records = new ArrayList<>(List.of(token.toRecord()));
    tokens.stream()
        .filter(old -> terms.isForgotten(old, nowMs))
        .map(TokenOffice::removal)
        .forEach(records::add);
    return new ControllerResult<>(
        records,
        answer
            .tokenId(token.id())
            .hmac(ByteBuffer.wrap(terms.hmacOf(token)))
            .issueTimestampMs(nowMs)
            .expiryTimestampMs(token.expiryMs())
            .maxTimestampMs(token.maxMs()));
  }

  private DelegationToken tokenFor(
      CreateDelegationTokenRequest request, Principal asker, UUID chance) {
    // Without its first bit an id never begins with a dash, which tools would take for an option.
    Uuid id =
        new Uuid(
            chance.getMostSignificantBits() & Long.MAX_VALUE, chance.getLeastSignificantBits());
    long maxMs = after(atMost(terms.maxLifetimeMs(), request.maxLifetimeMs()));
    return new DelegationToken(
        id.toString(),
        ownerIn(request, asker),
        asker,
        request.renewers().stream()
            .map(it -> new Principal(it.principalType(), it.principalName()))
            .toList(),
        nowMs,
        Math.min(maxMs, after(terms.periodMs())),
        maxMs);
  }

  public ControllerResult<RenewDelegationTokenResponse> renew(
      RenewDelegationTokenRequest request, Principal asker) {
    RenewDelegationTokenResponse answer = new RenewDelegationTokenResponse();
    try {
      DelegationToken token = renewedBy(asker, living(find(request.hmac())));
      DelegationTokenRecord renewed =
          ending(token, atMost(terms.periodMs(), request.renewPeriodMs()));
      return new ControllerResult<>(
          List.of(renewed), answer.expiryTimestampMs(renewed.expirationTimestamp()));
    } catch (RefusedException e) {
      return new ControllerResult<>(List.of(), answer.errorCode(e.error().code()));
    }
  }

  /** Sets a token's end; a negative period removes it at once. */
  public ControllerResult<ExpireDelegationTokenResponse> expire(
      ExpireDelegationTokenRequest request, Principal asker) {
    ExpireDelegationTokenResponse answer = new ExpireDelegationTokenResponse();
    try {
      DelegationToken token = renewedBy(asker, find(request.hmac()));
      if (request.expiryTimePeriodMs() < 0) {
        return new ControllerResult<>(List.of(removal(token)), answer.expiryTimestampMs(nowMs));
      }
      DelegationTokenRecord changed = ending(living(token), request.expiryTimePeriodMs());
      return new ControllerResult<>(
          List.of(changed), answer.expiryTimestampMs(changed.expirationTimestamp()));
    } catch (RefusedException e) {
      return new ControllerResult<>(List.of(), answer.errorCode(e.error().code()));
    }
  }

  private DelegationToken find(ByteBuffer hmac) {
    if (!terms.areOn()) {
      throw refusal(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED);
    }
    byte[] shown = new byte[hmac.remaining()];
    hmac.get(hmac.position(), shown);
    return tokens.stream()
        .filter(
            token ->
                !terms.isForgotten(token, nowMs)
                    && MessageDigest.isEqual(terms.hmacOf(token), shown))
        .findFirst()
        .orElseThrow(() -> refusal(ErrorCode.DELEGATION_TOKEN_NOT_FOUND));
  }

  private DelegationToken living(DelegationToken token) {
    if (token.isOver(nowMs)) {
      throw refusal(ErrorCode.DELEGATION_TOKEN_EXPIRED);
    }
    return token;
  }

  private static DelegationToken renewedBy(Principal asker, DelegationToken token) {
    if (!token.isRenewedBy(asker)) {
      throw refusal(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH);
    }
    return token;
  }

  private DelegationTokenRecord ending(DelegationToken token, long inMs) {
    return token.toRecord().expirationTimestamp(Math.min(token.maxMs(), after(inMs)));
  }

  private static Message removal(DelegationToken token) {
    return new RemoveDelegationTokenRecord().tokenId(token.id());
  }

  private long after(long durationMs) {
    return nowMs + Math.min(durationMs, Long.MAX_VALUE - nowMs);
  }

  /** A wish that is not positive is none. */
  private static long atMost(long limitMs, long wishMs) {
    return wishMs > 0 ? Math.min(limitMs, wishMs) : limitMs;
  }

  private static RefusedException refusal(ErrorCode error) {
    return new RefusedException(error, error.message());
  }
}
