package io.barnabas.conformance.release;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;

/**
 * The Maven artifacts that applications may depend on.
 *
 * @param contents for each artifact, its public types and the Barnabas artifacts that it exposes
 *     transitively
 */
record Artifacts(Map<String, Set<String>> contents) {
  /** The top folders of the product. A module uses only modules of its own or an earlier folder. */
  static final List<String> FOLDERS =
      List.of("core", "io", "client", "broker", "web", "app", "adapters");

  private static final String PASSED_ON =
      "/project/dependencies/dependency[groupId='io.barnabas' and not(optional='true')"
          + " and (not(scope) or scope='compile')]/artifactId";

  static List<Path> modules(Path checkout) throws IOException {
    List<Path> modules = new ArrayList<>();
    for (String layer : FOLDERS) {
      try (Stream<Path> folders = Files.list(checkout.resolve(layer))) {
        folders.sorted().forEach(modules::add);
      }
    }
    modules.removeIf(it -> !Files.exists(it.resolve("pom.xml")));
    return modules;
  }

  static List<Path> classFiles(Path module) throws IOException {
    try (Stream<Path> files = Files.walk(module.resolve("target/classes"))) {
      return files.filter(it -> it.toString().endsWith(".class")).sorted().toList();
    }
  }

  static String className(Path module, Path classFile) {
    String name = module.resolve("target/classes").relativize(classFile).toString();
    return name.replaceFirst("\\.class$", "").replace('/', '.');
  }

  static Artifacts of(Path builtCheckout, PublicTypes types) throws IOException {
    Map<String, Set<String>> contents = new TreeMap<>();
    XPath path = XPathFactory.newDefaultInstance().newXPath();
    for (Path module : modules(builtCheckout)) {
      Set<String> names = new TreeSet<>();
      classFiles(module).stream()
          .map(it -> className(module, it))
          .filter(types::contains)
          .forEach(names::add);
      try {
        Document pom =
            DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(module.resolve("pom.xml").toFile());
        path.evaluateExpression(PASSED_ON, pom, XPathNodes.class)
            .forEach(it -> names.add(it.getTextContent()));
        contents.put(path.evaluate("/project/artifactId", pom), names);
      } catch (ParserConfigurationException | SAXException | XPathExpressionException e) {
        throw new IOException("Can't read the POM of " + module, e);
      }
    }
    return new Artifacts(contents);
  }

  /** Reads what {@link #text} wrote. */
  static Artifacts parse(String text) {
    Map<String, Set<String>> contents = new TreeMap<>();
    for (String line : text.lines().toList()) {
      List<String> words = List.of(line.split(" ", -1));
      contents.put(words.getFirst(), new TreeSet<>(words.subList(1, words.size())));
    }
    return new Artifacts(contents);
  }

  String text() {
    return contents.entrySet().stream()
        .map(it -> it.getKey() + " " + String.join(" ", it.getValue()))
        .collect(joining("\n"));
  }

  /** The classes that a program gets by depending on this artifact alone. */
  Set<String> classPathOf(String artifact) {
    Set<String> classes = new TreeSet<>();
    for (String name : contents.getOrDefault(artifact, Set.of())) {
      classes.addAll(contents.containsKey(name) ? classPathOf(name) : Set.of(name));
    }
    return classes;
  }

  String holderOf(String className) {
    return contents.keySet().stream()
        .filter(it -> contents.get(it).contains(className))
        .findFirst()
        .orElse("no artifact");
  }
}
