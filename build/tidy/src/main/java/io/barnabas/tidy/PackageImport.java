package io.barnabas.tidy;

import com.sun.source.tree.MemberSelectTree;
import com.sun.source.util.TreeScanner;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A package's use of a type of another package. Names lack the prefix {@code io.barnabas}. */
record PackageImport(String from, String to, String type) implements Comparable<PackageImport> {
  private static final Pattern PACKAGE = Pattern.compile("io\\.barnabas\\.([a-z][a-z0-9_.]*)");
  private static final Pattern LINE = Pattern.compile("(\\S+) -> (\\S+)\\.(\\S+)");

  /** The inverse of {@link #toString}; null for any other text. */
  static @Nullable PackageImport parse(String line) {
    Matcher parts = LINE.matcher(line.strip());
    return parts.matches()
        ? new PackageImport(parts.group(1), parts.group(2), parts.group(3))
        : null;
  }

  /** The imports and fully qualified names of a file, each with its first line. */
  static Map<PackageImport, Long> in(JavaSource source) {
    Map<PackageImport, Long> found = new LinkedHashMap<>();
    Matcher own = PACKAGE.matcher(String.valueOf(source.unit().getPackageName()));
    if (!own.matches()) {
      return found;
    }
    new TreeScanner<@Nullable Void, @Nullable Void>() {
      @Override
      public @Nullable Void visitMemberSelect(MemberSelectTree name, @Nullable Void context) {
        String type = name.getIdentifier().toString();
        if (name.getExpression() instanceof MemberSelectTree qualifier
            && !Character.isLowerCase(type.charAt(0))) {
          Matcher other = PACKAGE.matcher(qualifier.toString());
          if (other.matches() && !other.group(1).equals(own.group(1))) {
            found.putIfAbsent(
                new PackageImport(own.group(1), other.group(1), type),
                source.lineOf(source.positions().getStartPosition(source.unit(), name)));
          }
        }
        return super.visitMemberSelect(name, null);
      }
    }.scan(source.unit(), null);
    return found;
  }

  @Override
  public int compareTo(PackageImport other) {
    return Comparator.comparing(PackageImport::toString).compare(this, other);
  }

  @Override
  public String toString() {
    return from + " -> " + to + "." + type;
  }
}
