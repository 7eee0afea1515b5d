package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes accounts in a browser, and checks each change with Kafka's client. */
@Tag("long")
@Timeout(300)
class AccountsTest extends SecuredConsole {
  private Browser browser;

  @BeforeAll
  void openBrowser() throws IOException {
    browser = Browser.start();
  }

  @AfterAll
  void closeBrowser() throws IOException {
    browser.close();
  }

  private void logInAs(String user, String password) throws IOException {
    browser.open(console.url());
    browser.run("return fetch('/api/session', {method: 'DELETE'}).then(() => '')");
    browser.open(console.url() + "/users");
    browser.retype("user", user);
    browser.type("password", password);
    browser.click("Log in");
    browser.see("Logged in as " + user);
  }

  private void openDialog(String user, String button) throws IOException {
    browser.open(console.url() + "/users?search=" + user);
    browser.clickOn("//tr[td[. = '%s']]//button[. = '%s']".formatted(user, button));
  }

  private void changeOwnPassword(String old, String password) throws IOException {
    browser.click("Password…");
    browser.type("old", "any text");
    browser.type("new", password);
    browser.confirm("Save");
    browser.see("the current password is wrong");
    browser.retype("old", old);
    browser.submit("Save");
    browser.see("is set.");
  }

  private boolean logsIn(String user, String password) throws IOException {
    try (Admin client = client(user, password)) {
      return client
          .describeCluster()
          .clusterId()
          .toCompletionStage()
          .handle((_, failure) -> failure == null)
          .toCompletableFuture()
          .join();
    }
  }

  private List<String> aclsOf(String user) throws Exception {
    var filter =
        new AccessControlEntryFilter("User:" + user, null, AclOperation.ANY, AclPermissionType.ANY);
    try (Admin client = client("admin", adminsPassword())) {
      return client
          .describeAcls(new AclBindingFilter(ResourcePatternFilter.ANY, filter))
          .values()
          .get()
          .stream()
          .map(
              it ->
                  "%s %s %s %s"
                      .formatted(
                          it.entry().permissionType(),
                          it.entry().operation(),
                          it.pattern().resourceType(),
                          it.pattern().name()))
          .toList();
    }
  }

  private static String acl(String user, String operation, String topic) {
    return "{'principal':'User:%s','permission':'ALLOW','operations':['%s'],'resourceType':'TOPIC','patternType':'LITERAL','resourceName':'%s','host':'*'}"
        .formatted(user, operation, topic);
  }

  @Test
  void adminsRealPasswordChanges() throws IOException {
    logInAs("admin", adminsPassword());
    changeOwnPassword(adminsPassword(), "a new password");
    try {
      assertThat(logsIn("admin", adminsPassword())).isFalse();
      assertThat(logsIn("admin", "a new password")).isTrue();
      assertThat(
              stranger
                  .asks(
                      "POST /api/session {'user':'admin','password':'%s'}"
                          .formatted(adminsPassword()))
                  .body())
          .contains("is wrong");
      browser.click("Audit log");
      browser.see("set the password of admin");
    } finally {
      logIn("admin", "a new password")
          .does(
              "POST /api/password {'old':'a new password','password':'%s'}"
                  .formatted(adminsPassword()));
      admin = logIn("admin", adminsPassword());
    }
  }

  @Test
  void anAdministratorChangesOnlyHisOwnPasswordAndLosesAllAtHisRemoval() throws IOException {
    newUser("adam", "ADMINISTRATOR");
    logInAs("adam", PASSWORD);
    changeOwnPassword(PASSWORD, "his own now");
    browser.see("Logged in as adam");
    assertThat(logsIn("adam", "his own now")).isTrue();

    admin.does("DELETE /api/users/adam");

    assertThat(logsIn("adam", "his own now")).isFalse();
    for (String name : List.of("adam", "admin")) {
      assertThat(
              stranger
                  .asks("POST /api/session {'user':'%s','password':'his own now'}".formatted(name))
                  .body())
          .contains("is wrong");
    }
    browser.open(console.url() + "/users");
    browser.await("//button[. = 'Log in']");
  }

  @Test
  void aNewPasswordBringsNoAclBack() throws Exception {
    newUser("dev", "DEVELOPER");
    admin.does("POST /api/acls/delete " + acl("dev", "WRITE", "*"));
    logInAs("admin", adminsPassword());
    openDialog("dev", "Edit…");
    browser.type("password", "a new password");
    browser.submit("Save");
    browser.clickOn("//button[@name = 'DEVELOPER']");
    browser.clickOn("//input[@name = 'GROUP DELETE']");
    browser.submit("Save");

    assertThat(logsIn("dev", "a new password")).isTrue();
    assertThat(aclsOf("dev"))
        .contains("ALLOW READ TOPIC *", "ALLOW DELETE GROUP *")
        .doesNotContain("ALLOW WRITE TOPIC *");
  }

  @Test
  void aStaleDialogUndoesNeitherADemotionNorARemoval() throws Exception {
    newUser("stan", "ADMINISTRATOR");
    logInAs("admin", adminsPassword());
    openDialog("stan", "Edit…");
    admin.does("POST /api/users/stan {'role':'GUEST'}");
    browser.type("password", "a new password");
    browser.submit("Save");
    assertThat(aclsOf("stan")).noneMatch(it -> it.contains(" ALL "));

    openDialog("stan", "Edit…");
    admin.does("POST /api/users/stan {'role':null}");
    browser.choose("role", "DEVELOPER");
    browser.confirm("Save");
    browser.see("was changed meanwhile");

    openDialog("stan", "Edit…");
    admin.does("DELETE /api/users/stan");
    browser.type("password", "a third password");
    browser.confirm("Save");
    browser.see("was removed meanwhile");
    assertThat(logsIn("stan", "a third password")).isFalse();
    assertThat(aclsOf("stan")).isEmpty();
  }

  @Test
  void aRemovalTakesWhatItsDialogNames() throws Exception {
    newUser("rita", "DEVELOPER");
    addAcl("rita", "*", AclPermissionType.DENY, "wages");
    admin.does(
        "POST /api/quotas {'entity':{'user':'rita','client-id':'app'},'values':{'producer_byte_rate':1000}}");
    logInAs("admin", adminsPassword());
    openDialog("rita", "Remove…");
    for (String named :
        List.of(
            "The SCRAM password", "Role: Developer", "Quotas: 1", "Also the ACLs that deny: 1")) {
      browser.see(named);
    }
    browser.keep("remove-user.png");
    browser.submit("Remove");

    browser.see("No users found");
    assertThat(aclsOf("rita")).isEmpty();
    try (Admin client = client("admin", adminsPassword())) {
      assertThat(client.describeClientQuotas(ClientQuotaFilter.all()).entities().get()).isEmpty();
    }
  }

  @Test
  void aclsMadeByHandOutlastARole() throws Exception {
    admin.does("POST /api/acls " + acl("hanna", "READ", "*"));
    admin.does("POST /api/acls " + acl("hanna", "WRITE", "wages"));
    newUser("hanna", "DEVELOPER");
    admin.does("POST /api/users/hanna {'role':'GUEST'}");
    admin.does("POST /api/users/hanna {'role':'DEVELOPER'}");
    logInAs("admin", adminsPassword());
    openDialog("hanna", "Edit…");
    browser.choose("role", "No role");
    browser.submit("Save");

    assertThat(aclsOf("hanna"))
        .filteredOn(it -> it.startsWith("ALLOW"))
        .containsExactlyInAnyOrder("ALLOW READ TOPIC *", "ALLOW WRITE TOPIC wages");
    assertThat(admin.does("GET /api/acls?search=Manual").body()).contains("\"total\":0");
  }

  @Test
  void theConsoleWorksBehindAProxyOverHttps(@TempDir Path folder) throws IOException {
    Path pem = securityFolder().resolve("broker.pem");
    int port = Ports.free();
    String server =
        """
        listen 127.0.0.1:%d ssl; ssl_certificate %s; ssl_certificate_key %<s;
        location / { proxy_pass %s; proxy_set_header X-Forwarded-Proto https; proxy_set_header X-Forwarded-For $remote_addr; }
        """
            .formatted(port, pem, console.url());
    newUser("pia", "GUEST");
    try (ReverseProxy _ = ReverseProxy.nginx(folder, Ports.free(), server)) {
      browser.open("https://127.0.0.1:" + port);
      browser.retype("user", "pia");
      browser.type("password", PASSWORD);
      browser.click("Log in");
      browser.see("Logged in as pia");
      changeOwnPassword(PASSWORD, "through the proxy");
      browser.click("Log out");
      browser.await("//button[. = 'Log in']");
    }
    assertThat(logsIn("pia", "through the proxy")).isTrue();
    assertThat(admin.does("GET /api/audit?rows=9&kind=LOGGED_OUT").body()).contains("User:pia");
  }

  @Test
  void aStaleDialogRemovesNothing() throws Exception {
    newUser("carl", "GUEST");
    logInAs("admin", adminsPassword());
    openDialog("carl", "Remove…");
    browser.see("Role: Guest");
    addAcl("carl", "*", AclPermissionType.DENY, "wages");

    browser.confirm("Remove");

    browser.see("was changed meanwhile");
    assertThat(logsIn("carl", PASSWORD)).isTrue();
  }

  @Test
  void aUserWhoGetsInAnotherWayGainsNothingByHisRemoval() throws Exception {
    admin.does("POST /api/users/pat {'role':'DEVELOPER'}");
    admin.does("POST /api/acls " + acl("*", "WRITE", "*"));
    try {
      logInAs("admin", adminsPassword());
      openDialog("pat", "Remove…");
      browser.see("goes on working");
      browser.submit("Remove");

      assertThat(aclsOf("pat"))
          .contains("DENY WRITE TOPIC _schemas")
          .allMatch(it -> it.startsWith("DENY"));
      assertThat(admin.asks("POST /api/users/* {'role':'GUEST'}").body()).contains("all users");
    } finally {
      admin.does("POST /api/acls/delete " + acl("*", "WRITE", "*"));
    }
  }
}
