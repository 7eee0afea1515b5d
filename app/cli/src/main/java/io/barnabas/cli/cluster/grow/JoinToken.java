package io.barnabas.cli.cluster.grow;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.secure.NodeFiles;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.Listener;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * All that a machine needs to join a cluster, as one word that can be pasted. No request could
 * fetch this, because a broker hides secrets and the settings of its authorizer.
 *
 * @param settings of a member
 * @param secrets empty unless {@code barnabas secure} has secured it
 */
record JoinToken(Map<String, String> settings, Map<String, String> secrets) {
  /** The settings that describe one machine. */
  static final Pattern OF_MACHINE =
      Pattern.compile(
          "(node|broker)\\.id|log\\.dirs?|metadata\\.log\\.dir|cordoned\\.log\\.dirs|broker\\.rack|console\\.public\\.url");

  private static final int MAX_BYTES = 1 << 20;

  static JoinToken of(NodeFiles files) throws IOException {
    Map<String, String> settings = new TreeMap<>(files.values());
    settings.keySet().removeIf(OF_MACHINE.asMatchPredicate());
    return new JoinToken(settings, files.isSecured() ? files.secrets() : Map.of());
  }

  /** The checksum of gzip shows a paste that was cut short. */
  String text() throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      new ObjectMapper().writeValue(out, this);
    }
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
  }

  static JoinToken parse(String text) {
    try (InputStream in =
        new GZIPInputStream(
            new ByteArrayInputStream(Base64.getUrlDecoder().decode(text.replaceAll("\\s", ""))))) {
      return new ObjectMapper().readValue(in.readNBytes(MAX_BYTES), JoinToken.class);
    } catch (IOException | IllegalArgumentException e) {
      throw new ClientException(
          "the token is incomplete or damaged. Copy all of it from barnabas cluster init", e);
    }
  }

  ClusterLayout layout() {
    Map<String, String> parsed = new HashMap<>(settings);
    parsed.remove("controller.quorum.voters"); // it would ask for a node's id
    return new ClusterLayout(BrokerConfig.parseUnresolved(parsed, new HostDefaults(1, "data")));
  }

  /** The member's address. */
  String server() {
    Listener listener = layout().interBroker();
    return new BrokerAddress(
            listener.host().isEmpty() ? "localhost" : listener.host(), listener.port())
        .toString();
  }

  /**
   * @param commandConfig for a cluster that was secured by hand
   */
  Cluster connect(@Nullable Path commandConfig) {
    return secrets.isEmpty() || commandConfig != null
        ? ClientSettings.cluster(server(), commandConfig)
        : NodeFiles.connect(server(), secrets);
  }

  /** Omits the secrets. */
  @Override
  public String toString() {
    return "a token";
  }
}
