package io.barnabas.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClusterConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.PropertiesText;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.mirror.LinkChange;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import io.barnabas.protocol.mirror.MirrorCommand.Alter;
import io.barnabas.protocol.mirror.MirrorCommand.Create;
import io.barnabas.protocol.mirror.MirrorCommand.Delete;
import io.barnabas.protocol.mirror.MirrorCommand.NoteAcls;
import io.barnabas.protocol.mirror.MirrorCommand.Pin;
import io.barnabas.protocol.mirror.MirrorCommand.Start;
import io.barnabas.protocol.mirror.MirrorWire;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorLinkCommandsTest extends MirrorFixture {
  private static final String JAAS =
      "PlainLoginModule required username=\"a\" password=\"s3cr3t\";";

  private static Alter set(String lines) {
    return new Alter(PropertiesText.parse(lines.replace(" & ", "\n"), List.of()), List.of());
  }

  @Test
  void aLinkMovesProducerIdsOutOfTheSourcesRange() {
    assertThat(image().nextProducerId()).isBetween(1L << 40, 1L << 48);
    send("old.2", new Create(SETTINGS));
    assertThat(MirrorLink.all(image()))
        .extracting(MirrorLink::sharesProducerIds)
        .containsExactly(false, true);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      bootstrap.servers=a:s3cr3t@localhost:1 | host:port
      bootstrap.servers=localhost:65536 | host:port
      bootstrap.servers= | host:port
      mirror.topic.include=a | did you mean mirror.topics.include
      mirror.topics.include=( | Invalid regular expression
      mirror.groups.exclude=((a{999}){999}){999} | too large
      mirror.throttle.bytes.per.second=0 | must be a number
      mirror.sync.interval.ms=soon | must be a number
      mirror.acls.enable=yes | true or false
      @source.cluster.id=x | name has only
      security.protocol=TLS | must be PLAINTEXT
      sasl.password=s3cr3t | Unknown mirror setting
      ssl.key.password=[hidden] | real value
      ssl.key.password=${file:broker.properties:s3cr3t} | no config providers
      ssl.keystore.location=broker.pem | key file on the brokers
      sasl.oauthbearer.token.endpoint.url=file:token | mirror.config.dir
      sasl.client.callback.handler.class=com.acme.Own | choose a plugin
      security.protocol=SASL_SSL | Others use
      security.protocol=SASL_SSL & sasl.mechanism=PLAIN | needs sasl.jaas.config
      security.protocol=SASL_SSL & sasl.mechanism=PLAIN & sasl.jaas.config=s3cr3t s3cr3t | be read
      mirror.security.file=../server.properties | without a path
      mirror.security.file=a & security.protocol=SSL | not both
      """)
  void badSettingsAreRefused(String settings, String words) {
    refused(set(settings), words);
  }

  @Test
  void aClientsPropertiesWorkAndItsPasswordStaysWithItsServers() {
    long revision = old().revision();
    Alter login =
        set(
            "security.protocol=SASL_SSL & sasl.mechanism=PLAIN & basic.auth.user.info=s3cr3t & sasl.jaas.config="
                + JAAS);
    run(login);
    assertThat(old().revision()).isGreaterThan(revision);
    assertThat(old().describe().ignoredSettings()).containsExactly("basic.auth.user.info");
    assertThat(List.of(login, old(), old().describe()).toString()).doesNotContain("s3cr3t");
    refused(set("bootstrap.servers=localhost:2"), "again");
    refused(set("security.protocol=SASL_PLAINTEXT"), "again");
    run(set("bootstrap.servers=SASL_SSL://[::1]:2 & sasl.jaas.config=" + JAAS));
    assertThat(old().bootstrapServers())
        .containsExactly(InetSocketAddress.createUnresolved("::1", 2));
    refused(new Create(SETTINGS), "exists with other settings");
  }

  @Test
  void aNameIsNoPattern() {
    run(set("mirror.topics.include=a.b, x{1,2} & mirror.topics.exclude=x"));
    assertThat(Stream.of("a.b", "a-b", "x", "xx", "xxx").filter(old().topics()))
        .containsExactly("a.b", "xx");
    refused(new Start(List.of("x")), "mirror.topics.exclude");
  }

  @Test
  void theSourceCanChangeOnlyWhileNothingIsCopied() {
    run(set("bootstrap.servers=localhost:2"));
    Pin other = new Pin(old().revision(), "other");
    refused(other, "copies the cluster their id");
    deleteOrders();
    run(set("bootstrap.servers=localhost:3"));
    refused(other, "changed meanwhile");
    assertThat(mirror("ordinals", 1)).contains("not reached its source");
    run(new Pin(old().revision(), "other"));
  }

  @Test
  void aDeletedTopicStaysAwayUntilItIsStartedAgain() {
    deleteOrders();
    assertThat(old().topics()).rejects("orders").accepts("ordinals");
    assertThat(mirror("orders", 1)).contains("was deleted here");
    run(new Start(List.of("orders")));
    assertThat(mirror("orders", 1)).isNull();
  }

  @Test
  void aStoredFeatureLevelEndsWithTheLastLink() {
    deleteOrders();
    var level = new FeatureLevelRecord().name("barnabas.mirroring");
    ImageDelta stored = new ImageDelta(image());
    stored.replay(level.featureLevel((short) 1));
    ClusterConfig alone = BrokerConfig.parse(Map.of(), new HostDefaults(1, "data")).cluster();

    assertThat(new LinkChange(stored.apply(), alone, "old", 0).delete())
        .contains(level.featureLevel((short) 0));
  }

  @Test
  void linksAndNodesThatCantMirrorExcludeEachOther() {
    assertThat(cluster.run(ControllerFixture.registration(2)).errorCode())
        .isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
    refused(new Delete(), "[orders]");
    deleteOrders();
    run(new Delete());
    assertThat(image().state()).isEmpty();
    refused(set("acks=1"), "No mirror is named old");
    cluster.registerBrokers(2);
    refused(new Create(SETTINGS), "The nodes [2]");
  }

  @Test
  void linksAndTheirAclsAreBounded() {
    long revision = old().revision();
    List<Long> hashes = new Random(1).longs(20_000).boxed().toList();
    run(new NoteAcls(hashes, List.of()));
    assertThat(old().copiedAcls()).isEqualTo(Set.copyOf(hashes));
    refused(new NoteAcls(List.of(1L), List.of()), "at most 20000");
    run(new NoteAcls(List.of(1L), hashes));
    assertThat(old().copiedAcls()).containsExactly(1L);
    assertThat(old().revision()).isEqualTo(revision);
    IntStream.range(1, 100).forEach(it -> send("m" + it, new Create(SETTINGS)));
    assertThatThrownBy(() -> send("more", new Create(SETTINGS)))
        .hasMessageContaining("at most 100");
    assertThatThrownBy(() -> send("old/x", new Create(SETTINGS))).hasMessageContaining("name");
    Alter large = set("mirror.groups.include=" + "g".repeat(32_000));
    assertThatThrownBy(() -> IntStream.range(1, 30).forEach(it -> send("m" + it, large)))
        .hasMessageContaining("all mirrors may take");
  }

  @Test
  void ordinaryRequestsNeitherSetNorDropTheState() {
    var before = image().state();
    assertThat(before).hasSize(2);
    before.forEach(
        (resource, stored) -> {
          cluster.run(
              new Command.AlterConfigs(
                  new AlterConfigsRequest()
                      .resources(
                          List.of(
                              new AlterConfigsRequest.AlterConfigsResource()
                                  .resourceType(resource.type().id())
                                  .resourceName(resource.name())))));
          for (byte operation = 0; operation < 4; operation++) {
            var change =
                new IncrementalAlterConfigsRequest.AlterableConfig()
                    .name(stored.firstKey())
                    .configOperation(operation)
                    .value("1");
            cluster.run(
                new Command.IncrementalAlterConfigs(
                    new IncrementalAlterConfigsRequest()
                        .resources(
                            List.of(
                                new IncrementalAlterConfigsRequest.AlterConfigsResource()
                                    .resourceType(resource.type().id())
                                    .resourceName(resource.name())
                                    .configs(List.of(change))))));
          }
        });
    cluster.create(ControllerFixture.topic("copy", orders().stored()));
    cluster.run(
        new Command.IncrementalAlterConfigs(
            MirrorWire.request("dry", new Create(SETTINGS)).validateOnly(true)));
    assertThat(image().state()).isEqualTo(before);
    assertThat(image().configs()).isEmpty();
  }
}
