package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.release.PreviousRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the manual's page on containers under real Docker and Compose. */
@Tag("long")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ContainerPageTest {
  private static final String STARTED = "Kafka Server started";
  private static final String VOLUME = "-v barnabas-security:/opt/barnabas/config/security";
  private static final String RUN = "docker run -d --name barnabas -p 9092:9092 ";
  private static final String REMOVE = "docker stop barnabas; docker rm barnabas";
  private static final String ADMIN = " -F security/kcat.conf";
  private static final String WRITE = "echo hello | kcat -b localhost:9092 -m 60 -P -t letters";
  private static final String READ = "timeout 120 kcat -b localhost:9092 -m 60 -C -t letters -eq";

  private Docker docker;

  @BeforeAll
  void buildImages(@TempDir Path folder) throws Exception {
    docker = Docker.start(folder);
    docker.buildPreviousRelease("previous");
    docker.buildRelease(PreviousRelease.FIRST_WITH_SCHEDULING, "release-050");
    docker.box().output("docker tag barnabas present");
  }

  @AfterAll
  void stopDocker() {
    if (docker != null) {
      docker.close();
    }
  }

  @BeforeEach
  void startAfresh() {
    docker.clear();
    docker
        .box()
        .output(
            "docker tag present barnabas; rm -rf /data/home; mkdir /data/home; ln -s '%s/examples' /data/home"
                .formatted(Docker.CHECKOUT));
  }

  @Test
  void oneContainerIsUsedAndDumped() throws IOException {
    type(block("docker run"));
    String log = docker.awaitLog("barnabas", STARTED);
    assertThat(log).contains("ready at localhost:9092 after", "http at this container's port 8048");
    assertThat(type("docker exec barnabas " + firstCommand(log))).contains("Created topic");
    assertThat(type("docker exec barnabas bin/barnabas --version")).startsWith("Barnabas ");

    type("echo wonderland | " + block("barnabas password").replace(" -it ", " -i "));
    assertThat(type("curl -fsS http://localhost:8048/api/session"))
        .contains("\"hasPassword\":true");

    assertThat(type(DumpsTest.command("container", 0))).contains("Full thread dump");
    assertThat(type(DumpsTest.command("container", 1) + "; head -c 12 heap.hprof"))
        .endsWith("JAVA PROFILE");
  }

  @Test
  void theLogNamesWhatToSetForOtherPorts() {
    type(
        """
        docker run -d --name barnabas -p 19092:9092 -p 8048:8048 -e KAFKA_SCHEMA_REGISTRY_PORT=8081 \\
          -e KAFKA_LISTENERS=PLAINTEXT://:9092 -e KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:19092 barnabas
        """);
    assertThat(docker.awaitLog("barnabas", STARTED))
        .contains(
            "ready at localhost:19092 after",
            "listens at port 9092.",
            "KAFKA_LISTENERS to the one inside",
            "set KAFKA_CONSOLE_HOST=0.0.0.0",
            "set KAFKA_SCHEMA_REGISTRY_HOST=0.0.0.0")
        .doesNotContain("http://localhost:8048", "--bootstrap-server");
    type(WRITE.replace("9092", "19092"));
  }

  @Test
  void aSecuredContainerStaysSecured() throws IOException {
    String run = block("docker run").replaceAll("docker exec.*", "");
    start(run);
    type(WRITE);
    start(block("docker restart"));
    assertThat(type(block("kcat -L"))).contains("letters");
    assertOnlyAdminReads();

    type(REMOVE);
    String log = start(run);
    assertOnlyAdminReads();
    assertThat(type("docker exec barnabas " + firstCommand(log))).contains("Created topic");
    type("curl -fsS --cacert security/ca.pem https://localhost:8048/ready");

    type(REMOVE);
    String onlyData = "docker run --rm -v barnabas:/var/lib/barnabas ";
    assertThat(refused(onlyData + "barnabas"))
        .contains("/opt/barnabas/config/security", "security.downgrade.enable");
    assertThat(refused("docker run --rm " + VOLUME + " barnabas kafka-server-start.sh"))
        .contains("start it by the image's entry point");

    start(RUN + "-e KAFKA_SECURITY_DOWNGRADE_ENABLE=true -v barnabas:/var/lib/barnabas barnabas");
    assertThat(type(READ)).isEqualTo("hello\n");
  }

  @ParameterizedTest
  @CsvSource({
    "-v barnabas:/var/lib/barnabas, '', " + VOLUME,
    "-v /opt/barnabas/config/security, '', " + VOLUME,
    "--tmpfs /opt/barnabas/config/security, '', " + VOLUME,
    VOLUME + ", --config /opt/barnabas/config/server.properties, Leave out --config"
  })
  void aWayThatWouldNotLastIsRefused(String mount, String options, String remedy) {
    assertThat(refused("docker run --rm %s barnabas barnabas secure %s".formatted(mount, options)))
        .contains("Nothing was changed", remedy);
  }

  @Test
  void oneComposeNodeIsSecuredAndRecreated() throws IOException {
    type(block("one-node.yaml up").replace("docker build -t barnabas .", ""));
    String compose = "docker compose -f examples/compose/one-node.yaml ";
    String log = docker.awaitLog("barnabas-one-kafka-1-1", STARTED);
    assertThat(log).contains("ready at kafka-1:19092 and localhost:9092 after");
    assertThat(type(compose + "exec kafka-1 " + firstCommand(log))).contains("Created topic");
    type(WRITE);

    type(block("exec kafka-1 barnabas secure").replace("three-nodes", "one-node"));
    type(compose + "down; " + compose + "up --wait");
    assertOnlyAdminReads();
  }

  @Test
  void composeDeclaresTopicsAndAnEditIsApplied() throws IOException {
    String file =
        "services:\n  kafka:\n    image: barnabas\n    container_name: barnabas\n    volumes: [/var/lib/barnabas]\n"
            + block("BARNABAS_PROVISION: |");
    String up = "cat > compose.yaml <<'END'\n%sEND\ndocker compose up -d";
    String describe =
        "docker exec barnabas kafka-topics.sh --bootstrap-server localhost:9092 --describe";

    type(up.formatted(file));
    docker.awaitLog("barnabas", "BARNABAS_PROVISION is applied");
    assertThat(type(describe)).contains("PartitionCount: 6", "retention.ms=2592000000");

    type(up.formatted(file.replace("2592000000", "3592000000")));
    docker.awaitLog("barnabas", "BARNABAS_PROVISION is applied");
    assertThat(type(describe)).contains("retention.ms=3592000000");

    assertThat(refused("docker run --rm -e 'BARNABAS_PROVISION=topic: {}' barnabas"))
        .contains("BARNABAS_PROVISION", "topics");
  }

  @Test
  void aSecuredContainerGrowsToThree() throws IOException {
    start(block("docker run").replaceAll("docker exec.*", ""));
    type(WRITE);
    start(block("docker restart"));
    type(REMOVE + "; docker network create machines");

    String variables = block("BARNABAS_CLUSTER=").strip();
    for (String node : List.of("kafka1", "kafka2", "kafka3")) {
      type(
          "docker run -d --name %s --network machines -v %s:/var/lib/barnabas %s %s barnabas"
              .formatted(
                  node,
                  node.equals("kafka1") ? "barnabas" : node,
                  VOLUME,
                  variables.replace("//kafka1", "//" + node)));
    }
    docker.awaitLog("kafka2", STARTED);
    docker.awaitLog("kafka3", STARTED);
    String asAdmin =
        " --bootstrap-server kafka2:9092 --command-config /opt/barnabas/config/security/client.properties";
    type("docker exec kafka2 barnabas cluster replicate" + asAdmin);
    type("docker exec kafka2 barnabas cluster may-stop --node 1 --wait 60" + asAdmin);
    type("docker stop kafka1");

    assertThat(
            type(
                "docker exec kafka3 kafka-console-consumer.sh --topic letters --from-beginning --max-messages 1"
                    + asAdmin))
        .contains("hello");
  }

  @Test
  void aKilledComposeNodeIsRolledBackToKafka() throws IOException {
    type(block("one-node.yaml up").replace("docker build -t barnabas .", ""));
    type(WRITE);
    type("docker kill barnabas-one-kafka-1-1");
    assertThat(type(block("barnabas rollback").replace("--rm", "--rm -T")))
        .contains("Write the journal", "can start");

    type(
        """
        settings='node.id=1 process.roles=broker,controller controller.listener.names=C controller.quorum.voters=1@localhost:9093
          listeners=PLAINTEXT://:9092,C://:9093 advertised.listeners=PLAINTEXT://localhost:9092 listener.security.protocol.map=C:PLAINTEXT,PLAINTEXT:PLAINTEXT'
        data=$(docker logs barnabas-one-kafka-1-1 2>&1 | sed -n 's/^Data is kept in //p')
        printf '%%s\\n' $settings "log.dirs=$data" > kafka.properties
        docker run -d --name kafka -p 9092:9092 --user barnabas --volumes-from barnabas-one-kafka-1-1 \\
          -v '%s/proof/conformance/target/kafka-servers:/jars:ro' -v "$PWD/kafka.properties:/kafka.properties:ro" \\
          --entrypoint /opt/barnabas/runtime/bin/java barnabas -cp '/jars/4.4/*:/jars/logging/*' kafka.Kafka /kafka.properties
        """
            .formatted(Docker.CHECKOUT));
    docker.awaitLog("kafka", STARTED);
    assertThat(type(READ)).isEqualTo("hello\n");
  }

  @Test
  void threeComposeNodesAreUpgradedAndSecuredAndSurviveOne() throws IOException {
    String compose = "docker compose -f examples/compose/three-nodes.yaml ";
    type("docker tag previous barnabas; cd /data/previous; " + compose + "up --wait");
    type(WRITE);
    type("docker tag present barnabas");
    for (int node = 1; node <= 3; node++) {
      type(compose + "up --wait kafka-" + node);
    }
    assertThat(type("docker ps --format '{{.Image}}'")).isEqualTo("barnabas\n".repeat(3));
    assertThat(type(READ)).isEqualTo("hello\n");

    type(block("exec kafka-1 barnabas secure"));
    assertOnlyAdminReads();

    type(compose + "kill kafka-3");
    type(WRITE + ADMIN);
    assertThat(type(READ + ADMIN + " 2> /dev/null")).isEqualTo("hello\nhello\n");
    type(compose + "kill kafka-2");
    String probe = compose + "exec kafka-1 wget -q -Y off -O - http://127.0.0.1:8048/";
    type("until " + probe + "ready 2>&1 | grep 503; do sleep 1; done; " + probe + "health");
  }

  @Test
  void aFileThatRelease050SecuredOnAVolumeKeepsWorking() {
    String run = RUN + "-v barnabas:/var/lib/barnabas -v config:/opt/barnabas/config ";
    start(run + "release-050");
    type(WRITE);
    type("docker exec barnabas barnabas secure localhost");
    type("docker cp barnabas:/opt/barnabas/config .; ln -s config/security");
    type(REMOVE);

    start(run + "barnabas");
    assertThat(type("docker exec barnabas barnabas secure")).contains("is new");
    assertOnlyAdminReads();
    type(REMOVE);
    assertThat(refused("docker run --rm -v barnabas:/var/lib/barnabas barnabas"))
        .contains("last served with logins");
  }

  @Test
  void aFileInAMountedFolderCanStillBeSecured() {
    String options = "-v barnabas:/var/lib/barnabas -v $PWD/config:/mnt/shared/config barnabas";
    type("mkdir config; echo listeners=PLAINTEXT://:9092 > config/server.properties");
    type(
        "docker run --rm %s barnabas secure --config /mnt/shared/config/server.properties localhost"
            .formatted(options));
    type("ln -s config/security; sed -i 's,/mnt/shared/,,' security/kcat.conf");

    start(RUN + options);
    type(WRITE + ADMIN);
    assertOnlyAdminReads();
  }

  @Test
  void onlyTheFileThatIsTheArgumentIsSecuredAndItsDataNeedsIt() {
    String options = "-v barnabas:/var/lib/barnabas -v $PWD/config:/config barnabas";
    type("mkdir config; echo listeners=PLAINTEXT://:9092 | tee config/{used,unused}.properties");
    start(RUN + options + " /config/used.properties");
    String secure = "docker exec barnabas barnabas secure localhost --config /config/";

    assertThat(refused(secure + "unused.properties")).contains("starts on /config/used.properties");
    type(secure + "used.properties; " + REMOVE);

    assertThat(refused("docker run --rm " + options))
        .contains("last served with logins")
        .doesNotContain("chown");
  }

  @ParameterizedTest
  @CsvSource({"1000680000:0, /etc/confluent/docker/run", "4321:4321, --override=num.partitions=1"})
  void itRunsReadOnlyAndOfflineAsAnyUser(String user, String command) {
    String run =
        "%s --read-only --cap-drop ALL --user %s -v barnabas:/var/lib/barnabas %s barnabas %s"
            .formatted(RUN, user, VOLUME, command);
    start(run);
    assertThat(
            type(
                """
                docker exec barnabas bash -ec '[ ! -w /tmp ]
                  nc localhost 9092 < /dev/null
                  http_proxy=http://127.0.0.1:1 wget -q -Y off -O - http://127.0.0.1:8048/ready
                  echo hello | kafka-console-producer --bootstrap-server localhost:9092 --topic letters --compression-codec zstd
                  kafka-broker-api-versions --bootstrap-server localhost:9092
                  barnabas secure'
                docker cp barnabas:/opt/barnabas/config/security .
                """))
        .contains("Produce(0): 0 to");
    assertThat(refused("docker exec barnabas barnabas dump threads")).contains("--tmpfs /tmp");
    type("docker kill --signal QUIT barnabas");
    docker.awaitLog("barnabas", "Full thread dump");
    assertThat(type("docker stop barnabas; docker wait barnabas")).endsWith("\n143\n");

    start("docker rm barnabas; " + run.replace("--read-only", "--read-only --tmpfs /tmp"));
    assertOnlyAdminReads();
    assertThat(type("docker exec barnabas barnabas dump threads")).contains("Full thread dump");
  }

  @Test
  void itRunsWithTheMountsOfMimirsPod() {
    String run =
        RUN
            + "--read-only --cap-drop ALL --user 1001:1001 -v $PWD/claim:/var/lib/kafka"
            + " -v $PWD/empty:/opt/kafka/config --tmpfs /tmp -e POD_NAME=kafka-0"
            + " -e KAFKA_LOG_DIRS=/var/lib/kafka/data barnabas";
    type("mkdir -m 777 claim empty");
    start(run);
    type(WRITE + "; " + REMOVE);

    start(run);
    assertThat(type(READ)).isEqualTo("hello\n");
  }

  @Test
  void aSettingThatAStepAppendsWinsOverTheVariables() {
    start(
        RUN
            + "-e KAFKA_NUM_PARTITIONS=2 "
            + withStep("echo num.partitions=3 >> /etc/kafka/kafka.properties"));
    assertThat(type(WRITE + "; kcat -b localhost:9092 -L -t letters")).contains("3 partitions");
  }

  @Test
  void aStepThatFailsStopsTheStart() {
    assertThat(begin("docker run " + withStep("exit 7")).awaitExit(7)).doesNotContain("is ready");
  }

  private static String withStep(String line) {
    return "barnabas sh -c \"cd /etc/confluent/docker; echo '" + line + "' >> ensure; ./run\"";
  }

  private void assertOnlyAdminReads() {
    assertThat(type(READ + ADMIN)).endsWith("hello\n");
    assertThat(refused(READ.replace("-m 60", "-m 3"))).doesNotContain("hello");
  }

  private static String firstCommand(String log) {
    return Pattern.compile("Try in this container: (.*)")
        .matcher(log)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(log))
        .group(1);
  }

  private static String block(String words) throws IOException {
    return PageCommands.block(PageCommands.text("docs/container.md"), words);
  }

  private String start(String lines) {
    type(lines);
    return docker.awaitLog("barnabas", STARTED);
  }

  private String type(String lines) {
    return begin(lines).awaitExit(0);
  }

  private String refused(String lines) {
    return begin(lines).awaitExit(1);
  }

  private Job begin(String lines) {
    return docker.box().begin("exec < /dev/null; cd /data/home\n" + lines);
  }
}
