package io.barnabas.broker.security;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.text.UserTextException;
import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.ClientLogins;
import io.barnabas.protocol.login.ScramCredential;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.security.login.ClientCredentials;
import io.barnabas.security.login.Nonces;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The passwords of the nodes' own user. A node accepts all in its file, and tries them in turn. So
 * two nodes reach each other while their files have one in common, and files can be replaced one by
 * one. They are not in the metadata, which a node must log in to read. Any thread.
 */
final class NodePasswords {
  private static final Logger log = LoggerFactory.getLogger(NodePasswords.class);
  private static final int SALT_BYTES = 18;
  private static final int MAX_PASSWORDS = 4;

  private final Path file;

  /** Outlasts a reload, so that a password that stays keeps its connections. */
  private final byte[] salt = Nonces.nextBytes(SALT_BYTES);

  private volatile Loaded loaded;
  private String lastRefusal = "";

  /** Salting takes milliseconds, so its results are kept. */
  private record Loaded(
      List<String> passwords,
      Map<ScramMechanism, List<ScramCredential>> credentials,
      Map<ScramMechanism, List<ClientLogins>> logins) {
    Loaded(List<String> passwords) {
      this(passwords, new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
    }
  }

  /**
   * Reads the file, which blocks.
   *
   * @throws InvalidConfigException if it has no password
   */
  NodePasswords(Path file) {
    this.file = file;
    loaded = new Loaded(read());
  }

  private List<String> read() {
    try {
      List<String> passwords = SecurityFiles.nodePasswordsIn(file);
      if (passwords.isEmpty() || passwords.size() > MAX_PASSWORDS) {
        throw new InvalidConfigException(
            "%s: %s must have 1 to %d passwords, one on each line"
                .formatted(SecurityFiles.NODE_PASSWORDS, file, MAX_PASSWORDS));
      }
      return passwords;
    } catch (UserTextException e) {
      throw new InvalidConfigException(SecurityFiles.NODE_PASSWORDS + ": " + e.getMessage(), e);
    }
  }

  /** Reads the file again, and returns whether it has changed. Blocks. */
  synchronized boolean reload() {
    try {
      List<String> passwords = read();
      lastRefusal = "";
      if (!passwords.equals(loaded.passwords())) {
        loaded = new Loaded(passwords);
        log.info("The nodes' login uses the new content of {} from now on", file);
        return true;
      }
    } catch (InvalidConfigException e) {
      if (!lastRefusal.equals(e.getMessage())) {
        log.warn("The nodes' login keeps its previous passwords: {}", e.getMessage());
      }
      lastRefusal = String.valueOf(e.getMessage());
    }
    return false;
  }

  boolean isRotating() {
    return loaded.passwords().size() > 1;
  }

  List<ScramCredential> credentials(ScramMechanism mechanism) {
    Loaded now = loaded;
    return now.credentials()
        .computeIfAbsent(
            mechanism,
            _ ->
                now.passwords().stream()
                    .map(
                        it ->
                            ScramCredential.of(mechanism, it, salt, ScramMechanism.MIN_ITERATIONS))
                    .toList());
  }

  /**
   * @param last for nodes that have no such file yet
   */
  ClientLogins logins(ScramMechanism mechanism, ClientLogins last) {
    return new ClientLogins() {
      @Override
      public CompletionStage<ClientExchange> begin(String host) {
        return inTurn().getFirst().begin(host);
      }

      @Override
      public List<ClientLogins> inTurn() {
        return Stream.concat(own(mechanism).stream(), Stream.of(last)).toList();
      }
    };
  }

  private List<ClientLogins> own(ScramMechanism mechanism) {
    Loaded now = loaded;
    return now.logins()
        .computeIfAbsent(
            mechanism,
            _ ->
                now.passwords().stream()
                    .map(
                        it ->
                            ClientCredentials.scram(mechanism, SecurityFiles.NODE_USER, it, false))
                    .toList());
  }
}
