package io.barnabas.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HostAddressesTest {
  private static final InetAddress FIRST = InetAddress.ofLiteral("127.0.0.2");
  private static final InetAddress SECOND = InetAddress.ofLiteral("127.0.0.3");

  private volatile HostAddresses.Resolver dns = _ -> new InetAddress[] {FIRST};
  private final HostAddresses hosts = new HostAddresses(host -> dns.resolve(host));

  @Test
  void aHostKeepsItsAddressWhileLookUpsFail() throws Exception {
    assertThat(hosts.resolve("a")).isEqualTo(new HostAddresses.Found(List.of(FIRST), true));
    dns =
        host -> {
          throw new UnknownHostException(host);
        };

    assertThat(hosts.resolve("a")).isEqualTo(new HostAddresses.Found(List.of(FIRST), false));
    assertThatThrownBy(() -> hosts.resolve("b")).isInstanceOf(UnknownHostException.class);
  }

  @Test
  void aLookUpThatHangsHoldsNobodyAndItsResultIsKept() throws Exception {
    hosts.resolve("a");
    CompletableFuture<InetAddress[]> response = new CompletableFuture<>();
    dns = _ -> response.join();

    assertThat(hosts.resolve("a")).isEqualTo(new HostAddresses.Found(List.of(FIRST), false));
    response.complete(new InetAddress[] {SECOND});
    assertThat(hosts.current("a").join()).containsExactly(SECOND);
    assertThat(hosts.resolve("a").addresses()).containsExactly(SECOND);
  }
}
