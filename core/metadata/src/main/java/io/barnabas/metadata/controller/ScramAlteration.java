package io.barnabas.metadata.controller;

import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TextSizes;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.login.ScramCredential;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.barnabas.protocol.message.AlterUserScramCredentialsResponse;
import io.barnabas.protocol.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import io.barnabas.protocol.metadata.RemoveUserScramCredentialRecord;
import io.barnabas.protocol.metadata.UserScramCredentialRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Decides AlterUserScramCredentials (KIP-554): one change for each user, or an error. */
final class ScramAlteration {
  private final ClusterImage image;
  private final Map<String, Message> records = new LinkedHashMap<>();
  private final Map<String, RefusedException> refused = new LinkedHashMap<>();

  private ScramAlteration(ClusterImage image) {
    this.image = image;
  }

  static ControllerResult<AlterUserScramCredentialsResponse> decide(
      ClusterImage image, AlterUserScramCredentialsRequest request, MetadataLimit limit) {
    ScramAlteration alteration = new ScramAlteration(image);
    for (ScramCredentialDeletion deletion : request.deletions()) {
      alteration.take(deletion.name(), () -> alteration.delete(deletion));
    }
    for (ScramCredentialUpsertion upsertion : request.upsertions()) {
      alteration.take(upsertion.name(), () -> alteration.put(upsertion, limit));
    }
    return new ControllerResult<>(
        List.copyOf(alteration.records.values()),
        new AlterUserScramCredentialsResponse().results(alteration.results()));
  }

  private void take(String user, Supplier<Message> change) {
    if (refused.containsKey(user)) {
      return;
    }
    try {
      if (records.remove(user) != null) {
        throw new RefusedException(
            ErrorCode.DUPLICATE_RESOURCE,
            "A user credential cannot be altered twice in the same request");
      }
      records.put(user, change.get());
    } catch (RefusedException e) {
      refused.put(user, e);
    }
  }

  private Message delete(ScramCredentialDeletion deletion) {
    check(deletion.name(), deletion.mechanism());
    if (!image.users().credentials(deletion.name()).containsKey(deletion.mechanism())) {
      throw new RefusedException(
          ErrorCode.RESOURCE_NOT_FOUND, "Attempt to delete a user credential that does not exist");
    }
    return new RemoveUserScramCredentialRecord()
        .name(deletion.name())
        .mechanism(deletion.mechanism());
  }

  private Message put(ScramCredentialUpsertion upsertion, MetadataLimit limit) {
    ScramMechanism mechanism = check(upsertion.name(), upsertion.mechanism());
    if (upsertion.iterations() < ScramMechanism.MIN_ITERATIONS) {
      throw new RefusedException(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Too few iterations");
    }
    if (upsertion.iterations() > ScramMechanism.MAX_ITERATIONS) {
      throw new RefusedException(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Too many iterations");
    }
    UserScramCredentialRecord record =
        ScramCredential.ofSalted(
                mechanism,
                copy(upsertion.saltedPassword()),
                copy(upsertion.salt()),
                upsertion.iterations())
            .toRecord(upsertion.name());
    var known = image.users().credentials(upsertion.name());
    long growthBytes =
        TextSizes.ofCredential(record) - TextSizes.ofCredential(known.get(mechanism.id()));
    if (known.isEmpty()) {
      limit.add(TextSizes.Kind.USERS, growthBytes);
    } else {
      limit.grow(TextSizes.Kind.USERS, growthBytes);
    }
    return record;
  }

  private static ScramMechanism check(String user, byte mechanism) {
    if (user.isEmpty()) {
      throw new RefusedException(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Username must not be empty");
    }
    return ScramMechanism.forId(mechanism)
        .orElseThrow(
            () ->
                new RefusedException(
                    ErrorCode.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism"));
  }

  /** The request's memory is lent, and the record stays. */
  private static byte[] copy(ByteBuffer lent) {
    byte[] copy = new byte[lent.remaining()];
    lent.get(lent.position(), copy);
    return copy;
  }

  private List<AlterUserScramCredentialsResult> results() {
    List<AlterUserScramCredentialsResult> results = new ArrayList<>();
    records.keySet().forEach(user -> results.add(new AlterUserScramCredentialsResult().user(user)));
    refused.forEach(
        (user, refusal) ->
            results.add(
                new AlterUserScramCredentialsResult()
                    .user(user)
                    .errorCode(refusal.error().code())
                    .errorMessage(refusal.getMessage())));
    return results;
  }
}
