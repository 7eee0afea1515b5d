package io.barnabas.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each public type has an example that compiles, unless it is internal. */
class JavadocTest {
  private static final Path SOURCES = Path.of("src/main/java");
  private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre>\\{@code\n(.*?)}</pre>");

  /** What examples take for granted. */
  private static final String GIVEN =
      """
      import static io.barnabas.client.Handling.*;
      import static java.nio.charset.StandardCharsets.UTF_8;
      import io.barnabas.client.consume.Consumer;
      import module java.base;
      abstract class Examples {
        record Order(long id, String customer) {}
        Barnabas barnabas;
        Cluster cluster;
        TopicPartition partition;
        Producer<String, Order> producer;
        Consumer<String, Order> consumer;
        ProducerRecord<String, Order> record, withdrawal, deposit;
        Order order;
        boolean running;
        abstract void charge(Order order);
        abstract void note(Object news);
        abstract <R> R withTraceId(R record);
      """;

  private static List<Path> sources() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  @Test
  void each_public_type_has_an_example() throws IOException {
    List<Path> without = new ArrayList<>();
    for (Path source : sources()) {
      String[] parts = Files.readString(source).split("\npublic ", 2);
      if (parts.length == 2
          && !parts[0].contains("<p>Internal:")
          && !EXAMPLE.matcher(parts[0]).find()) {
        without.add(source);
      }
    }
    assertThat(without)
        .as("give them an example, or a paragraph that begins with 'Internal:'")
        .isEmpty();
  }

  @Test
  void all_examples_compile(@TempDir Path folder) throws IOException {
    Set<String> packages =
        new TreeSet<>(
            List.of(ErrorCode.class.getPackageName(), FetchRequest.class.getPackageName()));
    List<String> examples = new ArrayList<>();
    for (Path source : sources()) {
      packages.add(SOURCES.relativize(source.getParent()).toString().replace('/', '.'));
      EXAMPLE
          .matcher(Files.readString(source))
          .results()
          .forEach(
              found -> examples.add("{\n" + found.group(1).replaceAll("(?m)^ *\\*", "") + "}\n"));
    }
    assertThat(examples).hasSizeGreaterThan(60);
    String imports =
        packages.stream().map("import %s.*;\n"::formatted).collect(Collectors.joining());
    Path file =
        Files.writeString(
            folder.resolve("Examples.java"), imports + GIVEN + String.join("", examples) + "}");
    ByteArrayOutputStream complaints = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, complaints, "-proc:none", file.toString());
    assertThat(exitCode).as(complaints.toString(UTF_8)).isZero();
  }
}
