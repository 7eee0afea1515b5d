package io.barnabas.security.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxiesTest {
  private final Properties properties = new Properties();
  private final Map<String, String> environment = new HashMap<>();

  private Optional<ForwardProxy> find(String url) {
    return new Proxies(() -> properties, environment).find(URI.create(url));
  }

  @ParameterizedTest
  @CsvSource({
    "HTTPS_PROXY=a:1 HTTP_PROXY=b:2, https://store, a:1",
    "HTTPS_PROXY=a:1 HTTP_PROXY=b:2, http://store, b:2",
    "HTTP_PROXY=b:2, https://store, ''",
    "HTTPS_PROXY=a:1, http://store, ''",
    "HTTPS_PROXY=a:1 https_proxy=c:3, https://store, c:3",
    "HTTPS_PROXY=a:1 https_proxy=, https://store, a:1",
    "HTTPS_PROXY=a:1 no_proxy=other NO_PROXY=store, https://store, a:1",
    "HTTPS_PROXY=a:1 https.proxyHost=j, https://store, j:443",
    "http.proxyHost=j http.proxyPort=8, http://store, j:8",
    "http.proxyHost=j, https://store, ''",
    "https.proxyHost=j NO_PROXY=*, https://store, j:443",
    "https.proxyHost=j http.nonProxyHosts=x|*.corp, https://s3.corp, ''",
    "https.proxyHost=j http.nonProxyHosts=corp, https://s3.corp, j:443",
    "HTTPS_PROXY=a:1 http.nonProxyHosts=10.*, https://10.1.2.3, ''",
    "HTTP_PROXY=a:1, http://localhost:9000, ''",
    "HTTP_PROXY=a:1, http://[::1]:9000, ''",
    "HTTP_PROXY=localhost:1, http://127.0.0.1:9000, localhost:1",
    "HTTP_PROXY=https://b:2, http://store, b:2",
    "HTTPS_PROXY=https://a:1, https://store, ''",
    "HTTPS_PROXY=socks5://me:x@a:1, https://store, ''",
    "HTTPS_PROXY=a:99999, https://store, ''"
  })
  void theSchemeChoosesTheProxy(String settings, String url, String proxy) {
    for (String setting : settings.split(" ", -1)) {
      String[] pair = setting.split("=", 2);
      if (pair[0].contains(".")) {
        properties.setProperty(pair[0], pair[1]);
      } else {
        environment.put(pair[0], pair[1]);
      }
    }
    assertThat(find(url).map(it -> it.host() + ":" + it.port()).orElse("")).isEqualTo(proxy);
  }

  @ParameterizedTest
  @CsvSource({
    "*, s3.example.com, true",
    "example.com, example.com, true",
    "example.com, bucket.s3.Example.COM, true",
    "example.com, badexample.com, false",
    ".example.com, s3.example.com., true",
    ".example.com, example.com, true",
    "*.example.com, s3.example.com, true",
    "'a.test, example.com ,b.test', example.com, true",
    "example.com:443, example.com, true",
    "example.com:9000, example.com, false",
    "10.0.0.0/8, 10.9.8.7, true",
    "172.16.0.0/12, 172.32.0.1, false",
    "10.0.0.0/8, 10.example.com, false",
    "0.0.1, 10.0.0.2, false",
    "10.0.0.1, 110.0.0.1, false",
    "10.0.0.1:9000, 10.0.0.1:9000, true",
    "fd12::1, [fd12:0::1], true",
    "[fd12::1]:443, [fd12::1], true",
    "fd12::/16, [fd12::9], true",
    "::/0, 10.0.0.1, false",
    "'(,\\E,a:b:c,1.2.3.4/999,/,.,:', example.com, false"
  })
  void noProxyListsDomainsAddressesAndRanges(String list, String server, boolean isDirect) {
    environment.put("https_proxy", "proxy:3128");
    environment.put("NO_PROXY", list);
    assertThat(find("https://" + server).isEmpty()).isEqualTo(isDirect);
  }

  @ParameterizedTest
  @CsvSource({
    "http://my_proxy/, my_proxy, 80, '', ''",
    "' HTTP://[fd12::1]:3128 ', fd12::1, 3128, '', ''",
    "http://CORP%5Cme:p%40ss+%C3%A4@proxy:1, proxy, 1, CORP\\me, p@ss+ä",
    "me@corp:1@0%:/#@proxy:1, proxy, 1, me@corp, 1@0%:/#",
    "http://token@proxy:1, proxy, 1, token, ''"
  })
  void aUrlMayHaveALogin(String url, String host, int port, String user, String password) {
    environment.put("HTTPS_PROXY", url);
    assertThat(find("https://store"))
        .contains(new ForwardProxy(host, port, user, password, "HTTPS_PROXY"))
        .get()
        .hasToString("the proxy " + host + ":" + port + " of HTTPS_PROXY");
  }

  /** Tests only the choice of proxy; no connection is made. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "169.254.169.254",
        "169.254.170.2",
        "[fd00:ec2::254]",
        "metadata.google.internal.",
        "100.100.100.200"
      })
  void noMetadataServerHasAProxy(String host) {
    properties.setProperty("http.proxyHost", "localhost");
    assertThat(find("http://" + host)).isEmpty();
  }
}
