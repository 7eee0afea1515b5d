package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the deny rules of roles. */
class RoleDenialsTest extends SecuredConsole {
  @Test
  void aDeveloperCanNeitherCreateNorWriteTheSchemaRegistrysTopic() throws Exception {
    String create =
        "POST /api/topics {'name':'_schemas','partitions':1,'replicas':1,'settings':{}}";
    String write = "POST /api/topics/_schemas/import {'value':{'text':'forged'}}";
    Visitor developer = newUser("dora", "DEVELOPER");
    developer.isRefused(create);
    admin.does(create);
    developer.isRefused(write);
    try (var producer =
        new KafkaProducer<>(
            settingsOf("dora", PASSWORD, Map.of()),
            new StringSerializer(),
            new StringSerializer())) {
      assertThatThrownBy(() -> producer.send(new ProducerRecord<>("_schemas", "forged")).get())
          .hasCauseInstanceOf(TopicAuthorizationException.class);
    }

    admin.does("POST /api/users/dora {'role':'ADMINISTRATOR'}");
    developer.does(write);
    admin.does("POST /api/users/dora {'role':'DEVELOPER'}");
    developer.isRefused(write);
    admin.does("DELETE /api/users/dora");
    assertThat(admin.does("GET /api/users").body()).doesNotContain("dora");
  }

  @ParameterizedTest
  @CsvSource({"walt, *", "wanda, 127.0.0.1"})
  void aDenialThatLimitsAUsersOwnAclsOutlastsTheRole(String user, String host) throws Exception {
    Visitor former = newUser(user, "DEVELOPER");
    addAcl(user, host, AclPermissionType.ALLOW, "*");
    admin.does("POST /api/users/%s {'role':'GUEST'}".formatted(user));
    former.does("POST /api/topics/wages/import {'value':{'text':'letter'}}");
    former.isRefused("POST /api/topics/_schemas/import {'value':{'text':'forged'}}");
    assertThat(admin.does("GET /api/acls?format=csv").body())
        .contains(
            "\"User:%s\",\"DENY\",\"WRITE\",\"TOPIC\",\"LITERAL\",\"_schemas\"".formatted(user));
  }

  @Test
  void aRoleGetsNothingWhenOneOfItsDenialsIsRefused() {
    String edit =
        "POST /api/roles/GUEST [{'operation':'DELETE','type':'TOPIC','name':'*'},"
            + "{'operation':'ALTER','type':'CLUSTER','name':'no such cluster','denies':true}]";
    assertThat(admin.asks(edit).statusCode()).isEqualTo(422);
    newUser("gil", "GUEST").isRefused("DELETE /api/topics/wages");
  }
}
