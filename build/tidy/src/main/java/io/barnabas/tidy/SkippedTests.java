package io.barnabas.tidy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Reports the tests that a run skipped, and fails CI for a skip that is not listed with a reason.
 */
public final class SkippedTests {
  private SkippedTests() {}

  record Skip(String className, String method, String message) {
    /** A line of the list is "class | part of the message | reason". */
    boolean isAllowedBy(String line) {
      String[] fields = line.split(" \\| ", -1);
      return fields.length == 3
          && className.endsWith("." + fields[0])
          && message.contains(fields[1])
          && !fields[2].isBlank();
    }
  }

  /** Takes the list of allowed skips or {@code --since FILE}, and the folder to search. */
  public static void main(String[] arguments) throws IOException {
    if (arguments[0].equals("--since")) {
      summary(Path.of(arguments[2]), Files.getLastModifiedTime(Path.of(arguments[1])))
          .forEach(System.out::println);
      return;
    }
    List<Skip> skips = unlisted(Files.readAllLines(Path.of(arguments[0])), Path.of(arguments[1]));
    skips.forEach(skip -> System.err.println("Not listed in " + arguments[0] + ": " + skip));
    System.exit(skips.isEmpty() ? 0 : 1);
  }

  static List<Skip> unlisted(List<String> allowed, Path root) throws IOException {
    List<Skip> skips = new ArrayList<>();
    for (Path report : reports(root)) {
      skips.addAll(skipsIn(report));
    }
    skips.removeIf(skip -> allowed.stream().anyMatch(skip::isAllowedBy));
    return skips;
  }

  /** Returns one line for each skip reason in the reports written since the given time. */
  static List<String> summary(Path root, FileTime since) throws IOException {
    Map<String, Set<String>> classes = new TreeMap<>();
    for (Path report : reports(root)) {
      if (Files.getLastModifiedTime(report).compareTo(since) >= 0) {
        for (Skip skip : skipsIn(report)) {
          classes
              .computeIfAbsent(
                  skip.message().replaceFirst("^.*(Assumption failed|Exception): ", ""),
                  _ -> new TreeSet<>())
              .add(skip.className().replaceFirst(".*\\.", ""));
        }
      }
    }
    return classes.entrySet().stream()
        .map(it -> "Skipped in " + String.join(", ", it.getValue()) + ": " + it.getKey())
        .toList();
  }

  private static List<Path> reports(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      List<Path> reports =
          files
              .filter(it -> it.toString().matches(".*/surefire-reports/(slow/)?TEST-.*\\.xml"))
              .toList();
      if (reports.isEmpty()) {
        throw new IOException("No test reports under " + root);
      }
      return reports;
    }
  }

  private static List<Skip> skipsIn(Path report) throws IOException {
    try {
      NodeList skipped =
          DocumentBuilderFactory.newInstance()
              .newDocumentBuilder()
              .parse(report.toFile())
              .getElementsByTagName("skipped");
      return IntStream.range(0, skipped.getLength())
          .mapToObj(i -> skipOf((Element) skipped.item(i)))
          .toList();
    } catch (SAXException | ParserConfigurationException e) {
      throw new IOException("Cannot read " + report, e);
    }
  }

  /** Takes the reason from a disabled test's message, or from a failed assumption's stack trace. */
  private static Skip skipOf(Element skipped) {
    Element test = (Element) skipped.getParentNode();
    String message = skipped.getAttribute("message") + " " + skipped.getTextContent().strip();
    return new Skip(
        test.getAttribute("classname"),
        test.getAttribute("name"),
        message.lines().findFirst().orElse("").strip());
  }
}
