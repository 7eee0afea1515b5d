package io.barnabas.tidy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that each module has one package below {@code io.barnabas}, and has it for itself. */
final class RootRule {
  private static final Pattern FILE =
      Pattern.compile("((?!examples/).*)/src/main/java/io/barnabas/(\\w+)/.*");

  private RootRule() {}

  static List<Finding> check(List<JavaSource> sources) {
    Map<String, String> roots = new HashMap<>();
    Map<String, String> modules = new HashMap<>();
    List<Finding> findings = new ArrayList<>();
    for (JavaSource source :
        sources.stream().sorted(Comparator.comparing(JavaSource::file)).toList()) {
      Matcher file = FILE.matcher(source.file().toString());
      if (file.matches()) {
        String module = file.group(1);
        String root = file.group(2);
        String known = roots.computeIfAbsent(module, _ -> root);
        String owner = modules.computeIfAbsent(root, _ -> module);
        if (!known.equals(root)) {
          findings.add(new Finding(source.file(), 1, module + " has the root " + known + " too"));
        } else if (!owner.equals(module)) {
          findings.add(new Finding(source.file(), 1, root + " is the root of " + owner + " too"));
        }
      }
    }
    return findings;
  }
}
