package io.barnabas.broker.security.token;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.PropertiesText;
import io.barnabas.config.acl.Acls;
import io.barnabas.config.acl.UserGroups;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenGroupsTest {
  private static TokenGroups reader(String lines) {
    return new TokenGroups(
        BrokerConfig.parse(
            PropertiesText.parse(
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n"
                    + lines.replace(' ', '\n'),
                List.of()),
            new HostDefaults(1, "data")),
        "OUT",
        () -> Acls.NONE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
"""
unknown     | 'uid':'00u1'                    | ``
[]          | 'uid':'00u1'                    | sasl.oauthbearer.missing.groups.action=warn
unknown     | 'uid':'00u1'                    | sasl.oauthbearer.missing.groups.action=deny
unknown     | 'groups':null                   | sasl.oauthbearer.missing.groups.action=DENY
[]          | 'groups':[]                     | sasl.oauthbearer.missing.groups.action=deny
[Group:ops] | 'groups':['ops']                | sasl.oauthbearer.missing.groups.action=deny
[]          | 'uid':'00u1'                    | sasl.oauthbearer.missing.groups.action=deny listener.name.out.sasl.oauthbearer.missing.groups.action=ignore
[Group:ops] | 'cognito:groups':['ops']        | sasl.oauthbearer.groups.claim.name=cognito:groups
[Group:ops] | 'https://a.example/roles':'ops' | sasl.oauthbearer.groups.claim.name=https://a.example/roles
unknown     | '_claim_names':{'groups':'s'}   | sasl.oauthbearer.groups.claim.name=$.groups
unknown     | 'hasgroups':true                | sasl.oauthbearer.groups.claim.name=$.groups
""")
  void theSettingsDecideWhatATokenSays(String expected, String claims, String lines) {
    byte[] json = ("{'sub':'ann'," + claims + "}").replace('\'', '"').getBytes(UTF_8);

    UserGroups groups = reader(lines).of("a." + Base64.getUrlEncoder().encodeToString(json) + ".c");

    assertThat(groups.isComplete() ? groups.principals().toString() : "unknown")
        .isEqualTo(expected);
  }

  @Test
  void anOpaqueTokenLacksTheClaim() {
    assertThat(reader("").of("opaque")).isEqualTo(UserGroups.UNKNOWN);
    assertThat(reader("sasl.oauthbearer.missing.groups.action=warn").of("opaque"))
        .isEqualTo(UserGroups.NONE);
  }

  @Test
  void aPasswordThatAPluginExchangesForATokenLacksTheClaim() {
    String warn = "sasl.oauthbearer.missing.groups.action=warn ";
    String plugin =
        "listener.name.out.plain.sasl.server.callback.handler.class=io.strimzi.kafka.oauth.server.plain.JaasServerOauthOverPlainValidatorCallbackHandler";
    assertThat(reader(plugin).ofPlainLogin()).isEqualTo(UserGroups.UNKNOWN);
    assertThat(reader("").ofPlainLogin()).isEqualTo(UserGroups.NONE);
    assertThat(reader(warn + plugin).ofPlainLogin()).isEqualTo(UserGroups.NONE);
  }

  @Test
  void anUnknownActionIsRefused() {
    assertThatThrownBy(
            () -> reader("listener.name.out.oauthbearer.sasl.oauthbearer.missing.groups.action=no"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("missing.groups.action", "deny");
  }
}
