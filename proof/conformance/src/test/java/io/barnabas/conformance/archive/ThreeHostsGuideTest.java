package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs three brokers in separate network namespaces, each with the shipped config file plus the two
 * lines that setup guides add. Needs root and iproute2. All processes end with the PID namespace.
 */
@Tag("long")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ThreeHostsGuideTest {
  private static final String GUIDE =
"""
mount -t tmpfs none /run
ip link set lo up
ip link add lan type bridge
ip address add 10.0.0.9/24 dev lan
ip link set lan up
export KAFKA_OPTS=-XX:TieredStopAtLevel=1

mkdir -p conf
{ printf '\\357\\273\\277'; grep -v '^#\\|^clientPortAddress' "$1"; } > conf/zoo.cfg
bin/zkServer.sh start
for n in 1 2 3; do
  ip netns add node$n
  ip link add name to$n type veth peer name eth0 netns node$n
  ip link set to$n master lan up
  ip -n node$n address add 10.0.0.$n/24 dev eth0
  ip -n node$n link set lo up
  ip -n node$n link set eth0 up
  { cat config/server.properties; echo broker.id=$n; echo zookeeper.connect=10.0.0.9:2181; } > $n.properties
  nsenter --net=/run/netns/node$n bin/kafka-server-start.sh $n.properties --override=log.dirs=data/$n > $n.out 2>&1 &
  until grep -qs 'is ready' $n.out; do kill -0 $!; sleep 0.2; done
done

bin/kafka-topics.sh --bootstrap-server 10.0.0.3:9092 --create --topic t --replica-assignment 1:2:3 --config min.insync.replicas=3
echo replicated | bin/kafka-console-producer.sh --bootstrap-server 10.0.0.2:9092 --topic t
(cd /; "$OLDPWD/bin/kafka-server-stop.sh" --node-id=3)
wait $! || true
bin/kafka-console-consumer.sh --bootstrap-server 10.0.0.2:9092 --topic t --partition 0 --offset 0 --max-messages 1 > read
bin/zkServer.sh stop >> read
""";

  @Test
  void brokerIdAndZooKeeperConnectMakeACluster(@TempDir Path folder) throws IOException {
    Terminal terminal = Terminal.withSharedRuntime(folder, Map.of());
    Files.writeString(folder.resolve("guide"), GUIDE);
    Path sample = Archive.checkout().home().resolve("conf/zoo_sample.cfg");

    terminal
        .begin(
            "unshare --net --mount --pid --fork --kill-child --mount-proc timeout 150 sh -e guide '"
                + sample
                + "'")
        .awaitExit(0);

    assertThat(folder.resolve("read")).hasContent("replicated\nStopping zookeeper ... STOPPED");
  }
}
