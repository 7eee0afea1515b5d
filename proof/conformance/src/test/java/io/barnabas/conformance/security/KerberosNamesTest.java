package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.protocol.login.KerberosNames;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.junit.jupiter.api.Test;

class KerberosNamesTest {
  private static final List<String> RULES =
      List.of(
          "DEFAULT",
          "RULE:[1:$1]",
          "RULE:[2:$1]/U",
          "RULE:[1:$1@$0]",
          "RULE:[1:$1@$0](.*@OTHER)s/@.*//L",
          "RULE:[2:$2.$1](h.*)s/n/m/g",
          "RULE:[2:$1@$0](.*@OWN)s/(.*)@.*/svc-$1/",
          "RULE:[1:$1]s/n/m//U");
  private static final List<String> PRINCIPALS =
      List.of(
          "Ann@OWN",
          "Ann@OTHER",
          "ann/host@OWN",
          "ann/host@OTHER",
          "ann/x@OWN",
          "a/b/c@OWN",
          "pc$1@OWN",
          "ann@OWN@OTHER");

  @Test
  void everyPairOfRulesGivesTheNamesThatKafkaGives() {
    for (String first : RULES) {
      for (String second : RULES) {
        KerberosNames ours = new KerberosNames(first + ", " + second, "OWN");
        for (String principal : PRINCIPALS) {
          assertThat(ours.nameOf(principal))
              .as("%s by %s,%s", principal, first, second)
              .isEqualTo(ofKafka(List.of(first, second), principal));
        }
      }
    }
  }

  private static Optional<String> ofKafka(List<String> rules, String principal) {
    KerberosShortNamer namer = KerberosShortNamer.fromUnparsedRules("OWN", rules);
    try {
      return Optional.of(namer.shortName(KerberosName.parse(principal)));
    } catch (IOException | IllegalArgumentException refused) {
      return Optional.empty();
    }
  }

  @Test
  void aWrongRuleIsNamed() {
    for (String rule : List.of("default", "RULE:[1:$2]", "RULE:[1:$1]x")) {
      assertThatThrownBy(() -> new KerberosNames(rule, "OWN")).hasMessageContaining(rule);
    }
  }
}
