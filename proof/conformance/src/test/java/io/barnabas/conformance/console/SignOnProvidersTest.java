package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.PropertiesText;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.config.oidc.OidcSettings;
import io.barnabas.console.oidc.CodeFlow;
import io.barnabas.console.oidc.CodeFlow.Identity;
import io.barnabas.protocol.login.LoginRefusedException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's row for each vendor, against a mock that behaves as the vendor documents. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SignOnProvidersTest {
  private static final String RETURN = "http://localhost:8048/sso/callback";
  private static final String BY_EMAIL = "console.oidc.sub.claim.name=email";
  private static final String ANN = "ann@example.com";

  private MockProvider provider;

  @BeforeAll
  void start() throws Exception {
    provider = new MockProvider();
  }

  @AfterAll
  void stop() {
    provider.close();
  }

  private CodeFlow flow(String... lines) throws LoginRefusedException {
    String text =
        """
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        console.oidc.issuer=%s
        console.oidc.client.id=console
        console.oidc.client.secret=%s
        %s
        """
            .formatted(provider.issuer(), MockProvider.SECRET, String.join("\n", lines));
    BrokerConfig config =
        BrokerConfig.parse(PropertiesText.parse(text, List.of()), new HostDefaults(1, "data"));
    return new CodeFlow(OidcSettings.of(config).orElseThrow(), URI.create(RETURN));
  }

  private Identity logIn(String... lines) throws Exception {
    CodeFlow.Start start = flow(lines).start();
    return flow(lines).finish(MockProvider.visit(start.url()), start.verifier());
  }

  private String groups(String... lines) throws Exception {
    return logIn(lines).groups().principals().toString();
  }

  private MockProvider cognito() {
    return provider
        .offering("openid", "email", "phone", "profile")
        .idToken("openid", "'sub':'7d8c','cognito:username':'ann','cognito:groups':['ops']")
        .idToken("email", "'email':'ann@example.com','email_verified':true");
  }

  @Test
  void cognitoGetsTheScopesThatItsClientAllows() throws Exception {
    cognito();
    assertThat(flow().start().url())
        .contains("scope=openid+profile+email&")
        .doesNotContain("response_mode");

    cognito().refusing("profile");
    assertThat(flow().start().warning()).isEmpty();
    assertThat(logIn().person()).isEqualTo(ANN);

    cognito().refusing("profile", "email");
    assertThat(logIn().person()).isEqualTo("ann");
  }

  @Test
  void chosenScopesAndTheScopeOfGroupsAreNeverDropped() throws Exception {
    cognito().refusing("profile");
    assertThat(flow("console.oidc.scopes=profile").start().warning())
        .contains("rejects the scopes \"openid profile\"", "console.oidc.scopes");
    assertThatThrownBy(() -> logIn("console.oidc.scopes=profile"))
        .hasMessageContaining("console.oidc.scopes");

    okta().refusing("groups");
    assertThat(flow().start().warning()).contains("groups", "console.oidc.scopes");
  }

  @Test
  void cognitosGroupsClaimAndAWrongRedirectUriAreNamed() throws Exception {
    cognito().returningOnlyTo(RETURN);
    assertThat(logIn().groupsAdvice()).contains("cognito:groups", "groups.claim.name");
    assertThat(groups("sasl.oauthbearer.groups.claim.name=cognito:groups"))
        .isEqualTo("[Group:ops]");

    cognito().returningOnlyTo("https://console.example.com/sso/callback");
    assertThat(flow().start().warning()).contains("with the redirect URI " + RETURN);
  }

  private MockProvider entra() {
    return provider
        .offering("openid", "profile", "email", "offline_access")
        .metadata("'subject_types_supported':['pairwise']")
        .idToken("openid", "'sub':'only-for-this-application','tid':'72f9','groups':['07dd']")
        .idToken("profile", "'oid':'c0ffee','preferred_username':'ann@example.com'")
        .idToken("email", "'email':'ann@example.com'")
        .userInfo("email", "'email':'ann@example.com'");
  }

  @Test
  void entrasSharedIssuerIsRefusedWithTheTenantsOwnAsTheRemedy() {
    String template = provider.issuer().replace("/tenant", "/{tenantid}/v2.0");
    entra().metadata("'issuer':'%s'".formatted(template));

    assertThatThrownBy(this::logIn).hasMessageContainingAll(template, "tenant ID");
    assertThatThrownBy(() -> logIn("console.oidc.issuer=" + template))
        .hasMessageContainingAll(template, "tenant ID");
  }

  @Test
  void entrasUsersHaveOneNameByTheirObjectId() throws Exception {
    entra();
    assertThat(logIn().user()).isEqualTo("only-for-this-application");
    assertThat(logIn().nameAdvice()).contains("sasl.oauthbearer.sub.claim.name to oid");

    Identity byObjectId = logIn("sasl.oauthbearer.sub.claim.name=oid");
    assertThat(byObjectId.user()).isEqualTo("c0ffee");
    assertThat(byObjectId.nameAdvice()).isEmpty();
  }

  @Test
  void entrasAddressNamesAUserOnlyIfItIsVerifiedOrTrusted() throws Exception {
    entra();
    assertThatThrownBy(() -> logIn(BY_EMAIL))
        .hasMessageContainingAll("xms_edov", "console.oidc.allow.unverified.email");
    assertThat(logIn(BY_EMAIL, "console.oidc.allow.unverified.email=true").user()).isEqualTo(ANN);

    entra().idToken("email", "'xms_edov':false");
    assertThatThrownBy(() -> logIn(BY_EMAIL)).hasMessageContaining("has not verified");

    entra().idToken("email", "'xms_edov':true");
    assertThat(logIn(BY_EMAIL).user()).isEqualTo(ANN);
  }

  private MockProvider google() {
    return provider
        .offering("openid", "email", "profile")
        .idToken("openid", "'sub':'10769150350006150715'")
        .idToken("email", "'email':'ann@example.com','email_verified':true");
  }

  @Test
  void googlesDomainAdmitsUsersAndServesAsAGroup() throws Exception {
    String domains = "console.oidc.required.claims=hd=example.com, hd=example.org";
    google();
    assertThat(logIn().groups()).isEqualTo(UserGroups.UNKNOWN);
    assertThatThrownBy(() -> logIn(domains)).hasMessageContainingAll(ANN, "hd is missing");

    google().idToken("openid", "'hd':'example.net'");
    assertThatThrownBy(() -> logIn(domains)).hasMessageContaining("hd is example.net");

    google().idToken("openid", "'hd':'example.org'");
    assertThat(groups(domains, "console.oidc.groups.claim.name=hd"))
        .isEqualTo("[Group:example.org]");
  }

  @Test
  void everyRequiredClaimCountsAlsoInAListOrInUserinfo() throws Exception {
    okta();
    assertThat(logIn("console.oidc.required.claims=groups=ops,email_verified=true").user())
        .isEqualTo("00u1");
    assertThatThrownBy(() -> logIn("console.oidc.required.claims=groups=ops,amr=mfa"))
        .hasMessageContaining("amr is [\"pwd\"]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"example.com", "hd=", "=example.com", "hd=a,,hd=b"})
  void aMalformedRequiredClaimStopsTheStart(String value) {
    assertThatThrownBy(() -> flow("console.oidc.required.claims=" + value))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("CLAIM=VALUE");
  }

  private MockProvider authentik() {
    return provider
        .offering("openid", "email", "profile")
        .metadata("'issuer':'%s/'".formatted(provider.issuer()))
        .metadata("'id_token_signing_alg_values_supported':['HS256']")
        .signingWith(MockProvider.SECRET)
        .idToken("openid", "'sub':'9f86'")
        .idToken("profile", "'preferred_username':'ann','groups':['ops']")
        .idToken("email", "'email':'ann@example.com','email_verified':false");
  }

  @Test
  void authentikMaySignWithTheClientSecret() throws Exception {
    authentik();
    assertThat(groups()).isEqualTo("[Group:ops]");
    assertThatThrownBy(() -> logIn(BY_EMAIL)).hasMessageContaining("has not verified");
  }

  @Test
  void anHmacNeedsTheClientSecretAndAnAnnouncedAlgorithm() {
    String remedy = "Select an RSA or EC signing key";
    authentik().signingWith("the-secret-of-the-realm-and-not-of-the-client");
    assertThatThrownBy(this::logIn).hasMessageContainingAll("HS256", remedy);

    authentik();
    assertThatThrownBy(() -> logIn("console.oidc.client.secret=short"))
        .hasMessageContainingAll("256 bits", remedy);

    authentik().metadata("'id_token_signing_alg_values_supported':['RS256']");
    assertThatThrownBy(this::logIn).hasMessageContainingAll("does not list", remedy);
  }

  @ParameterizedTest
  @ValueSource(strings = {"'aud':'another-client'", "'nonce':'another-login'"})
  void aTokenForAnotherLoginIsRefusedWithEitherKindOfKey(String claim) {
    authentik().idToken("openid", claim);
    assertThatThrownBy(this::logIn).hasMessageContaining("the ID token is invalid");

    entra().idToken("openid", claim);
    assertThatThrownBy(this::logIn).hasMessageContaining("the ID token is invalid");
  }

  private MockProvider adfs() {
    return provider
        .offering("openid", "profile", "email", "allatclaims", "aza", "user_impersonation")
        .metadata("'subject_types_supported':['pairwise']")
        .metadata("'access_token_issuer':'http://adfs.example.com/adfs/services/trust'")
        .idToken("openid", "'sub':'Lk9xQ2hhbm5lbA=','upn':'ann@example.com'")
        .idToken("allatclaims", "'groups':'ops','email':'ann@example.com'")
        .userInfoStatus(401);
  }

  @Test
  void adfsLogsInWithoutUserinfoAndMissesNoDenial() throws Exception {
    adfs();
    Identity plain = logIn("console.oidc.sub.claim.name=upn");
    assertThat(plain.user()).isEqualTo(ANN);
    assertThat(plain.groups()).isEqualTo(UserGroups.UNKNOWN);
    assertThat(plain.groupsAdvice()).contains("HTTP 401", "allatclaims");
    assertThatThrownBy(() -> logIn(BY_EMAIL)).hasMessageContainingAll("email", "allatclaims");

    assertThat(groups("console.oidc.scopes=allatclaims")).isEqualTo("[Group:ops]");
  }

  @Test
  void adfsWithItsDefaultResourceMissesNoDenial() throws Exception {
    adfs().userInfoStatus(200);
    assertThat(logIn().groups()).isEqualTo(UserGroups.UNKNOWN);
    assertThat(logIn().groupsAdvice()).contains("Web API", "allatclaims");
  }

  @Test
  void aRefusedTokenRequestNamesItsRemedy() {
    provider.offering("openid").withholdingTokens(401, "access_denied");
    assertThatThrownBy(this::logIn).hasMessageContaining("console.oidc.client.secret");

    cognito().withholdingTokens(400, "invalid_grant");
    assertThatThrownBy(this::logIn).hasMessageContainingAll("Log in again", "console.oidc.scopes");
  }

  @Test
  void authentiksGlobalIssuerIsRefusedWithItsRemedy() {
    provider.offering("openid").metadata("'issuer':'http://127.0.0.1/'");
    assertThatThrownBy(this::logIn).hasMessageContaining("an issuer for each application");
  }

  private MockProvider okta() {
    return provider
        .offering("openid", "email", "profile", "groups", "offline_access")
        .idToken("openid", "'sub':'00u1','amr':['pwd']")
        .idToken("email", "'email':'ann@example.com'")
        .userInfo("email", "'email':'ann@example.com','email_verified':true")
        .userInfo("groups", "'groups':['ops']");
  }

  @Test
  void userinfoCompletesOktasThinIdToken() throws Exception {
    okta();
    assertThat(groups(BY_EMAIL)).isEqualTo("[Group:ops]");

    okta().idToken("groups", "'groups':['ops']");
    assertThat(logIn(BY_EMAIL).user()).isEqualTo(ANN);

    okta().userInfoStatus(503);
    assertThatThrownBy(this::logIn).hasMessageContaining("groups are unknown");
  }

  @Test
  void auth0SendsGroupsOnlyUnderAName() throws Exception {
    provider
        .offering("openid", "profile", "email", "offline_access")
        .metadata("'issuer':'%s/'".formatted(provider.issuer()))
        .metadata("'id_token_signing_alg_values_supported':['HS256','RS256','PS256']")
        .idToken("openid", "'sub':'auth0|5f7c','https://example.com/groups':['ops']");

    assertThat(logIn().groupsAdvice()).contains("https://example.com/groups");
    assertThat(logIn("sasl.oauthbearer.missing.groups.action=deny").groups())
        .isEqualTo(UserGroups.UNKNOWN);
    assertThat(groups("sasl.oauthbearer.groups.claim.name=https://example.com/groups"))
        .isEqualTo("[Group:ops]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"required.claim", "require.claims", "requred.claims"})
  void aMisspeltRestrictionStopsTheStart(String name) {
    assertThatThrownBy(() -> flow("console.oidc." + name + "=hd=example.com"))
        .hasMessageContaining("Write console.oidc.required.claims");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sasl.oauthbearer.missing.groups.action=deny",
        "listener.name.people.oauthbearer.sasl.oauthbearer.missing.groups.action=deny"
      })
  void theExemptionOfAListenerForServicesDoesNotReachTheConsole(String denial) throws Exception {
    provider.offering("openid").idToken("openid", "'sub':'ann'");
    String listeners =
        """
        listeners=SERVICES://:9092,PEOPLE://:9094
        listener.security.protocol.map=SERVICES:SASL_PLAINTEXT,PEOPLE:SASL_PLAINTEXT
        inter.broker.listener.name=SERVICES
        sasl.oauthbearer.expected.issuer=%s
        listener.name.services.oauthbearer.sasl.oauthbearer.missing.groups.action=ignore
        """
            .formatted(provider.issuer());

    assertThat(logIn(listeners, denial).groups()).isEqualTo(UserGroups.UNKNOWN);
    assertThat(logIn(listeners, "sasl.oauthbearer.missing.groups.action=warn").groups())
        .isEqualTo(UserGroups.NONE);
  }
}
