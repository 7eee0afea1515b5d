package io.barnabas.cli;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.SSLSocket;

/** Finds the admin credentials that {@code barnabas secure} wrote into this installation. */
public final class OwnLogin {
  private static final int TIMEOUT_MS = 10_000;

  private OwnLogin() {}

  /**
   * Returns the admin client settings if any of the servers has a certificate from this
   * installation's CA, and otherwise an empty map.
   */
  public static Map<String, String> at(String servers) {
    Path file =
        Path.of(
            System.getProperty("barnabas.home", "."), "config", "security", "client.properties");
    if (!Files.isReadable(file)) {
      return Map.of();
    }
    Map<String, String> settings = ClientProperties.load(file).values();
    TlsSettings tls = TlsSettings.from(settings::get);
    boolean isOwn =
        tls.trusted().certificates() != null
            && ClientConfig.of(servers, "barnabas-cli").bootstrapServers().stream()
                .anyMatch(server -> isCertified(server, JdkTls.load(tls)));
    return isOwn ? settings : Map.of();
  }

  private static boolean isCertified(BrokerAddress server, JdkTls tls) {
    try (SSLSocket socket = (SSLSocket) tls.socketFactory().createSocket()) {
      socket.connect(new InetSocketAddress(server.host(), server.port()), TIMEOUT_MS);
      socket.setSoTimeout(TIMEOUT_MS);
      socket.startHandshake();
      return true;
    } catch (IOException another) {
      return false;
    }
  }
}
