package io.barnabas.cli.secure;

import io.barnabas.client.ClientException;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.environment.text.UserText;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.security.login.Nonces;
import io.barnabas.security.tls.PemText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The folder beside the settings that has keys, certificates and files for clients.
 *
 * @param home the installation
 */
record SecurityFolder(Path path, Path home, Ownership owners) {
  static final String USER = "admin";
  static final String MECHANISM = "SCRAM-SHA-512";

  /** Nobody thinks of a certificate that ends while all goes well. */
  private static final Duration VALIDITY = Duration.ofDays(3650);

  /** Clocks differ. */
  private static final Duration BEFORE_NOW = Duration.ofDays(1);

  private static final int PASSWORD_BYTES = 18;
  private static final String OWNER_ONLY = "rw-------";
  private static final String EVERYBODY = "rw-r--r--";

  /** The authority's certificate, which is no secret. */
  Path authority() {
    return path.resolve("ca.pem");
  }

  Path authorityKey() {
    return path.resolve("ca-key.pem");
  }

  /** The broker's key and certificate. */
  Path broker() {
    return path.resolve("broker.pem");
  }

  /** The passwords of the nodes' own user. */
  Path nodePasswords() {
    return path.resolve("node-passwords");
  }

  /**
   * Derives the first password from the CA's key, unless there is one. So nodes that share a CA
   * agree on it, even if this runs on each of them.
   */
  void ensureNodePassword() throws IOException, GeneralSecurityException {
    if (Files.exists(nodePasswords())) {
      owners.give(nodePasswords(), owners.service(), owners.keyPermissions());
      return;
    }
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(loadAuthority().identity().key().getEncoded(), mac.getAlgorithm()));
    byte[] derived = mac.doFinal(SecurityFiles.NODE_USER.getBytes(StandardCharsets.UTF_8));
    writeNodePasswords(List.of(Base64.getUrlEncoder().withoutPadding().encodeToString(derived)));
  }

  void writeNodePasswords(List<String> passwords) throws IOException {
    owners.write(
        nodePasswords(),
        (String.join("\n", passwords) + "\n").getBytes(StandardCharsets.UTF_8),
        owners.service(),
        owners.keyPermissions());
  }

  Path javaClient() {
    return path.resolve("client.properties");
  }

  Path nativeClient() {
    return path.resolve("kcat.conf");
  }

  /** How settings and commands name a file: from the installation, which upgrades replace. */
  Path nameOf(Path file) throws IOException {
    Path real = path.toRealPath().resolve(file.getFileName());
    return real.startsWith(home.toRealPath().resolve("config"))
        ? home.toRealPath().relativize(real)
        : file;
  }

  /** Has kcat's file name this folder's CA, where it names that of an earlier installation. */
  void repointNativeClient() throws IOException {
    if (Files.exists(nativeClient())) {
      String text = UserProperties.textOf(nativeClient());
      String line = Matcher.quoteReplacement("ssl.ca.location=" + nameOf(authority()));
      String changed = text.replaceAll("(?m)^ssl\\.ca\\.location=.*/security/ca\\.pem$", line);
      if (!changed.equals(text)) {
        write(nativeClient(), changed, OWNER_ONLY);
      }
    }
  }

  /** The administrator's, where the folder was copied from another node of the cluster. */
  Optional<String> password() throws IOException {
    return Files.exists(nativeClient())
        ? Optional.ofNullable(UserProperties.read(nativeClient()).get("sasl.password"))
        : Optional.empty();
  }

  /** Makes the folder, or opens it to the broker's user. */
  void create() throws IOException {
    if (!Files.exists(path)) {
      owners.give(Files.createDirectory(path), owners.operator(), "rwxr-xr-x");
    } else if (!Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_EXECUTE)) {
      owners.give(path.toRealPath(), owners.service(), "rwxr-x---");
    }
  }

  /** Makes a certificate for a broker that has these names; its authority is made at first. */
  void certify(List<String> hosts) throws IOException, GeneralSecurityException {
    create();
    Identity broker = issue(hosts);
    owners.write(
        broker(),
        (broker.keyPem() + broker.certificatePem()).getBytes(StandardCharsets.UTF_8),
        owners.service(),
        owners.keyPermissions());
  }

  /** Creates the CA if there is none, and gives its certificate to the operator. */
  Identity issue(List<String> hosts) throws IOException, GeneralSecurityException {
    if (!Files.exists(authorityKey())) {
      createAuthority();
    }
    write(authority(), pem(authority()), EVERYBODY);
    return issueFromExisting(hosts);
  }

  /** Writes nothing. */
  Identity issueFromExisting(List<String> hosts) throws IOException, GeneralSecurityException {
    SequencedSet<String> names = new LinkedHashSet<>(hosts);
    names.addAll(List.of("localhost", "127.0.0.1", "::1"));
    return loadAuthority()
        .issue("CN=" + names.getFirst(), new ArrayList<>(names), validFrom(), VALIDITY);
  }

  private Authority loadAuthority() throws IOException, GeneralSecurityException {
    return new Authority(Identity.parse(pem(authorityKey()) + "\n" + pem(authority())));
  }

  /**
   * Renews the CA's certificate in its last year, and returns whether it has. The key stays, so
   * clients with the old certificate connect until that expires.
   */
  boolean renewAuthority() throws IOException, GeneralSecurityException {
    if (!Files.exists(authorityKey())) {
      return false;
    }
    Authority present = loadAuthority();
    Instant expiry = present.identity().certificate().getNotAfter().toInstant();
    if (expiry.isAfter(Instant.now().plus(VALIDITY.dividedBy(10)))) {
      return false;
    }
    String old = escaped(pem(authority()));
    write(
        authority(), present.renewed(validFrom(), VALIDITY).identity().certificatePem(), EVERYBODY);
    if (Files.exists(javaClient())) {
      String text = UserProperties.textOf(javaClient());
      write(javaClient(), text.replace(old, escaped(pem(authority()))), OWNER_ONLY);
    }
    return true;
  }

  private static String escaped(String pem) {
    return pem.strip().replace("\n", "\\n");
  }

  private static String pem(Path file) throws IOException {
    return UserText.read(file, UserText.Comments.PEM);
  }

  private static Instant validFrom() {
    return Instant.now().minus(BEFORE_NOW);
  }

  /** The names in the broker's present certificate, which a renewal keeps. */
  List<String> certifiedHosts() throws IOException, GeneralSecurityException {
    return hostsOf(broker());
  }

  static List<String> hostsOf(Path certificate) throws IOException, GeneralSecurityException {
    if (!Files.exists(certificate)) {
      return List.of();
    }
    X509Certificate present = new PemText(pem(certificate)).certificates().getFirst();
    return Stream.ofNullable(present.getSubjectAlternativeNames())
        .flatMap(Collection::stream)
        .map(name -> name.get(1).toString().replace("0:0:0:0:0:0:0:1", "::1"))
        .toList();
  }

  private void createAuthority() throws IOException, GeneralSecurityException {
    if (Files.exists(authority())) {
      throw new ClientException(
          "%s is missing: copy it here, or delete %s for a new CA that no client trusts yet"
              .formatted(authorityKey(), path));
    }
    Identity made = Authority.create("CN=Barnabas authority", validFrom(), VALIDITY).identity();
    write(authorityKey(), made.keyPem(), OWNER_ONLY);
    write(authority(), made.certificatePem(), EVERYBODY);
  }

  static String newPassword() {
    return Base64.getUrlEncoder().encodeToString(Nonces.nextBytes(PASSWORD_BYTES));
  }

  /** The first is all that a client needs; librdkafka can't have a certificate in its settings. */
  void writeClientFiles(String password, Path authorityName) throws IOException {
    String certificate = escaped(pem(authority()));
    write(
        javaClient(),
        """
        security.protocol=SASL_SSL
        sasl.mechanism=%s
        sasl.jaas.config=%s
        ssl.truststore.type=PEM
        ssl.truststore.certificates=%s
        """
            .formatted(MECHANISM, loginModule(password), certificate),
        OWNER_ONLY);
    write(
        nativeClient(),
        """
        security.protocol=SASL_SSL
        sasl.mechanisms=%s
        sasl.username=%s
        sasl.password=%s
        ssl.ca.location=%s
        """
            .formatted(MECHANISM, USER, password, authorityName),
        OWNER_ONLY);
  }

  static String loginModule(String password) {
    return loginModule(USER, password);
  }

  static String loginModule(String user, String password) {
    return "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
        .formatted(user, password);
  }

  private void write(Path file, String text, String permissions) throws IOException {
    owners.write(file, text.getBytes(StandardCharsets.UTF_8), owners.operator(), permissions);
  }
}
