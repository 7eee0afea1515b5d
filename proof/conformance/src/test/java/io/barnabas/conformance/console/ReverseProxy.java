package io.barnabas.conformance.console;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** Debian's nginx or HAProxy, as a process on loopback. */
record ReverseProxy(Process process, int port) implements AutoCloseable {
  /**
   * @param locations the location blocks of nginx's only server
   */
  static ReverseProxy nginx(Path folder, int port, String locations) throws IOException {
    Files.writeString(
        folder.resolve("nginx.conf"),
        """
        daemon off; master_process off; pid nginx.pid;
        events {}
        http {
          access_log off;
          client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp;
          uwsgi_temp_path tmp; scgi_temp_path tmp;
          server { listen 127.0.0.1:%d; %s }
        }
        """
            .formatted(port, locations));
    return start(port, "nginx", "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr");
  }

  /**
   * @param sections the configuration to append after the frontend's settings
   */
  static ReverseProxy haproxy(Path folder, int port, String sections) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("haproxy.cfg"),
            """
            global
              maxconn 100
            defaults
              mode http
              timeout connect 60s
              timeout client 60s
              timeout server 60s
            frontend front
              bind 127.0.0.1:%d
              stats uri /stats
            %s
            """
                .formatted(port, sections));
    return start(port, "haproxy", "-db", "-f", file.toString());
  }

  private static ReverseProxy start(int port, String... command) throws IOException {
    Assumptions.assumeTrue(
        Command.run("", List.of("bash", "-c", "command -v " + command[0])).exitCode() == 0,
        command[0] + " is not installed");
    ReverseProxy proxy =
        new ReverseProxy(
            new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start(),
            port);
    try {
      Eventually.holds(proxy::isListening, proxy::process);
      return proxy;
    } catch (AssertionError e) {
      proxy.close();
      throw e;
    }
  }

  private boolean isListening() {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
