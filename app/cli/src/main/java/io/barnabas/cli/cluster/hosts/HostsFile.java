package io.barnabas.cli.cluster.hosts;

import io.barnabas.client.ClientException;
import io.barnabas.environment.text.UserText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the machines of a cluster, one {@link Host} a line. A comment begins with #. */
record HostsFile(TextFile file) {
  List<Host> read() {
    Map<String, Host> hosts = new LinkedHashMap<>();
    List<String> lines = file.read().lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      try {
        hostIn(lines.get(i)).ifPresent(host -> putOnce(hosts, host));
      } catch (ClientException e) {
        throw new ClientException(
            "%s, line %d: %s".formatted(file.path(), i + 1, e.getMessage()), e);
      }
    }
    if (hosts.isEmpty()) {
      throw new ClientException(file.path() + " names no host; write one a line");
    }
    return List.copyOf(hosts.values());
  }

  private static void putOnce(Map<String, Host> hosts, Host host) {
    if (hosts.put(host.name(), host) != null) {
      throw new ClientException(host.name() + " is named twice");
    }
  }

  private static Optional<Host> hostIn(String line) {
    String text = UserText.strip(UserText.strip(line).replaceFirst("(^|\\h)#.*", ""));
    return text.isBlank() ? Optional.empty() : Optional.of(Host.parse(text));
  }

  /** Adds a line, unless its host is named already. */
  void add(String line) {
    Host host = Host.parse(line);
    if (file.read().lines().noneMatch(known -> names(known, host))) {
      file.edit(_ -> true, line);
    }
  }

  void remove(Host host) {
    file.edit(line -> !names(line, host));
  }

  private static boolean names(String line, Host host) {
    return hostIn(line).filter(named -> named.name().equals(host.name())).isPresent();
  }
}
