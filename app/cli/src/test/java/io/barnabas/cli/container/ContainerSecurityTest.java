package io.barnabas.cli.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.secure.SecureCommand;
import io.barnabas.config.LastRun;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.security.tls.PemText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerSecurityTest {
  private static final Path HOME = Path.of("../..");
  private static final String FOLDER = "opt/barnabas/config/security";
  private static final String OPEN = "listeners=PLAINTEXT://:9092\n";

  @TempDir private Path root;
  private final Map<String, String> variables = new HashMap<>();

  @BeforeEach
  void mountTheVolume() throws IOException {
    Files.createDirectories(root.resolve("opt/barnabas-1.0/config/security"));
    Files.createSymbolicLink(root.resolve("opt/barnabas"), Path.of("barnabas-1.0"));
    Files.writeString(
        Files.createDirectories(root.resolve("proc/self")).resolve("mountinfo"),
        "2 1 8:1 /volumes/mine/_data /opt/barnabas-1.0/config/security rw - ext4 /dev/sda1 rw\n");
    Files.createDirectories(root.resolve("dev/shm"));
    variables.put("KAFKA_LOG_DIRS", root.resolve("data").toString());
  }

  private ToolRun secure(String... hosts) {
    InstalledImage image = new InstalledImage(new Container(variables, root), HOME);
    return ToolRun.of(console -> new SecureCommand(console, Optional.of(image)), hosts);
  }

  private ToolRun start(String... arguments) {
    return ToolRun.of(
        console -> new ContainerCommand(console, variables, root, HOME),
        Stream.concat(Stream.of("--write=" + root.resolve("written")), Stream.of(arguments))
            .toArray(String[]::new));
  }

  private Map<String, String> settings() throws IOException {
    ToolRun start = start();
    assertThat(start.exitCode()).as(start.err()).isZero();
    return UserProperties.read(root.resolve("written"));
  }

  @Test
  void anEmptyVolumeChangesNothing() throws IOException {
    assertThat(settings()).containsEntry("advertised.listeners", "PLAINTEXT://localhost:9092");
    assertThat(protections(root.resolve("data"))).isEmpty();
  }

  @Test
  void theCertificateFollowsTheVariablesAndThePasswordStays() throws Exception {
    assertThat(secure("alias.example.org").err()).isEmpty();
    String client = Files.readString(root.resolve(FOLDER).resolve("client.properties"));
    assertThat(secure().exitCode()).isZero();
    assertThat(root.resolve(FOLDER).resolve("client.properties")).hasContent(client);

    variables.put("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://moved.example.org:19092");
    Map<String, String> settings = settings();

    assertThat(settings)
        .containsEntry("listeners", "SASL_SSL://:19092")
        .containsEntry("advertised.listeners", "SASL_SSL://moved.example.org:19092");
    assertThat(
            new PemText(settings.getOrDefault("ssl.keystore.certificate.chain", ""))
                .certificates()
                .getFirst()
                .getSubjectAlternativeNames())
        .<Object>map(name -> name.get(1))
        .contains("alias.example.org", "moved.example.org", "localhost");
  }

  private Path settingsFile(String folder) throws IOException {
    Files.writeString(
        root.resolve("proc/self/mountinfo"),
        "3 1 8:1 /home/ann/config /mnt/shared/config rw - ext4 /dev/sda1 rw\n",
        StandardOpenOption.APPEND);
    return Files.writeString(
        Files.createDirectories(root.resolve(folder)).resolve("server.properties"), OPEN);
  }

  @Test
  void aFileInAMountedFolderIsSecured() throws IOException {
    Path file = settingsFile("mnt/shared/config");
    variables.put("KAFKA_NUM_PARTITIONS", "3");

    assertThat(secure("--config=" + file, "localhost").err()).isEmpty();

    assertThat(settings())
        .containsEntry("listeners", "SASL_SSL://:9092")
        .containsEntry("advertised.listeners", "SASL_SSL://localhost:9092");
  }

  @ParameterizedTest
  @CsvSource({
    "etc/kafka, KAFKA_NUM_PARTITIONS, 3, would be lost",
    "mnt/shared/config, KAFKA_LISTENERS, PLAINTEXT://:9092, override listeners",
    "mnt/shared/config, KAFKA_CFG_SUPER_USERS, User:ann, override super.users"
  })
  void aFileThatWouldBeLostOrOverriddenIsNotSecured(
      String folder, String variable, String value, String reason) throws IOException {
    Path file = settingsFile(folder);
    variables.put(variable, value);

    assertThat(secure("--config=" + file).err()).contains(reason, "Leave out --config");
    assertThat(file).hasContent(OPEN);
  }

  @ParameterizedTest
  @CsvSource({"PLAINTEXT, PLAINTEXT", "SASL_PLAINTEXT, SASL_PLAINTEXT", "SASL_SSL, PLAINTEXT"})
  void variablesCannotUnencryptASecuredFile(String name, String protocol) throws IOException {
    secure("--config=" + settingsFile("mnt/shared/config"), "localhost");
    variables.put("KAFKA_LISTENERS", name + "://:9092");
    variables.put("KAFKA_ADVERTISED_LISTENERS", name + "://localhost:9092");
    variables.put("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", name + ":" + protocol);
    variables.put("KAFKA_SECURITY_INTER_BROKER_PROTOCOL", protocol);

    assertThat(start().err()).contains("unencrypted", name + "://:9092");
    assertThat(root.resolve("written")).doesNotExist();
  }

  @Test
  void aSecuredFileMayItselfAddAnUnencryptedListener() throws IOException {
    Path file = settingsFile("mnt/shared/config");
    secure("--config=" + file, "localhost");
    Files.writeString(
        file, "listeners=SASL_SSL://:9092, PLAINTEXT://:9094\n", StandardOpenOption.APPEND);
    variables.put("KAFKA_LISTENERS", "SASL_SSL://:9092,PLAINTEXT://:9095");

    assertThat(settings()).containsEntry("listeners", "SASL_SSL://:9092,PLAINTEXT://:9095");
  }

  @Test
  void aSecuredFileKeepsAdvertisingLocalhost() throws IOException {
    Path file = settingsFile("mnt/shared/config");
    Files.writeString(file, OPEN + "advertised.listeners=PLAINTEXT://localhost:9092\n");

    assertThat(secure("--config=" + file).err()).isEmpty();

    assertThat(settings()).containsEntry("advertised.listeners", "SASL_SSL://localhost:9092");
  }

  /** The entry point exports the output of KAFKA_NODE_ID_COMMAND, which docker exec lacks. */
  @Test
  void aNodeIdFromACommandIsKnown() throws IOException {
    variables.put("KAFKA_PROCESS_ROLES", "broker,controller");
    variables.put("KAFKA_LISTENERS", "PLAINTEXT://:9092,CONTROLLER://:9093");
    variables.put("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER");
    variables.put("KAFKA_CONTROLLER_QUORUM_VOTERS", "7@localhost:9093");
    variables.put("KAFKA_CFG_NODE_ID", "7");
    assertThat(settings()).containsEntry("node.id", "7");
    variables.remove("KAFKA_CFG_NODE_ID");

    assertThat(secure().err()).isEmpty();
  }

  @Test
  void aFileThatTheBrokerDoesNotRunOnIsNotSecured() throws IOException {
    Path file = settingsFile("mnt/shared/config/other");
    start();

    assertThat(secure("--config=" + file).err()).contains("this container starts on");
    assertThat(file).hasContent(OPEN);
  }

  @Test
  void aFileThatAnArgumentOverridesIsNotSecured() throws IOException {
    Path file = settingsFile("mnt/shared/config");
    start("--override", "listeners=PLAINTEXT://:9094");

    assertThat(secure("--config=" + file).err()).contains("override listeners");
    assertThat(file).hasContent(OPEN);
  }

  /** The next container may lack the file, before any has started on it. */
  @Test
  void securingAFileMarksTheDataAtOnce() throws IOException {
    Path file = settingsFile("mnt/shared/config/other");
    Path data = Files.createDirectory(root.resolve("elsewhere"));
    start(file.toString(), "--override", "log.dirs=" + data);

    assertThat(secure("--config=" + file, "localhost").err()).isEmpty();

    assertThat(protections(data)).containsOnly(LastRun.Protection.values());
  }

  @Test
  void theVolumeMarksTheDataThatAnArgumentNames() throws IOException {
    Path data = Files.createDirectory(root.resolve("elsewhere"));
    start("--override", "log.dirs=" + data);

    assertThat(secure().err()).isEmpty();

    assertThat(protections(data)).containsOnly(LastRun.Protection.values());
  }

  @Test
  void theVolumeIsNotFilledIfAnArgumentTurnsOnTls() throws IOException {
    Path file = settingsFile("conf");
    Files.writeString(file, "listeners=SSL://:9092\nsecurity.inter.broker.protocol=SSL\n");
    start(file.toString());

    assertThat(secure().err()).contains("has TLS already");
    assertThat(root.resolve(FOLDER)).isEmptyDirectory();
  }

  @Test
  void aContainerIsNotSecuredInBothWays() throws IOException {
    Path file = settingsFile("mnt/shared/config");
    secure();

    assertThat(secure("--config=" + file).err()).contains("secured by its security volume");
    assertThat(file).hasContent(OPEN);
  }

  @ParameterizedTest
  @CsvSource({"ca-key.pem", "ca.pem", "kcat.conf"})
  void anIncompleteVolumeStopsTheStart(String file) throws IOException {
    secure();
    Files.delete(root.resolve(FOLDER).resolve(file));

    ToolRun start = start();

    assertThat(start.exitCode()).isOne();
    assertThat(start.err()).contains("can't use the security volume", file);
    assertThat(root.resolve("written")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "KUBERNETES_SERVICE_HOST, 192.0.2.1, Helm chart",
    "KAFKA_LISTENERS, SSL://:9092, has TLS already"
  })
  void aRefusalChangesNothing(String variable, String value, String reason) {
    variables.put(variable, value);
    variables.put("KAFKA_SECURITY_INTER_BROKER_PROTOCOL", "SSL");

    ToolRun run = secure();

    assertThat(run.exitCode()).isOne();
    assertThat(run.err()).contains(reason);
    assertThat(root.resolve(FOLDER)).isEmptyDirectory();
  }

  private static Set<LastRun.Protection> protections(Path data) throws IOException {
    return LastRun.read(new NioVolume(), data).protections();
  }
}
