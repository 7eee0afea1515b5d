package io.barnabas.cli.secure;

import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.HostDefaults;
import io.barnabas.metadata.config.Listener;
import io.barnabas.metadata.config.PropertiesText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A broker's settings, to which those of its security are added at the end, where they count over
 * what comes before.
 */
record ServerSettings(Path file, String text, BrokerConfig config) {
  private static final String TITLE = "# Written by barnabas secure";

  /** Lines that would have no effect any more. */
  private static final Pattern REPLACED =
      Pattern.compile(
          "(?m)^[ \\t]*(inter\\.broker\\.listener\\.name|host\\.name|port|listeners|advertised\\.[a-z.]+)\\s*=");

  private static final String OWNER_AND_GROUP = "rw-r-----";

  static ServerSettings read(Path file) throws IOException {
    String text = Files.readString(file);
    BrokerConfig config =
        BrokerConfig.parse(PropertiesText.parse(text, List.of()), new HostDefaults(1, "data"));
    return new ServerSettings(file, text, config);
  }

  boolean isSecured() {
    return text.contains(TITLE);
  }

  /** Where clients reach the broker, before and after. */
  int port() {
    return (config.cluster().isBroker()
            ? config.listeners().bound()
            : config.listeners().controllers())
        .getFirst()
        .port();
  }

  /** The names by which other nodes reach this one's controller; its certificate needs them. */
  List<String> controllerHosts() {
    return config.listeners().advertisedControllers().stream()
        .map(Listener::host)
        .filter(host -> !host.isEmpty())
        .toList();
  }

  /** One listener for clients, where the node has any, and the controller's as they were. */
  private String listeners(String host, List<Listener> controllers) {
    return Stream.concat(
            Stream.of("SASL_SSL://" + host + ":" + port()).filter(_ -> config.cluster().isBroker()),
            controllers.stream().map(Listener::toString))
        .collect(Collectors.joining(","));
  }

  /** Who reaches a controller could change everything, so its listener is closed too. */
  private static String ofControllers(String listener, String password) {
    return """
    listener.security.protocol.map=SASL_SSL:SASL_SSL,%s:SASL_SSL
    sasl.mechanism.controller.protocol=%s
    listener.name.%s.sasl.jaas.config=%s
    """
        .formatted(
            listener,
            SecurityFolder.MECHANISM,
            (listener + "." + SecurityFolder.MECHANISM).toLowerCase(Locale.ROOT),
            SecurityFolder.loginModule(password));
  }

  /**
   * Has the broker listen on all of the machine's addresses, and let in who has a password.
   *
   * @param host what clients are told
   */
  void secure(SecurityFolder folder, String host, String password) throws IOException {
    String shownHost = host.indexOf(':') < 0 ? host : "[" + host + "]";
    String added =
        """

        %1$s. The passwords are in config/security; without these lines everybody is let in.
        listeners=%2$s
        advertised.listeners=%3$s
        security.inter.broker.protocol=SASL_SSL
        sasl.enabled.mechanisms=%4$s
        sasl.mechanism.inter.broker.protocol=%4$s
        listener.name.sasl_ssl.%5$s.sasl.jaas.config=%6$s
        ssl.keystore.type=PEM
        ssl.keystore.location=%7$s
        ssl.truststore.type=PEM
        ssl.truststore.location=%8$s
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        super.users=User:%9$s
        """
            .formatted(
                TITLE,
                listeners("", config.listeners().controllers()),
                listeners(shownHost, config.listeners().advertisedControllers()),
                SecurityFolder.MECHANISM,
                SecurityFolder.MECHANISM.toLowerCase(Locale.ROOT),
                SecurityFolder.loginModule(password),
                folder.broker(),
                folder.authority(),
                SecurityFolder.USER);
    String before = REPLACED.matcher(text.stripTrailing()).replaceAll("#$0");
    SecurityFolder.write(
        file,
        before
            + "\n"
            + added
            + config.controllerListener().map(name -> ofControllers(name, password)).orElse(""),
        OWNER_AND_GROUP);
  }
}
