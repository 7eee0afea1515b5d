package io.barnabas.broker.security;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.PluginSettings;
import io.barnabas.config.SecurityFiles;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.BearerServer;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.PlainServer;
import io.barnabas.protocol.login.ScramCredential;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.login.ScramServer;
import io.barnabas.protocol.login.SecurityPlugins;
import io.barnabas.protocol.login.ServerExchange;
import io.barnabas.protocol.login.ServerExchange.Standing;
import io.barnabas.protocol.login.TokenVerifier;
import io.barnabas.security.login.ClientCredentials;
import io.barnabas.security.login.JaasFile;
import io.barnabas.security.login.KerberosService;
import io.barnabas.security.login.Nonces;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ways in which clients log in at one listener, by the names of SASL. Any shard. */
final class Mechanisms {
  private static final Logger log = LoggerFactory.getLogger(Mechanisms.class);

  static final String BEARER = "OAUTHBEARER";
  private static final String PLAIN = "PLAIN";

  /** Before the name of a user of PLAIN, among the options of its login module. */
  private static final String USER = "user_";

  /** Where a callback handler checks credentials, ours accept nobody. */
  private static final Mechanism OF_PLUGIN =
      new Mechanism(() -> new PlainServer((_, _) -> false), (_, _) -> false);

  private final Map<String, Mechanism> byName = new HashMap<>();
  private final List<String> names;
  private final Set<String> configuredUsers = new HashSet<>();
  private final Map<String, String> plainPasswords = new HashMap<>();
  private final Predicate<String> isOfNodes;

  /**
   * One of them.
   *
   * @param logins begins a new login
   * @param passwords whether a user has a password, for who asks without SASL
   */
  private record Mechanism(
      Supplier<ServerExchange> logins, BiPredicate<String, String> passwords) {}

  /**
   * Reads what the listener's settings say.
   *
   * @param tokens checks those of a listener
   * @throws InvalidConfigException if one can't be used
   */
  Mechanisms(
      BrokerConfig config,
      String listener,
      Supplier<ClusterImage> image,
      Function<String, TokenVerifier> tokens) {
    this(config, listener, image, tokens, BootstrapUsers.NONE);
  }

  Mechanisms(
      BrokerConfig config,
      String listener,
      Supplier<ClusterImage> image,
      Function<String, TokenVerifier> tokens,
      BootstrapUsers bootstrap) {
    names = enabled(config, listener);
    Optional<String> nodesUser =
        ofNodes(config, listener)
            .filter(it -> names.contains(it) && bootstrap.nodes().isEmpty())
            .filter(it -> new PluginSettings(config).serverHandler(listener, it).isEmpty())
            .flatMap(it -> find(config, listener, it))
            .map(entry -> entry.options().get("username"));
    isOfNodes = user -> nodesUser.equals(Optional.of(user)) && !config.cluster().isAlone();
    for (String name : names) {
      if (new PluginSettings(config).serverHandler(listener, name).isPresent()) {
        byName.put(name, OF_PLUGIN);
        continue;
      }
      byName.put(
          name,
          name.equals(BEARER)
              ? new Mechanism(() -> new BearerServer(tokens.apply(listener)), (_, _) -> false)
              : mechanism(name, config, listener, image, bootstrap));
    }
  }

  /** The names that a listener's settings have. */
  static List<String> enabled(BrokerConfig config, String listener) {
    String text = config.textOf(listener, "sasl.enabled.mechanisms");
    return Arrays.stream(text == null ? new String[0] : text.split(",", -1))
        .map(String::strip)
        .toList();
  }

  /** The mechanism by which nodes log in at a listener; empty where it is for clients only. */
  static Optional<String> ofNodes(BrokerConfig config, String listener) {
    if (config.listeners().controllers().stream()
        .anyMatch(it -> it.name().equalsIgnoreCase(listener))) {
      return Optional.ofNullable(config.textOf(listener, "sasl.mechanism.controller.protocol"));
    }
    return Optional.ofNullable(config.textOf(listener, "sasl.mechanism.inter.broker.protocol"))
        .filter(_ -> listener.equalsIgnoreCase(config.interBrokerListener()));
  }

  private Mechanism mechanism(
      String name,
      BrokerConfig config,
      String listener,
      Supplier<ClusterImage> image,
      BootstrapUsers bootstrap) {
    if (name.equals(KerberosService.MECHANISM)) {
      // A principal builder gets the whole name, so no rule may refuse it before.
      String rules =
          new PluginSettings(config).principalBuilder(listener).isPresent()
              ? "RULE:[1:$1],RULE:[2:$1]"
              : config.textOf(listener, name, "sasl.kerberos.principal.to.local.rules");
      KerberosService service =
          new KerberosService(entry(config, listener, name).options(), String.valueOf(rules));
      return new Mechanism(service::begin, (_, _) -> false);
    }
    if (name.equals(PLAIN)) {
      Map<String, String> passwords = passwords(config, listener);
      configuredUsers.addAll(passwords.keySet());
      plainPasswords.putAll(passwords);
      BiPredicate<String, String> known =
          (user, password) -> matches(passwords.get(user), password);
      return new Mechanism(() -> new PlainServer(known), known);
    }
    ScramMechanism scram =
        ScramMechanism.forName(name)
            .orElseThrow(
                () ->
                    new InvalidConfigException(
                        "The listener %s has sasl.enabled.mechanisms=%s; use SCRAM-SHA-256, SCRAM-SHA-512, PLAIN, OAUTHBEARER or GSSAPI"
                            .formatted(listener, name)));
    TokenAccounts tokens = new TokenAccounts(config.tokens(), scram, image);
    OwnAccount own = OwnAccount.of(config, listener, scram);
    Optional.ofNullable(own.user()).ifPresent(configuredUsers::add);
    Function<String, @Nullable ScramCredential> credentials =
        user -> {
          if (bootstrap.nodes().isPresent() && user.equals(SecurityFiles.NODE_USER)) {
            return null; // a super user, whose passwords are only in the nodes' file
          }
          ScramCredential known = image.get().users().find(user, scram);
          boolean isRevoked =
              bootstrap.wasCreated(user, scram)
                  && (bootstrap.nodes().isPresent()
                      || !isUsedByNodes(config, listener, image.get()));
          return known != null || isRevoked ? known : own.find(user);
        };
    Optional<NodePasswords> nodes =
        bootstrap.nodes().filter(_ -> ofNodes(config, listener).isPresent());
    Function<String, List<ScramCredential>> overSasl =
        user ->
            nodes.isPresent() && user.equals(SecurityFiles.NODE_USER)
                ? nodes.get().credentials(scram)
                : Stream.ofNullable(credentials.apply(user)).toList();
    return new Mechanism(
        () -> new ScramServer(scram, overSasl, tokens::find, Nonces.next()),
        (user, password) -> {
          ScramCredential known = credentials.apply(user);
          return known != null && known.matches(password);
        });
  }

  /** Deleting a user must not cut nodes off from each other: nobody could create it again. */
  private static boolean isUsedByNodes(BrokerConfig config, String listener, ClusterImage image) {
    return listener.equalsIgnoreCase(config.interBrokerListener())
        ? image.brokers().size() > 1
        : ofNodes(config, listener).isPresent();
  }

  private static boolean matches(@Nullable String known, String given) {
    return known != null
        && MessageDigest.isEqual(
            known.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
  }

  private static Map<String, String> passwords(BrokerConfig config, String listener) {
    Map<String, String> passwords = new HashMap<>();
    if (find(config, listener, PLAIN).isEmpty() && !fileEntries(listener).isEmpty()) {
      // Kafka starts with any module in the file.
      log.warn(
          "The listener {} enables PLAIN, but the JAAS file has no PlainLoginModule for it: all PLAIN logins fail",
          listener);
      return passwords;
    }
    JaasText.Entry entry = entry(config, listener, PLAIN);
    if (!entry.module().equals("PlainLoginModule")) {
      throw new InvalidConfigException(
          "The listener %s needs a PlainLoginModule in %s, not %s"
              .formatted(listener, settingOf(PLAIN), entry));
    }
    entry
        .options()
        .forEach(
            (name, value) -> {
              if (name.startsWith(USER)) {
                passwords.put(name.substring(USER.length()), value);
              }
            });
    return passwords;
  }

  /**
   * A mechanism's login module: of the listener's settings, else of the file for the JVM.
   *
   * @throws InvalidConfigException if there is none
   */
  static JaasText.Entry entry(BrokerConfig config, String listener, String mechanism) {
    return find(config, listener, mechanism)
        .orElseThrow(
            () ->
                new InvalidConfigException(
                    "The listener %s needs credentials for %s: set listener.name.%s.%s"
                        .formatted(
                            listener,
                            mechanism,
                            listener.toLowerCase(Locale.ROOT),
                            settingOf(mechanism))));
  }

  static Optional<JaasText.Entry> find(BrokerConfig config, String listener, String mechanism) {
    String text = config.textOf(listener, settingOf(mechanism));
    if (text != null) {
      PluginSettings plugins = new PluginSettings(config);
      JaasText.Entry entry = ClientCredentials.parse(text);
      boolean isOfPlugins =
          plugins.serverHandler(listener, mechanism).isPresent()
              && plugins.loginHandler(listener, mechanism).isPresent();
      return Optional.of(isOfPlugins ? entry : builtIn(entry, listener, settingOf(mechanism)));
    }
    String module =
        switch (mechanism) {
          case PLAIN -> "PlainLoginModule";
          case BEARER -> "OAuthBearerLoginModule";
          case KerberosService.MECHANISM -> "Krb5LoginModule";
          default -> "ScramLoginModule";
        };
    return fileEntries(listener).stream()
        .map(entry -> builtIn(entry, listener, "java.security.auth.login.config"))
        .filter(entry -> entry.module().equals(module))
        .reduce(Mechanisms::merge);
  }

  private static List<JaasText.Entry> fileEntries(String listener) {
    return JaasFile.context(listener.toLowerCase(Locale.ROOT) + ".KafkaServer", "KafkaServer");
  }

  /** Kafka looks a user up in each entry of the module, and takes the first. */
  private static JaasText.Entry merge(JaasText.Entry first, JaasText.Entry second) {
    Map<String, String> options = new HashMap<>(second.options());
    options.keySet().removeIf(name -> !name.startsWith(USER));
    options.putAll(first.options());
    return new JaasText.Entry(first.module(), options, first.className());
  }

  /** Another module's options may be hashes, which must not become passwords. */
  private static JaasText.Entry builtIn(JaasText.Entry entry, String listener, String setting) {
    if (!SecurityPlugins.isBuiltIn(entry)) {
      throw new InvalidConfigException(
          "Unsupported login module %s in %s of the listener %s: it loads only from sasl.jaas.config, beside a server and a login callback handler of your own"
              .formatted(entry.className(), setting, listener));
    }
    return entry;
  }

  private static String settingOf(String mechanism) {
    return mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config";
  }

  /** In the order of the configuration. */
  List<String> names() {
    return names;
  }

  /** The users whose passwords are in JAAS settings. */
  Set<String> configuredUsers() {
    return configuredUsers;
  }

  /** Whether the user has a PLAIN password, which only the broker's settings can change. */
  boolean hasPlainUser(String user) {
    return plainPasswords.containsKey(user);
  }

  /** Whether several nodes log in here with this user's password from their JAAS configuration. */
  boolean isOfNodes(String user) {
    return isOfNodes.test(user);
  }

  /**
   * What has become of a login that these mechanisms began. The nodes' JAAS login always stands:
   * they could not log in again before each has restarted.
   *
   * @param now the listener's present mechanisms
   */
  Standing standingOf(String mechanism, ServerExchange login, Mechanisms now) {
    Principal known = login.principal();
    if (known == null || (!known.isDelegate() && isOfNodes(known.name()))) {
      return Standing.VALID;
    }
    if (!now.has(mechanism) || (mechanism.equals(PLAIN) && !now.hasPlainUser(known.name()))) {
      return Standing.DELETED;
    }
    return mechanism.equals(PLAIN)
            && !Objects.equals(
                plainPasswords.get(known.name()), now.plainPasswords.get(known.name()))
        ? Standing.CHANGED
        : login.standing();
  }

  boolean havePasswords() {
    return !Set.of(BEARER, KerberosService.MECHANISM).containsAll(names);
  }

  boolean has(String name) {
    return byName.containsKey(name);
  }

  /** A new login by a mechanism that is {@linkplain #has there}. */
  ServerExchange begin(String name) {
    Mechanism found = byName.get(name);
    if (found == null) {
      throw new IllegalArgumentException(name);
    }
    return found.logins().get();
  }

  /**
   * Whether a user can log in with a password, by any of the mechanisms. Takes milliseconds. As in
   * PLAIN, an empty name or password never counts: an unset variable leaves one in the file.
   */
  boolean accept(String user, String password) {
    return !user.isEmpty()
        && !password.isEmpty()
        && byName.values().stream()
            .anyMatch(mechanism -> mechanism.passwords().test(user, password));
  }
}
