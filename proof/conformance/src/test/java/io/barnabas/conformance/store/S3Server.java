package io.barnabas.conformance.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A real S3 server on loopback, in a process of its own, with one bucket. */
public final class S3Server implements AutoCloseable {
  public static final String BUCKET = "barnabas";

  private static final String KEY = "test-key";
  private static final String SECRET = "test-secret";

  /** MinIO is installed from conda-forge at its first use, so it is for long tests. */
  public enum Kind {
    S3PROXY,
    MINIO
  }

  private final Kind kind;
  private final Path folder;
  private final int port = Ports.free();
  private Process process;

  private S3Server(Kind kind, Path folder) {
    this.kind = kind;
    this.folder = folder;
  }

  /** Starts a server and waits until it responds. Its data and output go to the folder. */
  public static S3Server start(Kind kind, Path folder) throws IOException {
    Files.createDirectories(folder.resolve("data").resolve(BUCKET));
    S3Server server = new S3Server(kind, folder.toAbsolutePath());
    server.restart();
    return server;
  }

  public String endpoint() {
    return "http://127.0.0.1:" + port;
  }

  /** Returns a mutable map of the broker settings for a prefix of the bucket. */
  public Map<String, String> settings(String prefix) {
    return settingsAt(endpoint(), prefix);
  }

  public BrokerSettings configure(BrokerSettings broker, String prefix) {
    BrokerSettings result = broker;
    for (Map.Entry<String, String> setting : settings(prefix).entrySet()) {
      result = result.with(setting.getKey(), setting.getValue());
    }
    return result;
  }

  /** Sets credentials and a region explicitly, so that the AWS SDK does not look them up. */
  private static Map<String, String> settingsAt(String endpoint, String prefix) {
    return new TreeMap<>(
        Map.of(
            "remote.storage.url", "s3://" + BUCKET + "/" + prefix,
            "remote.storage.s3.endpoint", endpoint,
            "remote.storage.s3.region", "us-east-1",
            "remote.storage.s3.access.key.id", KEY,
            "remote.storage.s3.secret.access.key", SECRET));
  }

  /** Kills the server process. */
  public void stop() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  /** Restarts the server with the same port and data. */
  public void restart() throws IOException {
    stop();
    Path output = folder.resolve("output");
    ProcessBuilder builder = new ProcessBuilder(kind == Kind.MINIO ? minio() : s3proxy());
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "HOME",
                folder.toString(),
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "MINIO_ROOT_USER",
                KEY,
                "MINIO_ROOT_PASSWORD",
                SECRET,
                "MINIO_UPDATE",
                "off",
                "MINIO_BROWSER",
                "off"));
    process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      Eventually.holds(() -> !process.isAlive() || answers(), () -> output);
      assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
    } catch (AssertionError e) {
      stop();
      throw e;
    }
  }

  private boolean answers() {
    String path = kind == Kind.MINIO ? "/minio/health/cluster" : "/";
    try {
      var connection = (HttpURLConnection) URI.create(endpoint() + path).toURL().openConnection();
      connection.setReadTimeout(10_000);
      int status = connection.getResponseCode();
      connection.disconnect();
      return status < 500;
    } catch (IOException e) {
      return false;
    }
  }

  private List<String> s3proxy() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("s3proxy.properties"),
            """
        s3proxy.endpoint=%s
        s3proxy.authorization=aws-v4
        s3proxy.identity=%s
        s3proxy.credential=%s
        jclouds.provider=filesystem-nio2
        jclouds.identity=unused
        jclouds.credential=unused
        jclouds.filesystem.basedir=%s
        """
                .formatted(endpoint(), KEY, SECRET, folder.resolve("data")));
    List<String> command =
        Command.ofJava(
            "target/s3proxy.jar",
            "org.gaul.s3proxy.Main",
            List.of("--properties", file.toString()));
    // S3Proxy holds each signed upload in memory.
    command.add(command.indexOf("-cp"), "-Xmx512m");
    return command;
  }

  private List<String> minio() throws IOException {
    return List.of(
        installMinio(),
        "server",
        "--quiet",
        "--address",
        "127.0.0.1:" + port,
        folder.resolve("data").toString());
  }

  private static synchronized String installMinio() throws IOException {
    Path home = Path.of("target", "minio").toAbsolutePath();
    Path program = home.resolve("bin/minio");
    if (!Files.exists(program)) {
      assumeTrue(
          Command.run("", List.of("sh", "-c", "command -v micromamba")).exitCode() == 0,
          "micromamba is not installed");
      String script = "micromamba create -y -q -p \"$0\" -c conda-forge minio-server=2025.01";
      Command install = Command.run("", List.of("sh", "-c", script, home.toString()));
      assertThat(install.exitCode()).as(install.errors()).isZero();
    }
    return program.toString();
  }

  @Override
  public void close() {
    stop();
  }
}
