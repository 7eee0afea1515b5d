package io.barnabas.broker.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.PropertiesText;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.HostPattern;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.config.oidc.OidcSettings;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which ACLs apply to a single sign-on user, beside listeners whose users are not listed. */
class SignOnNamesTest {
  private static final UserGroups DEVS =
      new UserGroups(Set.of(Principal.parse("Group:devs")), true);

  private ClusterImage image = ClusterImage.empty("");

  private static BrokerConfig config(String protocol, String lines) {
    Map<String, String> settings =
        PropertiesText.parse(
            """
            node.id=1
            listeners=IN://:1,OUT://:2
            inter.broker.listener.name=IN
            listener.security.protocol.map=IN:PLAINTEXT,OUT:%s
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            console.oidc.issuer=https://login.example.com
            console.oidc.client.id=console
            console.oidc.client.secret=secret
            %s
            """
                .formatted(protocol, lines.replace(' ', '\n')),
            List.of());
    return BrokerConfig.parse(settings, new HostDefaults(1, "data"));
  }

  private ConsoleAccounts accounts(String protocol, String lines) {
    return new ConsoleAccounts(config(protocol, lines), () -> image, BootstrapUsers.NONE);
  }

  private void replay(Message record) {
    ImageDelta delta = new ImageDelta(image);
    delta.replay(record);
    image = delta.apply();
  }

  private void addAcl(String principal, String topic, boolean allows) {
    replay(
        new Acl(
                new ResourcePattern(ResourceType.TOPIC, topic, false),
                Principal.parse(principal),
                HostPattern.of("*"),
                Operation.READ,
                allows)
            .toRecord(new Uuid(1, image.acls().byId().size())));
  }

  private static List<String> readable(ConsoleAccounts accounts, String user) {
    return Stream.of("own", "team", "public", "denied")
        .filter(
            it ->
                accounts
                    .permitOfSignOn(user, DEVS, "127.0.0.1")
                    .allows(Operation.READ, ResourceType.TOPIC, it))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
ann             | true  | SSL | ssl.client.auth=required
ann@example.com | true  | SSL | ssl.client.auth=requested
Lk9xQ2hhbm5lbA= | true  | SSL | ssl.client.auth=required
CN=orders,O=x   | false | SSL | ssl.client.auth=required
CN=orders,O=x   | true  | SSL | ssl.client.auth=none
ann             | false | SSL | ssl.client.auth=required ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/,DEFAULT
ann             | false | SSL | ssl.client.auth=required listener.name.out.ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/
sso-ann         | true  | SSL | ssl.client.auth=required ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/ console.oidc.user.prefix=sso-
ann             | false | SSL | listener.name.out.principal.builder.class=com.acme.Names
ann             | true  | SASL_SSL | sasl.enabled.mechanisms=SCRAM-SHA-256 listener.name.out.ssl.client.auth=required
ann             | true  | SASL_SSL | sasl.enabled.mechanisms=OAUTHBEARER sasl.oauthbearer.expected.issuer=https://login.example.com
ann             | false | SASL_SSL | sasl.enabled.mechanisms=OAUTHBEARER sasl.oauthbearer.expected.issuer=https://other.example.com
ann             | false | SASL_SSL | sasl.enabled.mechanisms=PLAIN listener.name.out.plain.sasl.server.callback.handler.class=com.acme.Ldap
""")
  void anAllowAclTakesNothingAwayAndAppliesUnlessTheNameMayBeShared(
      String user, boolean applies, String protocol, String lines) {
    ConsoleAccounts accounts = accounts(protocol, lines);
    addAcl("Group:devs", "team", true);
    addAcl("Group:devs", "denied", true);
    addAcl("User:*", "public", true);
    addAcl("User:" + user, "denied", false);
    assertThat(readable(accounts, user)).containsExactly("team", "public");
    assertThat(accounts.listenerSharingAclsOf(user)).isEmpty();

    addAcl("User:" + user, "own", true);

    assertThat(accounts.isLocalName(user)).isFalse();
    assertThat(readable(accounts, user))
        .isEqualTo(applies ? List.of("own", "team", "public") : List.of("team", "public"));
    assertThat(accounts.listenerSharingAclsOf(user))
        .isEqualTo(applies ? Optional.empty() : Optional.of("OUT"));
  }

  @Test
  void noKerberosUserHasAnAddressForAName() {
    BrokerConfig config = config("SASL_SSL", "sasl.enabled.mechanisms=GSSAPI");
    UnlistedUsers users = new UnlistedUsers(config, OidcSettings.of(config).orElseThrow());

    assertThat(users.listenerThatMayHave("ann")).contains("OUT");
    assertThat(users.listenerThatMayHave("ann@example.com")).isEmpty();
  }

  /** An authorizer plugin that is loaded, but never asked. */
  public static final class Unasked implements Authorizer {
    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public Map<Endpoint, CompletionStage<Void>> start(AuthorizerServerInfo info) {
      return Map.of();
    }

    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext who, List<Action> all) {
      return List.of();
    }

    @Override
    public List<CompletionStage<AclCreateResult>> createAcls(
        AuthorizableRequestContext who, List<AclBinding> all) {
      return List.of();
    }

    @Override
    public List<CompletionStage<AclDeleteResult>> deleteAcls(
        AuthorizableRequestContext who, List<AclBindingFilter> all) {
      return List.of();
    }

    @Override
    public List<AclBinding> acls(AclBindingFilter filter) {
      return List.of();
    }

    @Override
    public void close() {}
  }

  @Test
  void anAuthorizerPluginNeverGetsANameThatMayBeShared() {
    String lines = "ssl.client.auth=required authorizer.class.name=" + Unasked.class.getName();
    addAcl("User:ann", "own", true);
    addAcl("User:CN=orders", "own", true);
    try (Plugins plugins = Plugins.load(config("SSL", lines), (_, _) -> Optional.empty())) {
      var users = new PluginAccounts(accounts("SSL", lines), List.of(), plugins, Optional.empty());

      assertThat(users.isLocalName("CN=orders")).isTrue();
      assertThat(users.isLocalName("ann")).isFalse();
    }
  }

  @Test
  void clientCertificatesThatAreTurnedOnAtRunTimeCount() {
    ConsoleAccounts accounts = accounts("SSL", "");
    addAcl("User:CN=orders", "own", true);
    assertThat(readable(accounts, "CN=orders")).containsExactly("own");

    replay(
        new ConfigRecord()
            .resourceType((byte) 4)
            .resourceName("1")
            .name("listener.name.out.ssl.client.auth")
            .value("required"));

    assertThat(readable(accounts, "CN=orders")).isEmpty();
  }

  @Test
  void anEmptyPatternLeavesTheConsoleNoUsersAndAWrongOneIsRefused() {
    assertThat(accountsWith("").mayManage("ann")).isTrue();
    assertThat(accountsWith("console.users.pattern=").mayManage("ann")).isFalse();
    assertThatThrownBy(() -> accountsWith("console.users.pattern=*"))
        .hasMessageContaining("console.users.pattern");
  }

  private ConsoleAccounts accountsWith(String line) {
    return new ConsoleAccounts(config("PLAINTEXT", line), () -> image, BootstrapUsers.NONE);
  }
}
