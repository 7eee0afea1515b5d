package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.group.Eventually;
import io.barnabas.console.login.Administrator;
import io.barnabas.console.web.Visitor;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the users of a secured console may see and do. */
class RolesTest extends SecuredConsole {
  @Test
  void brokerSettingsAreShownWithoutSecretsAndChangedWithAnAuditLine() throws IOException {
    String path =
        "/api/brokers/"
            + admin.does("GET /api/brokers").body().replaceAll(".*\"self\":(\\d+).*", "$1")
            + "/settings";
    admin.does(
        "POST " + path + " {'values':{'log.retention.ms':'987654321'},'isClusterWide':true}");
    Eventually.holds(
        () ->
            admin.does("GET " + path).body().contains("\"987654321\",\"source\":\"DYNAMIC_DEFAULT"),
        () -> path);
    assertThat(admin.does("GET " + path).body())
        .contains(
            "\"name\":\"console.connect.url\",\"value\":null,\"source\":\"STATIC_BROKER_CONFIG\",\"isSecret\":true")
        .doesNotContain(adminsPassword(), "s3cret", "PRIVATE KEY");
    assertThat(admin.does("GET /api/audit").body())
        .contains("set log.retention.ms of all brokers")
        .doesNotContain("987654321");
  }

  @Test
  void aclsAreListedAndSearched() {
    admin.does("POST /api/users/listed {'role':'GUEST','password':'%s'}".formatted(PASSWORD));
    assertThat(admin.does("GET /api/acls?search=user:listed").body())
        .contains("\"total\":5")
        .doesNotContain("\"principal\":\"Role:");
    assertThat(admin.does("GET /api/acls?format=csv").body())
        .contains("\"User:listed\",\"ALLOW\",\"DESCRIBE\",\"TOPIC\",\"LITERAL\",\"*\",\"*\"");
  }

  @Test
  void anAclIsCreatedAndDeletedAlone() {
    Visitor guest = newUser("al", "GUEST");
    String acl =
        "{'principal':'User:al','permission':'ALLOW','operations':[%s],'resourceType':'TOPIC',"
            + "'patternType':'PREFIXED','resourceName':'shop.','host':'*'}";
    String read = "GET /api/topics/shop.orders/messages";
    admin.does("POST /api/acls " + acl.formatted("'READ','WRITE'"));
    Eventually.holds(() -> guest.asks(read).statusCode() == 200, () -> guest.asks(read).body());

    String ofRead = acl.formatted("'READ'");
    assertThat(
            List.of(
                acl.formatted(""),
                acl.formatted("null"),
                acl.formatted("'ANY'"),
                ofRead.replace("'User:al'", "null"),
                ofRead.replace("'shop.'", "''"),
                ofRead.replace("PREFIXED", "MATCH")))
        .extracting(body -> admin.asks("POST /api/acls/delete " + body).statusCode())
        .containsOnly(400);
    assertThat(admin.asks("POST /api/acls " + ofRead.replace("User:", "")).statusCode())
        .isEqualTo(422);

    admin.does("POST /api/acls/delete " + ofRead);
    Eventually.holds(() -> guest.asks(read).statusCode() == 403, () -> guest.asks(read).body());
    guest.does("POST /api/topics/shop.orders/messages {}");
    assertThat(admin.does("GET /api/audit").body())
        .contains(
            "create ACL ALLOW User:al [READ, WRITE] on TOPIC PREFIXED shop. from *",
            "delete ACL ALLOW User:al [READ] on");
  }

  @Test
  void quotasAreSetAndRemovedByThoseWhoMayAlterConfigs() throws Exception {
    Visitor guest = newUser("quincy", "GUEST");
    String set = "POST /api/quotas {'entity':{'user':'ann','client-id':null},'values':{%s}}";
    assertThat(guest.does("GET /api/features").body())
        .contains("\"quotas\":false", "\"authorizer\":true", "\"connect\":true");
    assertThat(guest.asks(set).body()).contains("ALTER_CONFIGS CLUSTER");
    admin.does(
        "POST /api/acls {'principal':'User:quincy','permission':'ALLOW','operations':['ALTER_CONFIGS'],"
            + "'resourceType':'CLUSTER','patternType':'LITERAL','resourceName':'kafka-cluster','host':'*'}");
    Eventually.holds(() -> guest.asks("GET /api/quotas").statusCode() == 200, () -> "refused");

    guest.does(set.formatted("'producer_byte_rate':1048576,'request_percentage':12.5"));
    guest.does(set.formatted("'producer_byte_rate':null"));
    assertThat(guest.asks(set.formatted("'consumer_byte_rate':-1")).body())
        .contains("greater than 0");
    assertThat(guest.asks(set.formatted("'speed':1")).statusCode()).isEqualTo(422);
    assertThat(guest.asks("POST /api/quotas {}").statusCode()).isEqualTo(400);
    String shown = "{\"client-id\":null,\"user\":\"ann\"},\"values\":{\"request_percentage\":12.5}";
    Eventually.holds(
        () -> guest.does("GET /api/quotas?search=ANN").body().contains(shown),
        () -> guest.does("GET /api/quotas").body());
    try (Admin client = client("admin", adminsPassword())) {
      assertThat(client.describeClientQuotas(ClientQuotaFilter.all()).entities().get().values())
          .containsExactly(Map.of("request_percentage", 12.5));
    }
    assertThat(admin.does("GET /api/audit").body())
        .contains(
            "set producer_byte_rate, request_percentage of client-id <default>, user ann",
            "delete producer_byte_rate of client-id <default>, user ann");
  }

  @Test
  void queuesAreShownAndResentByPermission() throws Exception {
    try (Admin client = client("admin", adminsPassword())) {
      client
          .alterShareGroupOffsets("payday", Map.of(new TopicPartition("wages", 0), 0L))
          .all()
          .get();
    }
    Visitor guest = newUser("quinn", "GUEST");
    String resend = "POST /api/queues/payday/resend {'from':'shop.orders','to':['wages']}";

    assertThat(guest.does("GET /api/queues").body()).contains("payday", "wages");
    guest.isRefused(resend);
    assertThat(admin.asks(resend).body()).contains("is not the dead-letter topic");
  }

  @Test
  void openTransactionsAreShownToThoseWhoMayDescribeThem() throws IOException {
    Visitor guest = newUser("tess", "GUEST");
    try (var producer =
        new KafkaProducer<>(
            settingsOf("admin", adminsPassword(), Map.of("transactional.id", "payroll")),
            new StringSerializer(),
            new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      admin.does("POST /api/topics {'name':'pay','partitions':1}");
      producer.send(new ProducerRecord<>("pay", "slip"));
      producer.flush();
      assertThat(admin.does("GET /api/transactions").body()).contains("payroll");
      assertThat(guest.does("GET /api/transactions").body()).doesNotContain("payroll");
      producer.abortTransaction();
    }
  }

  @Test
  void aGuestLooksButNeitherReadsNorChanges() {
    Visitor guest = newUser("gus", "GUEST");
    admin.does("POST /api/alerts/channels {'kind':'SLACK','url':'http://localhost/hook'}");
    assertThat(guest.does("GET /api/topics").body()).contains("shop.orders");
    assertThat(guest.does("GET /api/alerts").body()).doesNotContain("hook");
    guest.isRefused(
        """
    GET /api/topics/wages/messages
    GET /api/topics/wages/messages/0/0
    GET /api/topics/wages/messages/0/0/value
    GET /api/topics/wages/search
    GET /api/topics/wages/live
    GET /api/topics/wages/export
    GET /api/sql?query=select+*+from+wages
    POST /api/topics {'name':'mine'}
    POST /api/topics/wages/messages
    POST /api/topics/wages/messages/0/0/resend {}
    POST /api/topics/wages/import
    POST /api/topics/wages/settings
    POST /api/topics/wages/partitions
    POST /api/topics/wages/schema
    POST /api/topics/wages/empty
    DELETE /api/topics/wages
    POST /api/groups/g/offsets {'topic':'wages'}
    DELETE /api/groups/g
    POST /api/alerts/channels
    GET /api/topics/wages/export?format=csv
    GET /api/sql?format=csv&query=select+*+from+wages
    GET /api/brokers/1/settings
    POST /api/brokers/1/settings {'values':{'log.retention.ms':'1'}}
    GET /api/acls
    POST /api/acls
    POST /api/acls/delete
    GET /api/mirrors
    GET /api/quotas
    POST /api/quotas
    POST /api/subjects/wages-value/versions {'type':'AVRO','schema':'x'}
    GET /api/connectors/a/config
    POST /api/connectors/a/config
    POST /api/reassignments/wages/0 {'replicas':[1]}
    DELETE /api/reassignments/wages/0
    GET /api/connectors
    POST /api/connectors/a/restart
    POST /api/connectors/a/stop
    GET /api/connectors/a/offsets
    POST /api/connectors/a/offsets
    DELETE /api/connectors/a/offsets
    POST /api/connectors/a/tasks/0/restart
    GET /api/audit
    POST /api/users/gus {'role':'ADMINISTRATOR'}
    POST /api/roles/GUEST
    """);
    assertThat(guest.does("GET /api/backup").body()).contains("\"points\":[]");
    assertThat(guest.asks("POST /api/password {'old':'','password':'my own now'}").body())
        .contains("the current password is wrong");
    assertThat(admin.does("GET /api/audit").body())
        .contains("DELETE TOPIC wages (the web console)");
  }

  @Test
  void anEditedRoleCountsAtOnceInTheConsoleAndForClients() throws Exception {
    Visitor developer = newUser("dev", "DEVELOPER");
    assertThat(developer.does("GET /api/topics/wages/messages").body()).contains("letter");
    admin.does(
        "POST /api/roles/DEVELOPER [{'operation':'DESCRIBE','type':'CLUSTER','name':'kafka-cluster'},"
            + "{'operation':'READ','type':'TOPIC','name':'shop.','prefixed':true},"
            + "{'operation':'WRITE','type':'TOPIC','name':'shop.','prefixed':true}]");
    for (String list :
        List.of("GET /api/topics", "GET /api/topics?format=csv", "GET /api/overview")) {
      assertThat(developer.does(list).body()).doesNotContain("wages");
    }
    developer.does("POST /api/topics/shop.orders/messages/0/0/copy 'shop.orders'");
    developer.isRefused("POST /api/topics/shop.orders/messages/0/0/copy 'wages'");
    developer.isRefused("POST /api/topics/wages/messages/0/0/copy 'shop.orders'");
    assertThat(developer.asks("POST /api/topics/shop.new/messages {}").statusCode()).isEqualTo(422);
    CompletableFuture<HttpResponse<Stream<String>>> live =
        http.sendAsync(
            developer.request("GET /api/topics/shop.orders/live"),
            HttpResponse.BodyHandlers.ofLines());
    Stream<String> events = live.join().body();
    try (Admin client = client("dev", PASSWORD)) {
      assertThat(client.listTopics().names().get()).containsExactly("shop.orders");
      admin.does("POST /api/users/dev {'role':null}");
      assertThat(client.listTopics().names().get()).isEmpty();
    }
    developer.isRefused("GET /api/overview");
    assertThat(events).anyMatch(line -> line.contains("any more"));
  }

  @Test
  void aBodyOrARuleThatIsNullIsABadRequest() {
    assertThat(
            List.of(
                "POST /api/roles/GUEST [null]",
                "POST /api/roles/GUEST null",
                "POST /api/users/nil null",
                "POST /api/topics null"))
        .extracting(line -> admin.asks(line).statusCode())
        .containsOnly(400);
  }

  @Test
  void aPasswordFileIsNoSecondAdmin() throws IOException {
    new Administrator(dataFolder().resolve(Administrator.FILE)).set("left behind");
    assertThat(stranger.asks("POST /api/session {'user':'admin','password':'left behind'}").body())
        .contains("is wrong");
    assertThat(
            stranger
                .asks("POST /api/password {'old':'left behind','password':'my own now'}")
                .body())
        .contains("log in to change");
  }

  @Test
  void wrongPasswordsLockOutNoOtherUser() {
    newUser("typo", "GUEST");
    for (int guess = 0; guess < 25; guess++) {
      stranger.asks("POST /api/session {'user':'typo','password':'guess'}");
    }
    newUser("neighbour", "GUEST").does("GET /api/topics");
  }

  @Test
  void eachChangeOfAUserHasItsLine() {
    newUser("ines", "GUEST");
    admin.does("POST /api/users/ines {'password':'a new password'}");
    assertThat(admin.does("GET /api/audit?rows=20&kind=CHANGED&search=ines").body())
        .contains("\"total\":3", "give user ines the role GUEST")
        .containsPattern("set the password of ines.*set the password of ines");
  }

  @Test
  void aSessionEndsWithItsUser() {
    Visitor second = newUser("ada", "ADMINISTRATOR");
    second.does("GET /api/users");
    admin.does("DELETE /api/users/ada");
    assertThat(second.asks("GET /api/users").statusCode()).isEqualTo(401);
    assertThat(admin.does("GET /api/users").body()).doesNotContain("ada");
  }

  @Test
  @Timeout(120)
  void aLiveViewEndsWhenAClientDeletesItsUser() throws Exception {
    Stream<String> events =
        http.send(
                newUser("liv", "ADMINISTRATOR").request("GET /api/topics/wages/live"),
                HttpResponse.BodyHandlers.ofLines())
            .body();
    try (Admin client = client("admin", adminsPassword())) {
      for (var held :
          client.describeUserScramCredentials().description("liv").get().credentialInfos()) {
        client
            .alterUserScramCredentials(
                List.of(new UserScramCredentialDeletion("liv", held.mechanism())))
            .all()
            .get();
      }
    }
    assertThat(events).anyMatch(line -> line.contains("the session has ended"));
  }

  @Test
  void metricsNameOnlyWhatTheirReaderMayDescribe() throws Exception {
    Visitor session = newUser("mia", "ADMINISTRATOR");
    addAcl("mia", "*", AclPermissionType.DENY, "wages");
    String basic =
        "Basic " + Base64.getEncoder().encodeToString(("mia:" + PASSWORD).getBytes(UTF_8));
    for (Visitor reader : List.of(session, new Visitor(List.of("Authorization", basic)))) {
      assertThat(reader.does("GET /metrics").body())
          .contains("shop.orders")
          .doesNotContain("wages");
    }
    assertThat(admin.does("GET /metrics").body()).contains("wages");
  }

  @Test
  void probesNeedNoLogin() {
    assertThat(stranger.does("GET /health").body()).isEqualTo("ok\n");
    assertThat(stranger.does("GET /ready").body()).isEqualTo("ok\n");
  }

  @Test
  void otherMachinesNeedAPasswordForTheMetrics() {
    newUser("prometheus", "GUEST");
    assertThat(stranger.asks("GET /metrics").statusCode()).isEqualTo(401);
    for (String password : List.of(PASSWORD, "guess", "")) {
      String basic =
          "Basic " + Base64.getEncoder().encodeToString(("prometheus:" + password).getBytes(UTF_8));
      assertThat(
              new Visitor(List.of("Via", "elsewhere", "Authorization", basic))
                  .asks("GET /metrics")
                  .body())
          .contains(password.equals(PASSWORD) ? "kafka_" : "is wrong");
    }
  }

  @Test
  void passwordsAreShownNowhere() throws Exception {
    newUser("pat", "GUEST");
    for (String page : List.of("users", "audit", "brokers")) {
      assertThat(admin.does("GET /api/" + page).body()).doesNotContain(PASSWORD, adminsPassword());
    }
    try (Admin client = client("admin", adminsPassword())) {
      ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "1");
      assertThat(
              client.describeConfigs(List.of(node)).all().get().get(node).entries().stream()
                  .map(entry -> entry.value())
                  .toList()
                  .toString())
          .contains("broker.pem")
          .doesNotContain(adminsPassword());
    }
  }

  /** Leaves pictures in {@code target}. */
  @Tag("long")
  @Test
  void rolesAreGivenAndEditedInThePage() throws IOException {
    try (Browser browser = Browser.start()) {
      browser.open(console.url());
      browser.type("password", adminsPassword());
      browser.click("Log in");
      browser.click("Users");
      browser.click("Add user");
      browser.type("name", "frieda");
      browser.type("password", PASSWORD);
      browser.submit("Save");
      browser.see("frieda");
      Visitor frieda = logIn("frieda", PASSWORD);
      frieda.isRefused("GET /api/topics/shop.orders/messages");

      browser.clickOn("//button[@name = 'GUEST']");
      browser.type("TOPIC", "\ue003shop.*"); // a backspace first
      browser.clickOn("//input[@name = 'TOPIC READ']");
      Files.write(Path.of("target", "role.png"), browser.screenshot());
      browser.click("Save");
      browser.see("DESCRIBE, DESCRIBE_CONFIGS, READ");
      Files.write(Path.of("target", "users.png"), browser.screenshot());
      frieda.does("GET /api/topics/shop.orders/messages");

      Visitor developer = newUser("dana", "DEVELOPER");
      browser.see("denied: CREATE, WRITE");
      browser.clickOn("//button[@name = 'DEVELOPER']");
      browser.click("Add rule");
      browser.clickOn("(//input[@name = 'TOPIC denies'])[last()]");
      browser.clickOn("(//input[@name = 'TOPIC READ'])[last()]");
      Files.write(Path.of("target", "denial.png"), browser.screenshot());
      browser.click("Save");
      browser.see("denied: READ");
      browser.see("denied: CREATE, WRITE");
      developer.isRefused("GET /api/topics/shop.orders/messages");
      assertThat(browser.complaints()).isEmpty();
    }
  }
}
