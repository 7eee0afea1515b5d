package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.config.quota.QuotaEntity;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeClientQuotasRequest;
import io.barnabas.protocol.message.DescribeClientQuotasResponse;
import io.barnabas.protocol.message.DescribeClientQuotasResponse.EntryData;
import io.barnabas.protocol.message.DescribeUserScramCredentialsRequest;
import io.barnabas.protocol.message.DescribeUserScramCredentialsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the source's SCRAM users and quotas that this cluster lacks. Links do not copy them. */
final class MissingUsersAndQuotas {
  private MissingUsersAndQuotas() {}

  /** Never fails: errors are returned as notes. */
  static CompletionStage<List<Note>> missing(Source source, ClusterImage image) {
    // An empty list means all users, like null. Kafka sends no response when it denies a request
    // with null.

    return source
        .ask(
            ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS,
            new DescribeUserScramCredentialsRequest().users(List.of()),
            DescribeUserScramCredentialsResponse.class)
        .thenApply(it -> users(it, image))
        .exceptionally(recovery(it -> unknown("users", it)))
        .thenCompose(
            users ->
                source
                    .ask(
                        ApiKey.DESCRIBE_CLIENT_QUOTAS,
                        new DescribeClientQuotasRequest(),
                        DescribeClientQuotasResponse.class)
                    .thenApply(it -> quotas(it, image))
                    .exceptionally(recovery(it -> unknown("quotas", it)))
                    .thenApply(quotas -> Stream.concat(users.stream(), quotas.stream()).toList()));
  }

  private static List<Note> users(
      DescribeUserScramCredentialsResponse response, ClusterImage image) {
    if (response.errorCode() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()) {
      return List.of(
          new Note(
              "users",
              "*",
              "they are not copied, and can't be listed without Describe on the source cluster"),
          new Note(
              "groups",
              "*",
              "groups that the link's user may not describe are neither copied nor listed"));
    }
    Responses.check(response.errorCode(), "DescribeUserScramCredentials");
    return response.results().stream()
        .filter(
            user ->
                !user.credentialInfos().stream()
                    .allMatch(
                        it -> image.users().credentials(user.user()).containsKey(it.mechanism())))
        .map(
            it ->
                new Note(
                    "user",
                    it.user(),
                    "SCRAM passwords can't be read from the source; create the user here"))
        .toList();
  }

  private static List<Note> quotas(DescribeClientQuotasResponse response, ClusterImage image) {
    Responses.check(response.errorCode(), "DescribeClientQuotas");
    List<Note> notes = new ArrayList<>();
    for (EntryData entry : Objects.requireNonNullElse(response.entries(), List.<EntryData>of())) {
      Map<String, String> entity = new TreeMap<>();
      entry
          .entity()
          .forEach(
              it ->
                  entity.put(
                      it.entityType(),
                      Objects.requireNonNullElse(it.entityName(), QuotaEntity.DEFAULT)));
      Map<String, Double> here =
          image
              .quotas()
              .of(
                  new QuotaEntity(
                      entity.get(QuotaEntity.USER_TYPE),
                      entity.get(QuotaEntity.CLIENT_ID_TYPE),
                      entity.get(QuotaEntity.ADDRESS_TYPE)));
      String name =
          entity.entrySet().stream()
              .map(
                  it -> it.getKey() + "=" + (it.getValue().isEmpty() ? "<default>" : it.getValue()))
              .collect(Collectors.joining(","));
      entry.values().stream()
          .filter(it -> !here.containsKey(it.key()))
          .forEach(
              it ->
                  notes.add(
                      new Note(
                          "quota",
                          name,
                          "quotas are not copied; the source has %s=%s"
                              .formatted(it.key(), it.value()))));
    }
    return notes;
  }

  private static List<Note> unknown(String kind, Throwable failure) {
    return List.of(
        new Note(
            kind,
            "*",
            "they are not copied, and can't be listed: " + Responses.messageOf(failure)));
  }
}
