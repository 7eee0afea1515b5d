package io.barnabas.console.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.oidc.ClaimRules;
import io.barnabas.config.oidc.MissingGroups;
import io.barnabas.protocol.login.LoginRefusedException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UserClaimsTest {
  private static final ClaimRules BY_EMAIL =
      new ClaimRules("email", "", "", MissingGroups.WARN, Map.of(), false);

  private static UserClaims verifiedBy(String issuer, String address) {
    return new UserClaims(
        BY_EMAIL, Map.of("iss", issuer, "email", address, "email_verified", true));
  }

  @Test
  void googleVouchesOnlyForTheAddressesThatItHosts() throws LoginRefusedException {
    String google = "https://accounts.google.com";
    UserClaims atWork = verifiedBy(google, "ann@example.com");

    assertThatThrownBy(atWork::checkedName).hasMessageContaining("personal Google account");
    assertThat(atWork.with(Map.of("hd", "example.com")).checkedName()).isEqualTo("ann@example.com");
    assertThat(verifiedBy(google, "ann@gmail.com").checkedName()).isEqualTo("ann@gmail.com");
    assertThat(verifiedBy("https://login.example.com", "ann@example.com").checkedName())
        .isEqualTo("ann@example.com");
  }

  @Test
  void userinfoVerifiesOnlyTheSameAddressAndNeverOverridesTheIdToken()
      throws LoginRefusedException {
    Map<String, Object> userInfo = Map.of("email", "ann@example.com", "email_verified", "true");
    UserClaims same = new UserClaims(BY_EMAIL, Map.of("email", "ann@example.com"));
    UserClaims other = new UserClaims(BY_EMAIL, Map.of("email", "boss@example.com"));
    UserClaims unverified =
        new UserClaims(BY_EMAIL, Map.of("email", "ann@example.com", "email_verified", false));

    assertThat(same.with(userInfo).checkedName()).isEqualTo("ann@example.com");
    assertThatThrownBy(other.with(userInfo)::checkedName).hasMessageContaining("does not say");
    assertThatThrownBy(unverified.with(userInfo)::checkedName)
        .hasMessageContaining("has not verified");
  }
}
