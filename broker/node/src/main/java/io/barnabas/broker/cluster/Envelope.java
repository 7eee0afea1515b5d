package io.barnabas.broker.cluster;

import io.barnabas.environment.Shard;
import io.barnabas.metadata.controller.Command;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.DefaultPrincipalData;
import io.barnabas.protocol.message.EnvelopeRequest;
import io.barnabas.protocol.message.EnvelopeResponse;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Carries a command to a controller in another process together with who gave it (KIP-590). */
record Envelope<R>(Command.Personal<R> command) {
  CompletionStage<EnvelopeRequest> sealed(Plugins plugins, Shard back) {
    Principal who = command.asker().principal();
    return plugins
        .peers()
        .map(it -> it.serialize(who, back))
        .orElseGet(() -> CompletableFuture.completedStage(serialized(who)))
        .thenApply(this::around);
  }

  private static ByteBuffer serialized(Principal who) {
    MessageWriter principal = new MessageWriter();
    principal.writeShort(DefaultPrincipalData.HIGHEST_VERSION);
    new DefaultPrincipalData()
        .type(who.type())
        .name(who.name())
        .tokenAuthenticated(who.isDelegate())
        .write(principal, DefaultPrincipalData.HIGHEST_VERSION);
    return principal.toOutbound().bytes();
  }

  private EnvelopeRequest around(ByteBuffer principal) {
    return new EnvelopeRequest()
        .requestData(
            RequestFrame.encode(api(), api().highestVersion(), 0, "", command.request()).bytes())
        .requestPrincipal(principal)
        .clientHostAddress(ByteBuffer.wrap(command.asker().address().getAddress()));
  }

  @SuppressWarnings("unchecked") // the response is that of the command
  R open(EnvelopeResponse answer) {
    ErrorCode error =
        Objects.requireNonNullElse(
            ErrorCode.forCode(answer.errorCode()), ErrorCode.UNKNOWN_SERVER_ERROR);
    if (error != ErrorCode.NONE) {
      throw new RefusedException(error, error.message());
    }
    return (R)
        ResponseFrame.read(
            api(), api().highestVersion(), Objects.requireNonNull(answer.responseData()).slice());
  }

  private ApiKey api() {
    return Objects.requireNonNull(ApiKey.forId(command.request().apiKey()));
  }
}
