package io.barnabas.conformance.console;

import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ACLs of single sign-on users, in the console of a broker with an mTLS listener. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SignOnAclsTest {
  private static final ResourcePattern CLUSTER =
      new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
  private static final ResourcePattern WAGES =
      new ResourcePattern(ResourceType.TOPIC, "wages", PatternType.LITERAL);

  private final int port = Ports.free();
  private final String root = "http://localhost:" + port;
  private final HttpClient http = HttpClient.newHttpClient();
  private MockProvider provider;
  private BrokerProcess broker;
  private Admin admin;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    provider = new MockProvider();
    Instant yesterday = Instant.now().minus(Duration.ofDays(1));
    Authority authority = Authority.create("CN=ca", yesterday, Duration.ofDays(2));
    Identity own =
        authority.issue("CN=broker", List.of("localhost"), yesterday, Duration.ofDays(2));
    Path keys = Files.writeString(folder.resolve("own.pem"), own.keyPem() + own.certificatePem());
    Path trusted =
        Files.writeString(folder.resolve("ca.pem"), authority.identity().certificatePem());
    BrokerSettings open = BrokerSettings.in(folder);
    broker =
        BrokerProcess.start(
            open.with(
                    "listeners",
                    open.configs().get("listeners") + ",SSL://127.0.0.1:" + Ports.free())
                .with("ssl.keystore.type", "PEM")
                .with("ssl.keystore.location", keys.toString())
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", trusted.toString())
                .with("ssl.client.auth", "required")
                .with(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS")
                .with("console.users.pattern", "guest-.*")
                .with("console.port", "" + port)
                .with("console.oidc.issuer", provider.issuer())
                .with("console.oidc.client.id", "console")
                .with("console.oidc.client.secret", MockProvider.SECRET));
    broker.awaitReady();
    admin = Admin.create(Map.of("bootstrap.servers", broker.broker().bootstrapServers()));
    admin.createTopics(List.of(new NewTopic("wages", 1, (short) 1))).all().get();
    addAcl("Group:devs", CLUSTER, ALLOW);
    addAcl("Group:interns", WAGES, DENY);
  }

  @AfterAll
  void stop() throws IOException {
    try (MockProvider _ = provider;
        BrokerProcess _ = broker;
        Admin _ = admin) {
      http.close();
    }
  }

  private void addAcl(String principal, ResourcePattern resource, AclPermissionType permission)
      throws Exception {
    AclOperation operation = resource.equals(CLUSTER) ? AclOperation.DESCRIBE : AclOperation.WRITE;
    var entry = new AccessControlEntry(principal, "*", operation, permission);
    admin.createAcls(List.of(new AclBinding(resource, entry))).all().get();
  }

  private HttpResponse<String> post(String path, String cookie, String json) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create(root + path))
            .header("Cookie", cookie)
            .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private HttpResponse<String> signOn(String claims, int userInfoStatus) throws Exception {
    provider.offering("openid").idToken("openid", claims).userInfoStatus(userInfoStatus);
    String started = post("/api/session/sso/start", "", "{'root':'" + root + "'}").body();
    Map<String, Object> start = MockProvider.parse(started.substring(1, started.length() - 1));
    return post(
        "/api/session/sso/finish",
        "",
        "{'root':'%s','query':'%s','verifier':'%s'}"
            .formatted(
                root, MockProvider.visit(start.get("url").toString()), start.get("verifier")));
  }

  private static String cookieOf(HttpResponse<String> login) {
    assertThat(login.statusCode()).as(login.body()).isEqualTo(204);
    return login.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
  }

  private int write(HttpResponse<String> login) throws Exception {
    return post("/api/topics/wages/messages", cookieOf(login), "{'value':'1'}").statusCode();
  }

  @Test
  void aUsersOwnAclAppliesInTheOpenSessionAndAtTheNextLogin() throws Exception {
    HttpResponse<String> before = signOn("'sub':'ann','groups':['devs']", 200);
    assertThat(write(before)).isEqualTo(403);

    addAcl("User:ann", WAGES, ALLOW);

    assertThat(write(before)).isEqualTo(200);
    assertThat(write(signOn("'sub':'ann','groups':['devs']", 200))).isEqualTo(200);
  }

  @Test
  void theAclsOfACertificateDoNotGoToAUserOfTheSameName() throws Exception {
    addAcl("User:CN=payroll", CLUSTER, ALLOW);
    addAcl("User:CN=payroll", WAGES, ALLOW);

    assertThat(signOn("'sub':'CN=payroll'", 200).body())
        .contains("may not describe", "listener SSL", "console.oidc.user.prefix");
    assertThat(write(signOn("'sub':'CN=payroll','groups':['devs']", 200))).isEqualTo(403);
    broker.awaitWarning(Pattern.compile("ALLOW ACLs of User:CN=payroll do not apply.*user.prefix"));
  }

  @Test
  void absentAndUnknownGroupsGetEveryDenial() throws Exception {
    addAcl("User:bob", CLUSTER, ALLOW);
    addAcl("User:bob", WAGES, ALLOW);

    assertThat(write(signOn("'sub':'bob'", 200))).isEqualTo(403);
    broker.awaitWarning(Pattern.compile("User:bob: No groups came.*DENY ACLs of all groups apply"));

    assertThat(write(signOn("'sub':'bob'", 401))).isEqualTo(403);
    broker.awaitWarning(Pattern.compile("User:bob: .*HTTP 401.*DENY ACLs of all groups apply"));
  }

  @Test
  void theConsoleSetsUpOnlyGroupsAndTheUsersOfItsPattern() throws Exception {
    var all = new AccessControlEntry("Group:root", "*", AclOperation.ALL, ALLOW);
    admin.createAcls(List.of(new AclBinding(CLUSTER, all))).all().get();
    String cookie = cookieOf(signOn("'sub':'rita','groups':['root']", 200));
    String acl =
        "{'principal':'%s','permission':'DENY','operations':['READ'],'resourceType':'TOPIC',"
            + "'patternType':'LITERAL','resourceName':'other','host':'*'}";
    String quota = "{'entity':{'user':'%s'},'values':{'producer_byte_rate':1000}}";

    assertThat(
            List.of(
                post("/api/users/otto", cookie, "{'role':'GUEST'}"),
                post("/api/acls", cookie, acl.formatted("User:otto")),
                post("/api/quotas", cookie, quota.formatted("otto"))))
        .allSatisfy(it -> assertThat(it.body()).contains("KafkaUser", "console.users.pattern"));
    assertThat(
            List.of(
                post("/api/users/guest-otto", cookie, "{'role':'GUEST'}"),
                post("/api/users/Group:visitors", cookie, "{'role':'GUEST'}"),
                post("/api/acls", cookie, acl.formatted("Group:visitors")),
                post("/api/quotas", cookie, quota.formatted("guest-otto"))))
        .allSatisfy(it -> assertThat(it.statusCode()).as(it.body()).isEqualTo(200));
    assertThat(post("/api/acls/delete", cookie, acl.formatted("User:otto")).body())
        .contains("no such ACL");
  }

  @ParameterizedTest
  @CsvSource({"code=a%2Fb.c-d&state=e_f, 303", "code=a b, 400", "code=a#b, 400"})
  void aFormFromTheProviderBecomesTheQueryOfThePage(String form, int status) throws Exception {
    HttpResponse<String> response = postFromProvider("/sso/callback", form);

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.headers().firstValue("Location"))
        .isEqualTo(Optional.of("callback?" + form).filter(_ -> status == 303));
    assertThat(postFromProvider("/api/session/sso/finish", form).statusCode()).isEqualTo(403);
  }

  private HttpResponse<String> postFromProvider(String path, String form) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create(root + path))
            .header("Sec-Fetch-Site", "cross-site")
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
