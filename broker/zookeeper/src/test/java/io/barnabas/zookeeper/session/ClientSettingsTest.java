package io.barnabas.zookeeper.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.ZooKeeperSettings;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import org.apache.zookeeper.SaslServerPrincipal;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;

class ClientSettingsTest {
  @Test
  void aServerThatIsGivenByItsAddressHasThePrincipalOfItsName() throws Exception {
    ZKClientConfig config = ClientSettings.of(ZooKeeperSettings.at("127.0.0.1:2181"));
    config.setProperty(ZKClientConfig.ZK_SASL_CLIENT_CANONICALIZE_HOSTNAME, "false");
    Method principal =
        SaslServerPrincipal.class.getDeclaredMethod(
            "getServerPrincipal", InetSocketAddress.class, ZKClientConfig.class);
    principal.setAccessible(true);

    assertThat(principal.invoke(null, nameless(), config))
        .isEqualTo("zookeeper/" + nameless().getHostName());
  }

  private static InetSocketAddress nameless() throws UnknownHostException {
    return new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 2181);
  }
}
