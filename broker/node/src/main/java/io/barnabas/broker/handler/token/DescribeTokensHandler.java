package io.barnabas.broker.handler.token;

import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.token.DelegationToken;
import io.barnabas.config.token.TokenTerms;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.DescribeDelegationTokenRequest;
import io.barnabas.protocol.message.DescribeDelegationTokenRequest.DescribeDelegationTokenOwner;
import io.barnabas.protocol.message.DescribeDelegationTokenResponse;
import io.barnabas.protocol.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import io.barnabas.protocol.message.DescribeDelegationTokenResponse.DescribedDelegationTokenRenewer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists tokens with their passwords: those that concern the client, and those that ACLs show it.
 */
public record DescribeTokensHandler(TokenTerms terms, Supplier<ClusterImage> image)
    implements ApiHandler<DescribeDelegationTokenRequest> {
  private static final short FIRST_VERSION_WITH_REQUESTER = 3;

  @Override
  public void handle(Call<DescribeDelegationTokenRequest> call) {
    long nowMs = call.shard().clock().wallMs();
    call.answer(call.rights().decide(() -> describe(call, nowMs)));
  }

  private DescribeDelegationTokenResponse describe(
      Call<DescribeDelegationTokenRequest> call, long nowMs) {
    DescribeDelegationTokenResponse answer = new DescribeDelegationTokenResponse();
    if (!call.rights().coverTokens()) {
      answer.errorCode(ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code());
    } else if (!terms.areOn()) {
      answer.errorCode(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED.code());
    } else {
      answer.tokens(
          image.get().tokens().values().stream()
              .filter(token -> !terms.isForgotten(token, nowMs))
              .filter(token -> isWanted(call.request().owners(), token) && isSeen(call, token))
              .map(token -> described(token, call.version()))
              .toList());
    }
    return answer;
  }

  private static boolean isWanted(
      @Nullable List<DescribeDelegationTokenOwner> owners, DelegationToken token) {
    return owners == null
        || owners.stream()
            .anyMatch(it -> token.concerns(new Principal(it.principalType(), it.principalName())));
  }

  private static boolean isSeen(Call<?> call, DelegationToken token) {
    return token.concerns(call.principal())
        || call.rights().cover(ResourceType.DELEGATION_TOKEN, token.id())
        || call.rights().cover(ResourceType.USER, token.owner().toString());
  }

  private DescribedDelegationToken described(DelegationToken token, short version) {
    DescribedDelegationToken described =
        new DescribedDelegationToken()
            .tokenId(token.id())
            .hmac(ByteBuffer.wrap(terms.hmacOf(token)))
            .principalType(token.owner().type())
            .principalName(token.owner().name())
            .issueTimestamp(token.issuedMs())
            .expiryTimestamp(token.expiryMs())
            .maxTimestamp(token.maxMs())
            .renewers(
                token.renewers().stream()
                    .map(
                        it ->
                            new DescribedDelegationTokenRenewer()
                                .principalType(it.type())
                                .principalName(it.name()))
                    .toList());
    return version < FIRST_VERSION_WITH_REQUESTER
        ? described
        : described
            .tokenRequesterPrincipalType(token.requester().type())
            .tokenRequesterPrincipalName(token.requester().name());
  }
}
