package io.barnabas.conformance.archive;

import static io.barnabas.conformance.archive.DebianMachine.PAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.release.PreviousRelease;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Debian package under a real systemd, with the manual's commands. */
@Tag("long")
class SystemdTest {
  private static final String SETTINGS = "/etc/barnabas/server.properties";
  private static final String OVERRIDE = "/etc/systemd/system/barnabas.service.d/override.conf";
  private static final String PRODUCE = "echo secret | kcat -P -b localhost -t letters";
  private static final String CONSUME = "kcat -C -b localhost -t letters -e -q";
  private static final String IS_READY = "[ \"$(systemctl show %s -P StatusText)\" = Ready ]";

  private DebianMachine machine;

  @BeforeEach
  void boot(@TempDir Path folder) throws IOException, InterruptedException {
    machine = DebianMachine.boot(folder);
  }

  @AfterEach
  void halt() {
    if (machine != null) {
      machine.close();
    }
  }

  @Test
  void aNewInstallationIsPrivateAndFollowsTheManualUntilItIsPurged() throws IOException {
    assertThat(machine.install()).contains("active (running)");
    assertThat(machine.type("systemd-analyze verify barnabas.service; dpkg --verify barnabas"))
        .isEmpty();
    assertThat(machine.type("grep -ao 'control[.]tar[.][a-z]*' target/barnabas_*.deb | sed -n 1p"))
        .as("a compression that Debian 11 can read")
        .startsWith("control.tar.gz");
    String firstSteps = "grep '^    .*greetings' /usr/share/doc/barnabas/README.md";
    assertThat(machine.type(firstSteps + " > /tmp/steps; cd /; sudo -u nobody sh -e /tmp/steps"))
        .contains("hello, castle");
    overrideAsInTheManual();
    machine.type("systemctl restart barnabas");
    machine.type(
        "for codec in gzip snappy lz4 zstd; do seq -s a 999 | kcat -P -b localhost -t codecs -z $codec; done");
    assertThat(machine.type("kcat -C -b localhost -t codecs -e -q").lines()).hasSize(4);
    assertThat((machine.journal("err") + machine.journal("warning")).lines())
        .as("only a warning that the machine has no network card")
        .allMatch(line -> line.contains("MacAddressUtil"));

    machine.type(
        PageCommands.block(PageCommands.text("docs/operations/backup.md"), "barnabas.part"));
    machine.type(PRODUCE);
    machine.type(
        PageCommands.block(PageCommands.text("docs/operations/backup.md"), "barnabas.old"));
    assertThat(machine.type("kcat -L -b localhost")).contains("codecs").doesNotContain("letters");

    assertThat(machine.type(PageCommands.under(PAGE, "## Who can read what"))).contains("codecs");
    assertThat(machine.type("ls /var/log/barnabas")).contains("server.log", "audit.log");
    assertThat(
            machine.readableByOthers(
                "/var/lib/barnabas* /var/log/barnabas /var/backups/barnabas* /etc/barnabas/se*"))
        .containsExactly("/etc/barnabas/security/ca.pem");
    assertThat(machine.type("cd /; sudo -u nobody journalctl -u barnabas || true"))
        .doesNotContain("is ready");

    List<String> removal = PageCommands.under(PAGE, "## Upgrade or remove the package");
    machine.type(removal.getFirst());
    machine.type("test -e /var/lib/barnabas/.kafka_cleanshutdown; test -e " + SETTINGS);
    machine.refused("pgrep -u barnabas");
    machine.type(removal.getLast());
    assertThat(machine.type("find /etc /usr/bin /usr/lib /var/log -maxdepth 4 -name 'barnabas*'"))
        .isEqualTo(Path.of(OVERRIDE).getParent() + "\n");
    machine.type("test -d /var/lib/barnabas/greetings-0");
  }

  private void overrideAsInTheManual() throws IOException {
    machine.write(OVERRIDE, PageCommands.block(PageCommands.text(PAGE), "LogsDirectory"));
    machine.type("systemctl daemon-reload");
  }

  @Test
  void aBadSettingFailsTheStartForGoodButACrashDoesNot() throws IOException {
    machine.install();
    machine.set("num.partitions=many");
    machine.refused("systemctl restart barnabas");
    assertThat(machine.service("SubState")).isEqualTo("failed");
    assertThat(machine.journal("err")).contains("Barnabas can't start", "num.partitions");
    assertThat(machine.type("apt install --reinstall -y ./target/barnabas_*.deb"))
        .contains("The service barnabas has not started");

    machine.set("num.partitions=1");
    machine.type("systemctl start barnabas; exec 3<> /dev/tcp/localhost/9092; " + PRODUCE);
    machine.type("kill -KILL " + machine.service("MainPID"));
    machine.await("[ $(systemctl show barnabas -P NRestarts) = 1 ]");
    machine.await("systemctl is-active barnabas");
    assertThat(machine.type(CONSUME)).isEqualTo("secret\n");

    String process = machine.service("MainPID");
    machine.type("systemctl daemon-reload");
    machine.refused("systemctl reload barnabas");
    assertThat(machine.service("MainPID")).isEqualTo(process);
    machine.type("systemctl stop barnabas");
    assertThat(machine.service("Result")).isEqualTo("success");
  }

  @Test
  void aSecuredServiceIsJoinedByAnArchive() throws Exception {
    machine.install();
    machine.type(PRODUCE + "; barnabas secure; systemctl restart barnabas");

    String said = machine.type("sudo barnabas cluster init 127.0.0.1 127.0.0.2 127.0.0.3");
    machine.type(lineWith("systemctl restart", said));
    unpackAt("127.0.0.2");
    machine.type(
        "cd /srv/node; %s 127.0.0.2 console.port=-1"
            .formatted(lineWith("--token", said).replace("sudo ", "bin/")));

    assertThat(machine.type(CONSUME + " -F /etc/barnabas/security/kcat.conf"))
        .isEqualTo("secret\n");
    assertThat(machine.readableByOthers("/etc/barnabas/se*"))
        .containsExactly("/etc/barnabas/security/ca.pem");
  }

  @Test
  void theServiceJoinsASecuredArchive() throws Exception {
    machine.install();
    unpackAt("127.0.0.2");
    String said =
        machine.type(
            """
            cd /srv/node
            bin/barnabas secure 127.0.0.2
            sed -i '/^listeners=/s,//:,//127.0.0.2:,' config/server.properties
            bin/kafka-server-start.sh -daemon config/server.properties
            bin/barnabas cluster init 127.0.0.2 127.0.0.3 127.0.0.4
            """);
    machine.type("cd /srv/node;" + lineWith("while bin/kafka-server-stop.sh", said));

    assertThat(machine.type(lineWith("--token", said).replace("bin/", "sudo ") + " 127.0.0.3"))
        .contains("has joined");

    machine.type("systemctl restart barnabas");
    assertThat(machine.type("kcat -L -b 127.0.0.3 -F /etc/barnabas/security/kcat.conf"))
        .contains("2 brokers");
    assertThat(machine.readableByOthers("/etc/barnabas/se* /var/lib/barnabas*"))
        .containsExactly("/etc/barnabas/security/ca.pem");
  }

  /** A second node beside the package's, without the console, whose port is taken. */
  private void unpackAt(String host) throws IOException, InterruptedException {
    machine.type(
        """
        mkdir /srv/node; tar -xf '%s' --strip-components=1 -C /srv/node
        printf 'listeners=PLAINTEXT://%s:9092\\nconsole.port=-1\\n' >> /srv/node/config/server.properties
        """
            .formatted(Archive.made().getFirst(), host));
  }

  private static String lineWith(String words, String text) {
    return text.lines().filter(it -> it.contains(words)).findFirst().orElseThrow();
  }

  @Test
  void eachLineHasItsPriorityInTheJournal() throws IOException {
    machine.install();
    String name = NoisyProvider.class.getName().replace('.', '/') + ".class";
    try (InputStream plugin = Objects.requireNonNull(ClassLoader.getSystemResourceAsStream(name));
        var jar = new JarOutputStream(Files.newOutputStream(machine.data().resolve("noisy.jar")))) {
      jar.putNextEntry(new JarEntry(name));
      plugin.transferTo(jar);
    }
    machine.type("install -D -m 644 -t /usr/lib/barnabas/plugins /data/noisy.jar");
    machine.set(
        "config.providers=noisy",
        "config.providers.noisy.class=" + NoisyProvider.class.getName(),
        "num.partitions=${noisy:any:partitions}",
        "no.such.setting=1");
    machine.type("systemctl restart barnabas");

    assertThat(machine.journal("err"))
        .contains("a trace", "NoisyProvider.configure(", "Plugin$Task.run(");
    assertThat(machine.journal("warning"))
        .contains("no.such.setting", "Printed to stderr", "<0>in two lines");
    assertThat(machine.journal("info")).contains("Barnabas is ready", "Printed to stdout");
    assertThat(machine.type(PageCommands.under(PAGE, "## Read the log")))
        .contains("a trace")
        .doesNotContain("is ready");

    machine.write(OVERRIDE, "[Service]\nEnvironment=KAFKA_HEAP_OPTS=-Xmx4gb\n");
    machine.refused("systemctl daemon-reload && systemctl restart barnabas");
    assertThat(machine.journal("err")).contains("-Xmx4gb");
  }

  @Test
  @Timeout(900) // a new checkout first builds that release
  void anUpgradeClosesWhatRelease050LeftOpen() throws IOException {
    String files = "/var/lib/barnabas* /home/disk /srv/shared /var/log/barnabas " + SETTINGS;
    machine.installRelease(PreviousRelease.FIRST_WITH_SCHEDULING);
    machine.type("install -d -o barnabas /home/disk");
    machine.type("install -d -m 2755 -o barnabas -g backup /srv/shared");
    machine.set("log.dirs=/var/lib/barnabas,/home/disk,/srv/shared", "num.partitions=6");
    overrideAsInTheManual();
    machine.type("systemctl restart barnabas");
    machine.await("kcat -L -m 1 -b localhost");
    machine.type(PRODUCE);
    assertThat(String.join("\n", machine.readableByOthers(files)))
        .contains(
            "/var/lib/barnabas/letters-",
            "/home/disk/letters-",
            "/srv/shared/letters-",
            "server.log",
            SETTINGS);

    assertThat(machine.install()).contains("letters");
    assertThat(machine.type(CONSUME)).isEqualTo("secret\n");
    assertThat(machine.readableByOthers(files)).isEmpty();
    assertThat(machine.type("stat -c %a:%G /srv/shared")).isEqualTo("2755:backup\n");
    machine.type("cd /; sudo -u backup sh -c 'cat /srv/shared/letters-*/*' > /dev/null");
    assertThat(machine.readableByOthers("/etc/barnabas"))
        .contains("/etc/barnabas/consumer.properties");
    assertThat(machine.type("sudo -u barnabas kafka-storage.sh info --config " + SETTINGS))
        .contains("/home/disk");

    machine.write(OVERRIDE, "[Service]\nUMask=0022\nStateDirectoryMode=0755\n");
    machine.type("chmod o+rx /home/disk; chgrp root %1$s; chmod 644 %1$s".formatted(SETTINGS));
    machine.type("apt install --reinstall -y ./target/barnabas_*.deb; " + CONSUME);
    assertThat(String.join("\n", machine.readableByOthers(files)))
        .as("the operator's choices")
        .contains("/var/lib/barnabas/letters-", "/home/disk/letters-", SETTINGS);

    machine.type("systemctl disable --now barnabas");
    machine.type("apt install --reinstall -y ./target/barnabas_*.deb");
    assertThat(machine.service("UnitFileState")).isEqualTo("disabled");
    assertThat(machine.service("SubState")).isEqualTo("dead");
  }

  @Test
  void anAbsentScratchDiskStopsOnlyABrokerThatHadDataOnIt() throws IOException {
    machine.install();
    machine.write(
        "/etc/fstab", "LABEL=ephemeral0 /mnt auto defaults,nofail,comment=cloudconfig 0 2\n");
    machine.set("log.dirs=/mnt/kafka");
    String create = "install -d -o barnabas /mnt/kafka";
    machine.type(create + "; systemctl restart barnabas; " + PRODUCE);
    assertThat(machine.journal("warning")).contains("LABEL=ephemeral0", "has no such disk");

    String attach = "mount --bind /data/disk /mnt";
    machine.type("systemctl stop barnabas; rm -r /mnt/kafka/; mkdir /data/disk; " + create);
    machine.type(attach + "; " + create + "; systemctl start barnabas; " + PRODUCE);
    machine.type("systemctl stop barnabas; umount /mnt");
    machine.refused("systemctl start barnabas");
    assertThat(machine.journal("err")).contains("/mnt is not mounted");
    assertThat(machine.type("ls -A /mnt/kafka")).isEmpty();

    machine.type(attach);
    machine.await(IS_READY.formatted("barnabas"));
    assertThat(machine.type(CONSUME)).isEqualTo("secret\n");
  }

  @Test
  void theNodesOfAClusterCanBeStartedOneAfterAnother() throws IOException {
    machine.install();
    List<String> joining = PageCommands.under(PAGE, "## Join a cluster");
    machine.type(joining.subList(0, 2));
    for (int node = 1; node <= 3; node++) {
      configureNode(node);
    }
    machine.type(joining.getLast());
    machine.type("systemctl daemon-reload; systemctl start barnabas; systemctl start node2 node3");
    machine.await(
        "kafka-metadata-quorum.sh --bootstrap-server kafka1:9092 describe --status | grep 'CurrentVoters.*kafka2' | grep kafka3");
    machine.type("echo secret | kcat -P -b kafka1 -t letters");
    assertThat(machine.readableByOthers("/var/lib/barnabas* /var/lib/node*")).isEmpty();
    machine.type("systemctl stop barnabas; systemctl stop node2 node3");

    machine.type("systemctl start barnabas");
    assertThat(machine.service("StatusText")).startsWith("Waiting for the controllers");
    assertThat(machine.service("TimeoutStartUSec")).isEqualTo("infinity");
    machine.type("systemctl stop barnabas; test -e /var/lib/barnabas/.kafka_cleanshutdown");
    assertThat(machine.service("Result")).isEqualTo("success");

    machine.type("for node in barnabas node2 node3; do systemctl start $node; done");
    machine.type(IS_READY.formatted("node3"));
    machine.await(IS_READY.formatted("barnabas"));
    assertThat(machine.service("NRestarts")).isEqualTo("0");
    machine.await("kcat -C -b kafka1 -t letters -e -q | grep secret");
  }

  @Test
  void aNewBrokerCanBeStartedBeforeZooKeeper() throws IOException {
    machine.install();
    machine.set("zookeeper.connect=localhost:2181", "log.dirs=/var/lib/barnabas/new");

    machine.type("timeout 40 systemctl restart barnabas");

    assertThat(machine.service("StatusText")).startsWith("Waiting for the controllers");
  }

  /** The first node is the package's service. The others are copies at other loopback addresses. */
  private void configureNode(int node) throws IOException {
    String name = node == 1 ? "barnabas" : "node" + node;
    String settings =
        PageCommands.block(PageCommands.text("docs/operations/three-nodes.md"), "node.id=1")
            .replace("node.id=1", "node.id=" + node)
            .replaceAll("://(kafka1)?:", "://kafka" + node + ":")
            .replace("/var/lib/barnabas", "/var/lib/" + name);
    machine.write("/etc/" + name + "/server.properties", settings + "console.port=-1\n");
    machine.type("echo 127.0.0.%1$d kafka%1$d >> /etc/hosts".formatted(node));
    if (node > 1) {
      machine.type(
          "sed 's,/etc/barnabas,/etc/%1$s,; s,^StateDirectory=.*,StateDirectory=%1$s,' /usr/lib/systemd/system/barnabas.service > /etc/systemd/system/%1$s.service"
              .formatted(name));
    }
  }

  @Test
  void theUnitRunsAnUnpackedArchiveToo() throws IOException {
    machine.type("mkdir /opt/barnabas");
    machine.type("tar -xzf target/barnabas-*.tgz -C /opt/barnabas --strip-components 1");
    machine.type("echo log.dirs=/var/lib/barnabas >> /opt/barnabas/config/server.properties");
    machine.type(PageCommands.under(PAGE, "## Without the package"));

    assertThat(machine.type(PRODUCE + "; " + CONSUME)).isEqualTo("secret\n");
    assertThat(machine.readableByOthers("/var/lib/barnabas /opt/barnabas/config/server.*"))
        .isEmpty();
  }
}
