package io.barnabas.tidy;

import com.sun.source.tree.ImportTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks imports. The core imports only the core, and no Netty. The product imports no test code.
 * The coordinator and metadata never import the log. Only the quorum and the host of plugins import
 * Kafka's own classes. {@code ArchitectureTest} has the rules for each module.
 */
final class LayeringRule implements JavaRule {
  private static final Set<String> CORE =
      Set.of(
          "environment",
          "protocol",
          "record",
          "log",
          "replication",
          "remotelog",
          "mirrorsource",
          "coordinator",
          "config",
          "metadata");
  private static final Set<String> OUTSIDE_CORE =
      Set.of(
          "network",
          "security",
          "broker",
          "backup",
          "mirror",
          "schedule",
          "client",
          "cli",
          "console",
          "http",
          "objectstore",
          "observability",
          "plugin",
          "quorum",
          "registry",
          "schema",
          "server",
          "zookeeper");
  private static final Map<String, Set<String>> NEVER =
      Map.of(
          "metadata", Set.of("log", "replication", "coordinator"),
          "coordinator", Set.of("log", "replication", "config", "metadata"));

  @Override
  public List<Finding> check(JavaSource source) {
    List<Finding> findings = new ArrayList<>();
    if (source.isTest()) {
      return findings;
    }
    for (ImportTree importTree : source.unit().getImports()) {
      String imported = importTree.getQualifiedIdentifier().toString();
      String complaint = complaint(source.file().toString(), imported);
      if (complaint != null) {
        long offset = source.positions().getStartPosition(source.unit(), importTree);
        findings.add(new Finding(source.file(), source.lineOf(offset), complaint));
      }
    }
    return findings;
  }

  private static @Nullable String complaint(String file, String imported) {
    boolean isCore = file.startsWith("core/");
    boolean isProduct = file.matches("(core|io|client|broker|web|app)/.*");
    if (isProduct
        && !file.matches("broker/(quorum|plugin)/.*")
        && imported.startsWith("org.apache.kafka.")) {
      return "only broker/quorum and broker/plugin see classes of Apache Kafka: " + imported;
    }
    if (isCore && imported.startsWith("io.netty.")) {
      return "core knows no Netty: " + imported;
    }
    if (!imported.startsWith("io.barnabas.")) {
      return null;
    }
    String module = imported.split("\\.", -1)[2];
    if (isCore && !CORE.contains(module)) {
      return "core sees only core: " + imported;
    }
    if (isProduct && !CORE.contains(module) && !OUTSIDE_CORE.contains(module)) {
      return "the product sees only the product: " + imported;
    }
    String own = file.split("/", -1)[1];
    return NEVER.getOrDefault(own, Set.of()).contains(module)
        ? own + " never sees " + module + ": " + imported
        : null;
  }
}
