package io.barnabas.cli.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.ClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From a file of hosts to each node's settings. */
class NodeSettingsTest {
  private final Map<String, Installation> installed = new HashMap<>();

  @TempDir Path folder;

  private List<Installation> distribute(String common, String... lines) {
    TextFile file = new TextFile(folder.resolve("hosts"));
    try {
      Files.write(file.path(), List.of(lines));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<Seat> seats = Seat.ofAll(new HostsFile(file).read().stream().map(this::found).toList());
    List<Installation> nodes =
        seats.stream().map(new NodeSettings(common, seats, new Ensemble(seats, ""))::of).toList();
    nodes.forEach(node -> installed.put(node.host().name(), node));
    return nodes;
  }

  private Installation found(Host host) {
    Installation known = installed.get(host.name());
    return new Installation(host, Map.of(), known == null ? "" : known.settings());
  }

  @Test
  void addingAndRemovingHostsKeepsACommentInAnotherEncoding() throws IOException {
    Charset gbk = Charset.forName("GBK");
    Path file = Files.writeString(folder.resolve("hosts"), "# 北京\na # 上海\nb\n", gbk);
    HostsFile hosts = new HostsFile(new TextFile(file));
    hosts.add("c");
    hosts.remove(Host.parse("b"));
    assertThat(Files.readAllLines(file, gbk)).containsExactly("# 北京", "a # 上海", "c");
  }

  @Test
  void eachNodeHasItsIdAndAddresses() {
    List<Installation> nodes =
        distribute(
            "broker.id=0\nhost.name=localhost\nport=7000",
            "# ours",
            "me@a broker.rack=r # first",
            "",
            "10.0.0.2",
            "fd00::3",
            "d");

    assertThat(nodes).extracting(Installation::id).containsExactly(1, 2, 3, 4);
    assertThat(nodes)
        .extracting(it -> it.address().orElseThrow())
        .containsExactly("a:7000", "10.0.0.2:7000", "[fd00::3]:7000", "d:7000");
    assertThat(nodes).allSatisfy(it -> assertThat(it.config().warnings()).isEmpty());
    assertThat(nodes.getFirst().setting("listeners"))
        .isEqualTo("PLAINTEXT://:7000,CONTROLLER://:7001");
    assertThat(nodes.getFirst().config().rack()).isEqualTo("r");
    assertThat(nodes.getLast().setting("controller.quorum.bootstrap.servers"))
        .isEqualTo("a:7001,10.0.0.2:7001,[fd00::3]:7001");
  }

  @Test
  void nodesKeepTheirIdsAndANewOneTakesAVacantVote() {
    String ofB = distribute("port=7000", "a", "b broker.rack=r", "c", "d").get(1).settings();

    List<Installation> nodes = distribute(ofB, "e", "d", "c", "b");

    assertThat(nodes).extracting(Installation::id).containsExactly(5, 4, 3, 2);
    assertThat(nodes)
        .extracting(Installation::isController)
        .containsExactly(true, false, true, true);
    assertThat(nodes.getFirst().config().rack()).isNull();
    assertThat(nodes.getFirst().address()).contains("e:7000");
    assertThatThrownBy(() -> distribute("", "b node.id=9")).hasMessageContaining("b is node 2");
  }

  @Test
  void nobodyJoinsANodeThatIsAClusterByItself() {
    installed.put("a", new Installation(Host.parse("a"), Map.of(), "port=7000"));
    assertThatThrownBy(() -> distribute("", "a", "b")).hasMessageContaining("a cluster by itself");
  }

  @Test
  void aControllerMayBeNothingElse() {
    assertThat(distribute("", "a process.roles=controller", "b"))
        .extracting(it -> it.setting("listeners"))
        .containsExactly("CONTROLLER://:9093", "PLAINTEXT://:9092");
  }

  @Test
  void markedHostsAreTheZooKeeperForGood() {
    List<Installation> nodes =
        distribute("zookeeper.connect=localhost:2181/kafka", "a zookeeper", "b");

    assertThat(nodes)
        .noneMatch(Installation::isController)
        .extracting(it -> it.setting("zookeeper.connect"))
        .containsOnly("a:2181/kafka");
    assertThatThrownBy(() -> distribute("", "a zookeeper", "c zookeeper"))
        .hasMessageContaining("c is not in");
    assertThatThrownBy(() -> distribute("", "a", "b")).isInstanceOf(ClientException.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'# none'|names no host",
        "a;me@a|line 2: a is named twice",
        "a b|write one host a line",
        "-oProxyCommand=x|is not of the form",
        "a:9092|is not of the form",
        "a node.id=x|is not a number",
        "a node.id=1;b node.id=1|both have the id 1",
        "a num.partitions=many|num.partitions",
        "a process.roles=broker|no host is a controller"
      })
  void aBadFileIsRefused(String lines, String complaint) {
    assertThatThrownBy(() -> distribute("", lines.split(";")))
        .isInstanceOf(ClientException.class)
        .hasMessageContaining(complaint);
  }
}
