package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Runs the image with runc as an engine would, in a network that has only loopback. */
final class Container implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final String name = "barnabas-" + UUID.randomUUID();
  private final Image image;
  private final Path folder;
  private final ObjectNode spec;

  /** Containers created with the same folder share their volumes. */
  Container(Path folder) throws IOException, InterruptedException {
    this.image = Image.built();
    this.folder = folder;
    onHost("rm -rf config.json upper; runc spec; mkdir -p rootfs upper/etc work volumes");
    Files.writeString(folder.resolve("upper/etc/hosts"), "127.0.0.1 localhost\n127.0.0.2 box\n");
    spec = (ObjectNode) JSON.readTree(folder.resolve("config.json").toFile());
    spec.put("hostname", "box").withObject("/root").put("readonly", false);
    ObjectNode process = spec.withObject("/process").put("terminal", false);
    process.remove("rlimits");
    process.set("env", image.config().get("Env").deepCopy());
    process.set("args", image.config().get("Entrypoint").deepCopy());
    List<String> some = List.of("CAP_DAC_OVERRIDE", "CAP_KILL", "CAP_SETUID", "CAP_SETGID");
    process.putPOJO("capabilities", Map.of("bounding", some, "effective", some, "permitted", some));
    for (var volume : image.config().get("Volumes").properties()) {
      addAnonymousVolume(volume.getKey());
    }
  }

  private void addAnonymousVolume(String path) {
    Path source = folder.resolve("volumes/%064x".formatted(path.hashCode()));
    if (!Files.exists(source)) {
      onHost("cp -a '%s%s' '%s'".formatted(image.rootfs(), path, source));
    }
    spec.withArray("/mounts")
        .addPOJO(
            Map.of("destination", path, "source", source.toString(), "options", List.of("bind")));
  }

  /**
   * Runs as the given user, without capabilities and with a read-only root file system, including
   * /tmp.
   */
  Container restrictedTo(int user, int group) {
    spec.withObject("/root").put("readonly", true);
    spec.withObject("/process").putObject("capabilities");
    spec.withObject("/process/user").put("uid", user).put("gid", group);
    return this;
  }

  /**
   * Sets environment variables from {@code NAME=value} lines. A later line overrides an earlier
   * one.
   */
  Container with(String variables) {
    ArrayNode all = spec.withArray("/process/env");
    for (String line : variables.lines().toList()) {
      all.removeIf(it -> it.asText().startsWith(line.substring(0, line.indexOf('=') + 1)));
      all.add(line);
    }
    return this;
  }

  Container withoutEntryPoint() {
    spec.withArray("/process/args").removeAll();
    return this;
  }

  /** Must be called before the container starts. As with {@code docker cp}, root owns the file. */
  void copyScript(String path, String text) throws IOException {
    onHost(
        "(cd '%s' && tar -c --no-recursion .%s) | tar -xC upper"
            .formatted(image.rootfs(), Path.of(path).getParent()));
    Files.writeString(folder.resolve("upper" + path), text);
    onHost("chmod 755 upper" + path);
  }

  Job start(String... command) throws IOException {
    List.of(command).forEach(spec.withArray("/process/args")::add);
    JSON.writeValue(folder.resolve("config.json").toFile(), spec);
    return Job.begin(
        folder,
        """
        exec unshare --mount sh -ec 'mount -t overlay -o "lowerdir=%s,upperdir=upper,workdir=work" overlay rootfs
          exec runc run --pid-file pid %s' < /dev/null
        """
            .formatted(image.rootfs(), name));
  }

  /** Runs a script in the container and asserts that it succeeds. */
  String exec(String script) throws IOException {
    Command result = Command.run("", List.of("runc", "exec", name, "bash", "-ec", script));
    assertThat(result.exitCode()).as("%s: %s", script, result).isZero();
    return result.output();
  }

  /** Runs this machine's kcat in the container's network. */
  String kcat(String input, String options) {
    return onHost(
        "echo %s | timeout 60 nsenter --net --target $(cat pid) kcat -q -m 60 %s"
            .formatted(input, options));
  }

  private String onHost(String line) {
    return Job.begin(folder, line).awaitExit(0);
  }

  @Override
  public void close() {
    onHost("runc delete --force " + name);
  }
}
