package io.barnabas.broker.controller;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.LeadersAnswer;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.Requester;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.DefaultPrincipalData;
import io.barnabas.protocol.message.EnvelopeRequest;
import io.barnabas.protocol.message.EnvelopeResponse;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Answers what a broker of Apache Kafka hands on for a client (KIP-590). That broker has checked
 * nothing, so the request is decided with the client's rights, not with the broker's.
 */
public final class EnvelopeHandler implements ApiHandler<EnvelopeRequest> {
  private static final Set<ApiKey> FORWARDED =
      EnumSet.of(
          ApiKey.CREATE_TOPICS,
          ApiKey.DELETE_TOPICS,
          ApiKey.CREATE_PARTITIONS,
          ApiKey.ALTER_CONFIGS,
          ApiKey.INCREMENTAL_ALTER_CONFIGS,
          ApiKey.CREATE_ACLS,
          ApiKey.DELETE_ACLS,
          ApiKey.CREATE_DELEGATION_TOKEN,
          ApiKey.RENEW_DELEGATION_TOKEN,
          ApiKey.EXPIRE_DELEGATION_TOKEN,
          ApiKey.ELECT_LEADERS,
          ApiKey.ALTER_PARTITION_REASSIGNMENTS,
          ApiKey.LIST_PARTITION_REASSIGNMENTS,
          ApiKey.ALTER_CLIENT_QUOTAS,
          ApiKey.ALTER_USER_SCRAM_CREDENTIALS,
          ApiKey.DESCRIBE_QUORUM,
          ApiKey.UPDATE_FEATURES,
          ApiKey.UNREGISTER_BROKER,
          ApiKey.UNREGISTER_CONTROLLER,
          ApiKey.ALLOCATE_PRODUCER_IDS,
          ApiKey.ADD_RAFT_VOTER,
          ApiKey.REMOVE_RAFT_VOTER);

  @Override
  public void handle(Call<EnvelopeRequest> call) {
    Stages.whenDone(
        call.rights().ifAllowedOnCluster(() -> principalIn(call)),
        (principal, failure) -> {
          try {
            if (failure == null) {
              open(call, principal);
            } else {
              call.answer(refusal(Failure.of(failure).error()));
            }
          } catch (RefusedException e) {
            call.answer(refusal(e.error()));
          } catch (MalformedMessageException | UnknownHostException _) {
            call.answer(refusal(ErrorCode.INVALID_REQUEST));
          } catch (RuntimeException e) {
            call.fail(e);
          }
        });
  }

  private static void open(Call<EnvelopeRequest> call, Principal principal)
      throws UnknownHostException {
    Requester sender = sender(call.request(), principal);
    RequestFrame frame = RequestFrame.read(call.request().requestData().slice());
    ApiKey api = frame.apiKey();
    if (api == null || !FORWARDED.contains(api)) {
      call.answer(refusal(ErrorCode.INVALID_REQUEST));
    } else if (!call.handOn(frame, sender, answer -> seal(api, frame, answer))) {
      call.answer(refusal(ErrorCode.UNSUPPORTED_VERSION));
    }
  }

  private static Requester sender(EnvelopeRequest envelope, Principal principal)
      throws UnknownHostException {
    byte[] address = new byte[envelope.clientHostAddress().remaining()];
    envelope.clientHostAddress().slice().get(address);
    return Requester.of(principal, InetAddress.getByAddress(address));
  }

  private static CompletionStage<Principal> principalIn(Call<EnvelopeRequest> call) {
    ByteBuffer bytes =
        Objects.requireNonNullElse(call.request().requestPrincipal(), ByteBuffer.allocate(0))
            .slice();
    return call.plugins()
        .peers()
        .map(it -> it.deserialize(bytes, call.principal(), call.shard()))
        .orElseGet(
            () -> CompletableFuture.completedStage(bytes).thenApply(EnvelopeHandler::principal))
        .exceptionally(
            recovery(
                failure -> {
                  throw new RefusedException(
                      ErrorCode.PRINCIPAL_DESERIALIZATION_FAILURE, failure.toString());
                }));
  }

  /** As Kafka's default {@code principal.builder.class} writes it: a version, then the fields. */
  private static Principal principal(ByteBuffer in) {
    if (in.remaining() < Short.BYTES) {
      throw new MalformedMessageException("The principal has no version");
    }
    DefaultPrincipalData who = DefaultPrincipalData.read(in, in.getShort());
    return new Principal(who.type(), who.name(), who.tokenAuthenticated());
  }

  /** The broker looks for another controller only when the envelope itself says so. */
  private static EnvelopeResponse seal(ApiKey api, RequestFrame frame, Message answer) {
    return LeadersAnswer.isOfNoLeader(answer)
        ? refusal(ErrorCode.NOT_CONTROLLER)
        : new EnvelopeResponse()
            .responseData(
                ResponseFrame.encode(frame.correlationId(), api, frame.version(), answer).bytes());
  }

  private static EnvelopeResponse refusal(ErrorCode error) {
    return new EnvelopeResponse().errorCode(error.code());
  }
}
