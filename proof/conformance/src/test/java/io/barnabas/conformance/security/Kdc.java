package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs MIT's KDC on the loopback address, with a keytab for each principal. A JVM has one
 * configuration of Kerberos, so all tests share it.
 */
final class Kdc {
  static final String BROKER = "kafka/localhost";
  static final String USER = "carol";

  /** The brokers of the tests have no rule for its name. */
  static final String STRANGER = "carol/elsewhere";

  private static final Path PROGRAMS = Path.of("/usr/sbin");
  private static Kdc shared;

  private final Path folder;

  private Kdc(Path folder) {
    this.folder = folder;
  }

  static boolean isInstalled() {
    return Files.exists(PROGRAMS.resolve("kadmin.local"));
  }

  static synchronized Kdc shared() {
    assumeTrue(isInstalled(), "there is no KDC (Debian: apt install krb5-admin-server)");
    if (shared == null) {
      try {
        Kdc kdc = new Kdc(Files.createTempDirectory(Path.of("target"), "kdc").toAbsolutePath());
        kdc.start();
        shared = kdc;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return shared;
  }

  private void start() throws IOException {
    configure(Ports.free());
    run("kdb5_util", "create", "-s", "-P", "master");
    for (String name : List.of(BROKER, USER, STRANGER)) {
      run("kadmin.local", "addprinc", "-randkey", name);
      run("kadmin.local", "ktadd", "-k", keytab(name).toString(), name);
    }
    Process process = new ProcessBuilder(command("krb5kdc", "-n")).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
    // It says so when its sockets are open.
    assertThat(process.errorReader().readLine()).contains("starting");
    System.setProperty("java.security.krb5.conf", configuration().toString());
  }

  private void configure(int port) throws IOException {
    Files.writeString(
        configuration(),
        """
        [libdefaults]
        default_realm = CASTLE
        dns_canonicalize_hostname = false
        qualify_shortname = ""
        udp_preference_limit = 1
        default_ccache_name = FILE:%2$s/tickets
        [realms]
        CASTLE = {
          kdc = 127.0.0.1:%1$d
          kdc_listen = 127.0.0.1:%1$d
          kdc_tcp_listen = 127.0.0.1:%1$d
          database_name = %2$s/principals
          key_stash_file = %2$s/stash
        }
        """
            .formatted(port, folder));
  }

  private List<String> command(String program, String... arguments) {
    List<String> command = new ArrayList<>(environment());
    command.add(PROGRAMS.resolve(program).toString());
    command.addAll(List.of(arguments));
    return command;
  }

  private void run(String program, String... arguments) throws IOException {
    Command ended = Command.run("", command(program, arguments));
    assertThat(ended.exitCode()).as(ended.errors()).isZero();
  }

  private Path configuration() {
    return folder.resolve("krb5.conf");
  }

  /** The beginning of a command that is to use this KDC, be it written in C or in Java. */
  List<String> environment() {
    return List.of(
        "env",
        "KRB5_CONFIG=" + configuration(),
        "KRB5_KDC_PROFILE=" + configuration(),
        "JDK_JAVA_OPTIONS=\"-Djava.security.krb5.conf=" + configuration() + "\"");
  }

  Path keytab(String principal) {
    return folder.resolve(principal.replace('/', '-') + ".keytab");
  }

  /** A principal's {@code sasl.jaas.config}. */
  String loginModule(String principal) {
    return "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true refreshKrb5Config=true keyTab=\"%s\" principal=\"%s@CASTLE\";"
        .formatted(keytab(principal), principal);
  }
}
