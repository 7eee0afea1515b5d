package io.barnabas.broker.handler;

import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ScramUsers;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeUserScramCredentialsRequest;
import io.barnabas.protocol.message.DescribeUserScramCredentialsRequest.UserName;
import io.barnabas.protocol.message.DescribeUserScramCredentialsResponse;
import io.barnabas.protocol.message.DescribeUserScramCredentialsResponse.CredentialInfo;
import io.barnabas.protocol.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Supplier;

/** Tells which users log in by SCRAM, and nothing of their passwords (KIP-554). */
public final class DescribeUserScramCredentialsHandler
    implements ApiHandler<DescribeUserScramCredentialsRequest> {
  private final Supplier<ClusterImage> image;

  public DescribeUserScramCredentialsHandler(Supplier<ClusterImage> image) {
    this.image = image;
  }

  @Override
  public void handle(Call<DescribeUserScramCredentialsRequest> call) {
    if (!call.rights().allowOnCluster()) {
      call.answer(
          new DescribeUserScramCredentialsResponse()
              .errorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code())
              .errorMessage(call.rights().clusterDenial().getMessage()));
      return;
    }
    ScramUsers users = image.get().users();
    List<UserName> named = call.request().users();
    Collection<String> asked =
        named == null || named.isEmpty()
            ? users.byName().keySet()
            : named.stream().map(UserName::name).toList();
    call.answer(
        new DescribeUserScramCredentialsResponse()
            .results(
                new LinkedHashSet<>(asked)
                    .stream()
                        .map(user -> describe(users, user, Collections.frequency(asked, user) > 1))
                        .toList()));
  }

  private static DescribeUserScramCredentialsResult describe(
      ScramUsers users, String user, boolean isAskedTwice) {
    DescribeUserScramCredentialsResult result = new DescribeUserScramCredentialsResult().user(user);
    if (isAskedTwice) {
      return result
          .errorCode(ErrorCode.DUPLICATE_RESOURCE.code())
          .errorMessage(
              "Cannot describe SCRAM credentials for the same user twice in a single request: "
                  + user);
    }
    if (!users.byName().containsKey(user)) {
      return result
          .errorCode(ErrorCode.RESOURCE_NOT_FOUND.code())
          .errorMessage("Attempt to describe a user credential that does not exist: " + user);
    }
    return result.credentialInfos(
        users.credentials(user).values().stream()
            .map(
                known ->
                    new CredentialInfo()
                        .mechanism(known.mechanism())
                        .iterations(known.iterations()))
            .toList());
  }
}
