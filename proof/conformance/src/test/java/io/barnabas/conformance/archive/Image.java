package io.barnabas.conformance.archive;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A container image built by {@code proof/conformance/image}.
 *
 * @param config the entry point, variables and volumes of its Dockerfile
 */
record Image(Path rootfs, JsonNode config) {
  private static boolean isBuilt;

  /** Builds the archive's image, unless {@code -Dimage=KIND} selects an existing image. */
  static synchronized Image built() throws IOException, InterruptedException {
    String needs = "[ $UID-$HOSTTYPE = 0-x86_64 ] && type buildah runc mmdebstrap kcat";
    assumeTrue(
        Command.run("", List.of("bash", "-c", needs)).exitCode() == 0,
        "needs root on x64, buildah, runc, mmdebstrap and kcat");
    Path target = Archive.checkout().home().resolve("target");
    if (!isBuilt && System.getProperty("image") == null) {
      Archive.made();
      Job.begin(target, "../proof/conformance/image archive").awaitExit(0);
      isBuilt = true;
    }
    Path folder = target.resolve("image").resolve(System.getProperty("image", "archive"));
    JsonNode description = new ObjectMapper().readTree(folder.resolve("image.json").toFile());
    return new Image(folder.resolve("rootfs"), description.at("/OCIv1/config"));
  }
}
