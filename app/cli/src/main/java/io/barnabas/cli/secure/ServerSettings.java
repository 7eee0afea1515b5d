package io.barnabas.cli.secure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.PropertyLine;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.Listener;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.environment.text.UserText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A broker's properties file, to which the security settings are added at the end.
 *
 * @param charset one that gives every byte back, whatever the comments were written in
 * @param mark its byte order mark
 */
record ServerSettings(Path file, Charset charset, String mark, String text, BrokerConfig config) {
  static final String TITLE = "# Written by barnabas secure";

  /** Names that would have no effect any more, or contradict the new ones. */
  static final Pattern OBSOLETE =
      Pattern.compile(
          "inter\\.broker\\.listener\\.name|security\\.inter\\.broker\\.protocol|listener\\.security\\.protocol\\.map|host\\.name|port|advertised\\..*|(listener\\.name\\..*\\.)?ssl\\.(key|keystore|truststore)\\..*");

  /** A comment, or a setting with its continuation lines. */
  private static final Pattern ENTRY =
      Pattern.compile(
          "[#!][^\r\n]*+|([\\w.-]++)(?:[^\\\\\r\n]++|\\\\\r\n|\\\\.)*+", Pattern.DOTALL);

  private static final String UTF_8_MARK = new String("\uFEFF".getBytes(UTF_8), ISO_8859_1);
  private static final String OWNER_AND_GROUP = "rw-r-----";

  static ServerSettings read(Path file, Path home) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    Charset marked = UserText.charsetOf(bytes, file.toString());
    Charset charset = marked.equals(UTF_8) ? ISO_8859_1 : marked;
    String text = new String(bytes, charset);
    // UTF-32's decoder drops the mark.
    String mark = charset.equals(marked) ? "\uFEFF" : text.startsWith(UTF_8_MARK) ? UTF_8_MARK : "";
    return new ServerSettings(
        file.toRealPath(),
        charset,
        mark,
        text.replaceFirst("^" + mark, ""),
        BrokerConfig.parseUnresolved(
            UserProperties.read(file), new HostDefaults(1, home.resolve("data").toString())));
  }

  boolean isSecured() {
    return text.contains(TITLE);
  }

  /** The names by which clients and other nodes reach this one; its certificate needs them. */
  static List<String> hostsOf(BrokerConfig config) {
    return Stream.concat(
            config.listeners().advertised().stream(),
            config.listeners().advertisedControllers().stream())
        .map(Listener::host)
        .filter(host -> !Listener.isWildcard(host))
        .toList();
  }

  /**
   * Comments out what the settings replace, and adds them. A result that can't be read is not
   * written.
   */
  void add(Map<String, String> settings, Ownership owners) throws IOException {
    boolean isFirst = !isSecured();
    String title =
        TITLE
            + (isFirst
                ? ". The passwords are in config/security; without these lines everybody is let in."
                : ", at a later run.");
    add(title, settings, name -> isFirst && OBSOLETE.matcher(name).matches(), owners);
  }

  /**
   * The same under another title.
   *
   * @param isObsolete the settings that are commented out too
   */
  void add(
      String title, Map<String, String> settings, Predicate<String> isObsolete, Ownership owners)
      throws IOException {
    String kept =
        ENTRY
            .matcher(text.replace("\u001A", ""))
            .replaceAll(
                entry -> {
                  String name = entry.group(1);
                  boolean isReplaced =
                      name != null && (settings.containsKey(name) || isObsolete.test(name));
                  return Matcher.quoteReplacement(
                      isReplaced
                          ? "#" + entry.group().replaceAll("\r\n|\r|\n", "$0#")
                          : entry.group());
                });
    StringBuilder added = new StringBuilder("\n\n" + title + "\n");
    settings.forEach((name, value) -> added.append(PropertyLine.of(name, value)));
    byte[] whole =
        (mark
                + kept.stripTrailing()
                + added.toString().replace("\n", text.contains("\r\n") ? "\r\n" : "\n"))
            .getBytes(charset);
    BrokerConfig.parseUnresolved(
        UserProperties.parse(UserProperties.decode(whole, file.toString()), file.toString()),
        new HostDefaults(1, "data"));
    owners.write(file, whole, owners.service(), OWNER_AND_GROUP);
  }

  void makeReadable(Ownership owners) throws IOException {
    if (!Files.getOwner(file).equals(owners.service())) {
      owners.give(file, owners.service(), OWNER_AND_GROUP);
    }
  }
}
