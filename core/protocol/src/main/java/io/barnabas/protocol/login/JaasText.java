package io.barnabas.protocol.login;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads credentials in the form of Java's login configurations, as people type them for Kafka:
 * {@code org.apache.kafka...PlainLoginModule required username="ann" password="...";}. In a file
 * each context has a name and braces around it.
 *
 * <p>What Kafka accepts means what it means there. Only what it refuses is read leniently.
 */
public final class JaasText {
  private static final Set<String> FLAGS =
      Set.of("required", "requisite", "sufficient", "optional");

  /** The JDK leaves what is in double braces alone. */
  private static final Pattern PROPERTY =
      Pattern.compile("\\$\\{\\{.*?(?:}}|\\z)|\\$\\{([^}]*+)}", Pattern.DOTALL);

  private JaasText() {}

  /**
   * One login module with its options.
   *
   * @param module the simple name of its class
   * @param className as it was written
   */
  public record Entry(String module, Map<String, String> options, String className) {

    /** Not the options, for they have passwords. */
    @Override
    public String toString() {
      return module;
    }
  }

  /**
   * Reads one context.
   *
   * @throws IllegalArgumentException if it has another form; the message has nothing of the text
   */
  public static Entry parseEntry(String text) {
    try {
      return onlyEntry(JaasTokens.strict(text, "-_$"));
    } catch (IllegalArgumentException refusedByKafka) {
      return onlyEntry(JaasTokens.lenient(text));
    }
  }

  /**
   * Reads a file's contexts by their names, and replaces {@code ${property}} in values.
   *
   * @param properties null for one that is not set, which is an error
   */
  public static Map<String, List<Entry>> parseFile(
      String text, Function<String, @Nullable String> properties) {
    try {
      return contexts(JaasTokens.strict(text, "-_$*"), properties);
    } catch (IllegalArgumentException refusedByKafka) {
      return contexts(JaasTokens.lenient(text), properties);
    }
  }

  /** The options of a module in a context, empty where it is not there. */
  public static Optional<Entry> find(List<Entry> entries, String module) {
    return entries.stream().filter(entry -> entry.module().equals(module)).findFirst();
  }

  private static Entry onlyEntry(JaasTokens tokens) {
    Entry entry = entry(tokens, value -> value);
    if (tokens.hasMore()) {
      throw tokens.error("there must be one login module");
    }
    return entry;
  }

  private static Map<String, List<Entry>> contexts(
      JaasTokens tokens, Function<String, @Nullable String> properties) {
    Map<String, List<Entry>> contexts = new LinkedHashMap<>();
    while (tokens.hasMore()) {
      List<Entry> entries = new ArrayList<>();
      if (contexts.put(tokens.text("the name of a context"), entries) != null) {
        throw tokens.error("a second context of this name");
      }
      tokens.expect('{');
      while (!tokens.skip('}')) {
        entries.add(entry(tokens, value -> expand(value, properties, tokens)));
      }
      tokens.expect(';');
    }
    return contexts;
  }

  private static Entry entry(JaasTokens tokens, UnaryOperator<String> expansion) {
    String type = tokens.text("a login module");
    if (!FLAGS.contains(tokens.text("'required'").toLowerCase(Locale.ROOT))) {
      throw tokens.error("expected 'required' after the login module");
    }
    Map<String, String> options = new LinkedHashMap<>();
    while (!tokens.skip(';')) {
      String name = tokens.text("an option, or the semicolon at the end");
      tokens.expect('=');
      options.put(name, expansion.apply(tokens.text("a value")));
    }
    return new Entry(type.substring(type.lastIndexOf('.') + 1), options, type);
  }

  private static String expand(
      String value, Function<String, @Nullable String> properties, JaasTokens tokens) {
    return PROPERTY
        .matcher(value)
        .replaceAll(
            found -> {
              String name = found.group(1);
              String text = name == null ? found.group() : properties.apply(name);
              if (text == null || (text.isEmpty() && found.group().equals(value))) {
                throw tokens.error("the system property " + name + " is not set");
              }
              return Matcher.quoteReplacement(text);
            });
  }
}
