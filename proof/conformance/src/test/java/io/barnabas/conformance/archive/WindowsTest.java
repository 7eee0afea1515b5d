package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.apache.JarsCommand;
import io.barnabas.conformance.archive.WindowsPrograms.Kit;
import io.barnabas.conformance.archive.WindowsPrograms.OpenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the portable .zip by its batch files, the test kit and mvnw.cmd on a Windows JDK under Wine.
 */
@Tag("long")
@Timeout(600)
class WindowsTest {
  private static final String PAGE = "docs/windows.md";
  private static final String AT = " --bootstrap-server localhost:9092";
  private static final String READY = "Barnabas is ready";
  private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
  private static final Path REPOSITORY =
      Path.of(
          System.getProperty(
              "localRepository", System.getProperty("user.home") + "/.m2/repository"));

  @TempDir static Path folder;

  private static Wine wine;
  private static Path home;
  private static String refusalOfOldJava;
  private static boolean isStopped;

  @BeforeAll
  @Timeout(900)
  static void unpack() throws IOException {
    Path zip = PortableArchives.ending("zip");
    wine = Wine.start(folder, REPOSITORY);
    Files.copy(zip, wine.folder().resolve("portable.zip"));
    // The link keeps the Chinese name out of this JVM, whose locale may be ASCII.
    wine.bash(
        """
        mkdir 'Program Files (x86)/消息 队列'; busybox unzip -q portable.zip -d 'Program Files (x86)/消息 队列'
        ln -s 'Program Files (x86)/消息 队列'/barnabas-* home
        """);
    home = wine.folder().resolve("home");
    wine = wine.in(home);
    refusalOfOldJava = wine.begin(script("kafka-topics")).awaitExit(1);
    OlderJava.allowIn(home);
  }

  @AfterEach
  void clear() {
    if (Files.exists(home.resolve("logs")) && !isStopped) {
      wine.begin(script("kafka-server-stop")).process().onExit().join();
    }
    isStopped = false;
    wine.bash("rm -rf data logs");
  }

  @AfterAll
  static void closeBox() {
    if (wine != null) {
      wine.box().close();
    }
  }

  private static String script(String name) {
    return "bin\\windows\\" + name + ".bat";
  }

  private static String onPage(String words) throws IOException {
    return PageCommands.block(PageCommands.text(PAGE), words).strip();
  }

  /** Starts a broker with the default settings, and these. */
  private static Job start(String... settings) {
    StringBuilder line = new StringBuilder(script("kafka-server-start"));
    for (String setting : settings) {
      line.append(" --override ").append(setting);
    }
    Job broker = wine.begin(line.toString());
    broker.awaitOutput(READY);
    return broker;
  }

  private static void stop(Job broker) throws IOException {
    wine.output(onPage("kafka-server-stop.bat"));
    isStopped = true;
    assertThat(broker.awaitExit(0)).doesNotContain("ERROR", "Exception");
    assertStoppedCleanly();
  }

  private static void assertStoppedCleanly() throws IOException {
    assertThat(Files.readAllLines(home.resolve("logs/server.log")).getLast())
        .contains("Shutdown complete");
    assertThat(home.resolve("logs/server.log")).content().doesNotContain("ERROR");
  }

  private static String read(String topic) {
    return wine.bash("kcat -q -b 127.0.0.1 -C -e -t " + topic);
  }

  private static void await(String condition) {
    wine.bash(
        "for _ in {1..150}; do if %s; then exit; fi; sleep 0.2; done; ls -R data; cat logs/*; exit 1"
            .formatted(condition));
  }

  @Test
  void aMissingOrOldJavaIsNamed() {
    String topics = script("kafka-topics");
    String advice = "or later. Install one";

    assertThat(refusalOfOldJava).contains("is Java " + Wine.JAVA + ". ", "needs Java 25", advice);
    assertThat(wine.begin("set JAVA_HOME=\n" + topics).awaitExit(1))
        .contains("No Java was found", advice);
    assertThat(wine.begin("set JAVA_HOME=C:\\nothing\n" + topics).awaitExit(1))
        .contains("JAVA_HOME is wrong", "C:\\nothing", advice);
    assertThat(
            wine.output(
                "set \"PATH=%JAVA_HOME%\\bin;%PATH%\"\nset JAVA_HOME=\n"
                    + script("barnabas")
                    + " --version"))
        .startsWith("Barnabas ");
  }

  @ParameterizedTest
  @ValueSource(strings = {Wine.CHINESE, Wine.WESTERN})
  void theManualsCommandsWork(String locale) throws IOException {
    Wine prompt = wine.with(locale);
    assertThat(
            prompt.output(
                "\"%JAVA_HOME%\\bin\\java\" -XshowSettings:properties -version 2>&1 | findstr jnu"))
        .contains(locale.equals(Wine.CHINESE) ? "GBK" : "1252");
    Job broker = prompt.beginInTerminal(onPage("kafka-server-start.bat"));
    broker.awaitOutput("ready");

    assertThat(onPage("--topic greetings").lines().map(prompt::output).toList().getLast())
        .startsWith("hello\n");
    prompt.press("\\003");
    await("grep -qs 'Shutdown complete' logs/server.log");
    prompt.press("\\r");
    assertThat(broker.process().onExit()).succeedsWithin(Duration.ofMinutes(1));

    assertStoppedCleanly();
    assertThat(home.resolve("data/.kafka_cleanshutdown")).exists();
    Job again = start();
    assertThat(read("greetings")).isEqualTo("hello\n");
    stop(again);
  }

  @Test
  void kafkasVariablesAndQuotedArgumentsReachTheJvm() {
    String variables =
        """
        set KAFKA_HEAP_OPTS=-Xmx300m -XX:+UseParallelGC
        set KAFKA_OPTS=-XshowSettings "-Dspaced=a b\\c"
        """;
    String argument = " \"--no such=\\\"quoted\\\" *\\\\\"";

    assertThat(wine.begin(variables + script("kafka-topics") + AT + argument).awaitExit(1))
        .contains("Max. Heap Size: 300.00M", "spaced = a b\\c", "--no such=\"quoted\" *\\");
  }

  @Test
  void allCodecsWorkAndOutliveAKill() throws IOException {
    Job killed = start();
    for (String codec : CODECS) {
      wine.output(
          "echo %s| %s --topic codecs --compression-codec %s"
              .formatted(codec, script("kafka-console-producer") + AT, codec));
    }
    String pid = wine.bash("sed -n 's/.*Starting, process id //p' logs/server.log").strip();
    wine.output("taskkill /f /pid " + pid);
    assertThat(killed.process().onExit()).succeedsWithin(Duration.ofMinutes(1));

    Job broker = start();

    assertThat(broker.output()).doesNotContain("is a copy");
    assertThat(read("codecs").lines()).isEqualTo(CODECS);
    String consume = script("kafka-console-consumer") + AT + " --topic codecs --from-beginning";
    assertThat(wine.output(consume + " --max-messages 5").lines()).containsSequence(CODECS);
    assertThat(wine.begin(script("kafka-server-stop") + " --node-id=7").awaitExit(1))
        .contains("No kafka server to stop");
    stop(broker);
  }

  @Test
  void aBrokerIsDumpedAndDoesNotOutliveItsLauncher() throws IOException {
    Job broker = start();
    assertThat(broker.output()).contains("try: " + script("kafka-topics") + " --create");
    assertThat(wine.output(script("barnabas") + " dump threads")).contains("Full thread dump");
    wine.output(script("barnabas") + " dump heap \"C:\\a heap.hprof\"");
    assertThat(wine.bash("head -c 12 '/data/wine/drive_c/a heap.hprof'")).isEqualTo("JAVA PROFILE");
    assertThat(wine.bash("kcat -b 127.0.0.1 -L -t aux.events")).contains("Invalid topic");

    // Wine's taskkill ends only the first process of a name.
    wine.output("taskkill /f /im java.exe");

    await("grep -qs 'Shutdown complete' logs/server.log");
    assertStoppedCleanly();
    isStopped = true;
  }

  @ParameterizedTest
  @ValueSource(strings = {"C:\\kafka\\data", "C:\\tmp\\kafka-logs"})
  void aPathThatHasLostItsBackslashesIsRefused(String path) throws IOException {
    Files.writeString(home.resolve("slip.properties"), "log.dirs=" + path + "\r\n");

    assertThat(wine.begin(script("kafka-server-start") + " slip.properties").awaitExit(1))
        .contains("log.dirs reads as C:", "forward slashes");
    isStopped = true;
  }

  @Test
  void compactionRetentionAndDeletionLeakNoHandles() throws IOException {
    Job broker =
        start(
            "log.cleaner.backoff.ms=100",
            "log.cleaner.min.cleanable.ratio=0",
            "log.retention.check.interval.ms=200",
            "log.segment.delete.delay.ms=0",
            "log.journal.file.bytes=1048576",
            "log.segment.bytes=1048576");
    String create = script("kafka-topics") + AT + " --create --topic ";
    wine.output(create + "compacted --config cleanup.policy=compact");
    wine.output(create + "trimmed --config retention.bytes=1048576");
    wine.output(create + "deleted");

    wine.bash(
        """
        for round in 1 2 3; do
          for topic in compacted trimmed deleted; do
            seq 5000 | awk '{ printf "%d:%01000d\\n", $1 % 10, $1 }' | kcat -b 127.0.0.1 -P -K : -X batch.size=200000 -t $topic
            kcat -q -b 127.0.0.1 -C -e -t $topic > /dev/null
          done
        done
        """);
    wine.output(script("kafka-topics") + AT + " --delete --topic deleted");

    await("[ $(kcat -q -b 127.0.0.1 -C -e -t compacted | wc -l) -lt 1100 ]");
    await("[ $(cat data/trimmed-0/*.log | wc -c) -lt 3200000 ]");
    await("! ls -R data | grep -E 'deleted|unlinked'");
    assertThat(read("compacted")).endsWith("05000\n");
    List<String> open = wine.in(home.resolve("data")).openFiles();
    assertThat(open).noneMatch(it -> it.contains("deleted"));
    assertThat(open).filteredOn(it -> it.endsWith(".journal")).hasSizeBetween(1, 2);
    stop(broker);
  }

  @Test
  void theDataOfRelease050Opens() throws IOException {
    Path kept = Path.of("src/test/resources/data-by-mode/3954c617-single.tgz");
    Files.copy(kept, wine.box().data().resolve("kept.tgz"));
    wine.bash("mkdir /data/wine/drive_c/kept; tar -zxf /data/kept.tgz -C /data/wine/drive_c/kept");

    Job broker =
        start(
            "log.dirs=C:\\kept\\node-1\\data",
            "security.downgrade.enable=true",
            "remote.storage.url=file:///C:/kept/bucket",
            "remote.backup.enable=true",
            "remote.backup.key=KeptKeptKeptKeptKeptKeptKeptKeptKeptKeptKeA=",
            "offsets.topic.num.partitions=1",
            "transaction.state.log.num.partitions=1",
            "share.coordinator.state.topic.num.partitions=1");
    wine.bash("echo added | kcat -b 127.0.0.1 -P -t kept");

    // The saved log ends in an open transaction, which must time out first.
    await("kcat -q -b 127.0.0.1 -C -e -t kept | grep -q added");
    assertThat(read("kept")).isEqualTo(String.join("\n", CODECS) + "\nadded\n");
    assertThat(wine.bash("kcat -q -b 127.0.0.1 -C -c 1 -t tiered -f %o")).isEqualTo("2");
    stop(broker);
  }

  @Test
  void theConsolesPasswordAndTheShipperWork() throws IOException {
    Job broker = start();
    wine.output("echo long-enough| " + script("barnabas") + " password");
    assertThat(home.resolve("data/console.password")).isNotEmptyFile();

    Path log = Files.writeString(home.resolve("data/app.log"), "before\n");
    wine.beginInTerminal(script("barnabas") + " ship --file data\\app.log --topic logs" + AT);
    await("kcat -q -b 127.0.0.1 -C -e -t logs 2> /dev/null | grep -q before");
    Files.move(log, log.resolveSibling("app.log.1"));
    Files.writeString(log, "after\n", StandardOpenOption.CREATE_NEW);

    await("kcat -q -b 127.0.0.1 -C -e -t logs | grep -q after");
    assertThat(read("logs")).isEqualTo("before\nafter\n");
    wine.press("\\003");
    await("! pgrep -f '[B]arnabasCommand'");
    wine.press("\\r");
    stop(broker);
  }

  @Test
  void zooKeeperAndApacheKafkasProgramsRun() throws IOException {
    // The box has no route out, so Apache Kafka's jars are fetched from outside it.
    Job.begin(
            folder,
            "'%s/bin/java' -cp '%s' %s '%s/apache-kafka'"
                .formatted(
                    System.getProperty("java.home"),
                    System.getProperty("java.class.path"),
                    JarsCommand.class.getName(),
                    home))
        .awaitExit(0);
    Job zooKeeper = wine.begin(script("zookeeper-server-start") + " config\\zookeeper.properties");
    zooKeeper.awaitOutput("binding to port");
    Job broker = start("zookeeper.connect=127.0.0.1:2181", "broker.id=5", "log.dirs=data\\broker");

    assertThat(wine.output(script("zookeeper-shell") + " 127.0.0.1:2181 ls /brokers/ids"))
        .contains("[5]");
    assertThat(wine.output(script("kafka-broker-api-versions") + AT)).contains("(id: 5 ");
    stop(broker);
    wine.output(script("zookeeper-server-stop"));
    zooKeeper.awaitExit(0);
  }

  @Test
  void theNamesOfOpenFilesCanBeReused() throws IOException {
    assertThat(run(OpenFiles.class, "libs\\*", ""))
        .contains("named: third\nopen: first second\nlisted: [.lock]\n");
    assertThat(wine.bash("ls -A volume")).isEqualTo(".lock\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "1 child", "3"})
  void theTestKitWorksAndCloses(String nodes) throws IOException {
    Path kit = Files.createDirectories(home.resolve("kit"));
    Path built = Archive.checkout().home().resolve("adapters/test-kit/target");
    try (var jars = Files.newDirectoryStream(built, "barnabas-test-*[0-9T].jar")) {
      Iterator<Path> found = jars.iterator();
      assertThat(found).as("the test kit's jar, which ./mvnw package builds").hasNext();
      OlderJava.copy(found.next(), kit.resolve("kit.jar"));
    }
    wine.bash("cp libs/{kafka-clients,slf4j-api,zstd-jni,lz4-java,snappy-java}-*.jar kit");

    assertThat(run(Kit.class, "kit\\*", nodes))
        .contains("ends with: last\nfolder is left: false\n")
        .doesNotContain("Exception");
  }

  /** Goes only as far as the formatter, because the compiler of Wine's JDK is too old. */
  @Test
  void mvnwFetchesMavenOnceAndBeginsTheBuild() {
    // The box has no route out, so Maven and the formatter are fetched from outside it.
    // The target folder goes, or the formatter's cache would skip the check on Windows.
    Job.begin(
            folder,
            """
            set -e; cd '%s'; home='%s'; mkdir "$home/source"
            cp -r --parents mvnw.cmd .mvn pom.xml */pom.xml */*/pom.xml build/toolchain build/checker/src "$home/source"
            ./mvnw -q -f "$home/source" -Dmaven.repo.local='%s' -pl build/checker process-sources
            rm -r "$home/source/build/checker/target"
            url=$(grep '^maven Windows' build/toolchain/pins | cut -d ' ' -f 4)
            '%s/bin/java' build/toolchain/Download.java "$url" "%s/${url##*/}"
            """
                .formatted(
                    Archive.checkout().home(),
                    home,
                    REPOSITORY,
                    System.getProperty("java.home"),
                    home.getParent()))
        .awaitExit(0);
    Wine prompt = wine.with(Wine.CHINESE).in(home.resolve("source"));
    String offline = "set BARNABAS_NO_DOWNLOAD=1\n";
    assertThat(prompt.begin("set JAVA_HOME=C:\\nothing\nmvnw.cmd -v").awaitExit(1))
        .contains("needs a JDK");
    assertThat(prompt.begin(offline + "mvnw.cmd -v").awaitExit(1)).contains("Put mvn on the PATH");

    // Wine's cmd.exe can't expand the wildcard by which Maven's own script finds this jar.
    String launcher = "set CLASSWORLDS_JAR=C:\\launcher.jar\n";
    wine.bash(
        "cd /data/wine/drive_c; busybox unzip -p apache-maven-*.zip '*/boot/*.jar' > launcher.jar");
    // The repository is read-only, so it can't hold Maven's lock files.
    String build =
        "mvnw.cmd -B -o -Daether.syncContext.named.factory=rwlock-local -Dmaven.repo.local=Z:%s -pl build/checker process-sources"
            .formatted(REPOSITORY);
    assertThat(
            prompt
                .begin(launcher + "set BARNABAS_TOOLCHAIN_MIRROR=file:///C:/\n" + build)
                .awaitExit(1))
        .contains("No Maven was found", "builds with a JDK of release 25");
    assertThat(prompt.output(launcher + offline + build + " -Denforcer.skip"))
        .contains("(format) @ barnabas-checker", "BUILD SUCCESS")
        .doesNotContain("needs a JDK");
  }

  private static String run(Class<?> program, String classPath, String arguments)
      throws IOException {
    for (Class<?> type : List.of(WindowsPrograms.class, program)) {
      String file = type.getName().replace('.', '/') + ".class";
      Path copy = home.resolve("programs").resolve(file);
      Files.createDirectories(copy.getParent());
      OlderJava.copy(Path.of("target/test-classes", file), copy);
    }
    return wine.with(Wine.CHINESE)
        .output(
            "\"%%JAVA_HOME%%\\bin\\java\" -XX:TieredStopAtLevel=1 -cp \"programs;%s\" %s %s"
                .formatted(classPath, program.getName(), arguments));
  }
}
