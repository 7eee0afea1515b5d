package io.barnabas.conformance.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.durability.XfsDisk;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs a broker and controller with a network and a disk of its own. This process routes between
 * the machines, so it must have namespaces of its own; all goes when they do.
 */
final class Machine {
  private static final Pattern ELECTION =
      Pattern.compile("\"leaderId\":(-?\\d+),\"leaderEpoch\":(\\d+)");

  private final int id;
  private final XfsDisk disk;
  private final BrokerSettings settings;
  private BrokerProcess process;

  /** Starts a machine. Unless the overrides say otherwise, machines 1 to 3 are the controllers. */
  Machine(int id, Path folder, Make make, Map<String, String> overrides) throws IOException {
    this(id, folder, folder, make, overrides);
  }

  /** The same, with the disk's image in another folder than the node's settings and output. */
  Machine(int id, Path device, Path folder, Make make, Map<String, String> overrides)
      throws IOException {
    this.id = id;
    disk = XfsDisk.mountedUnder(device);
    Map<String, String> configs = new HashMap<>();
    configs.put("node.id", Integer.toString(id));
    configs.put("process.roles", "broker,controller");
    configs.put("controller.listener.names", "CONTROLLER");
    configs.put("controller.quorum.voters", "1@10.0.1.2:9093,2@10.0.2.2:9093,3@10.0.3.2:9093");
    configs.put("listeners", "PLAINTEXT://%s:9092,CONTROLLER://%s:9093".formatted(host(), host()));
    configs.put("log.dirs", disk.folder().resolve("data").toString());
    configs.put("leader.imbalance.check.interval.seconds", "2");
    configs.putAll(overrides);
    settings = new BrokerSettings(folder, configs, List.of("-Xmx256m"), make);
    Files.writeString(
        Files.createDirectory(settings.dataFolder()).resolve("meta.properties"),
        "version=1\ncluster.id=4L6g3nShT-eMCtK--X86sw\nnode.id=" + id + "\n");
    disk.sync();
    connect();
    process = launch();
  }

  private void connect() throws IOException {
    shell(
        """
    ip netns add node$N
    ip link add name to$N type veth peer name eth0 netns node$N
    ip address add 10.0.$N.1/24 dev to$N
    ip link set to$N up
    ip -n node$N address add 10.0.$N.2/24 dev eth0
    ip -n node$N link set lo up
    ip -n node$N link set eth0 up
    ip -n node$N route add default via 10.0.$N.1
    """
            .replace("$N", Integer.toString(id)));
  }

  private BrokerProcess launch() throws IOException {
    return BrokerProcess.launch(List.of("nsenter", "--net=/run/netns/node" + id), settings);
  }

  static String shell(String script) throws IOException {
    Command ended = Command.run("", List.of("sh", "-ec", script));
    assertThat(ended.exitCode()).as("%s: %s", script, ended.errors()).isZero();
    return ended.output();
  }

  private String host() {
    return "10.0." + id + ".2";
  }

  Broker broker() {
    return new Broker(new InetSocketAddress(host(), 9092));
  }

  boolean hosts(String topic) {
    return Files.exists(settings.dataFolder().resolve(topic + "-0"));
  }

  void awaitReady() throws IOException {
    process.awaitReady();
  }

  /** Of the active controller. */
  record Election(int leader, int epoch) {}

  Election election() throws IOException {
    Matcher found =
        ELECTION.matcher(
            Files.readString(settings.dataFolder().resolve("__cluster_metadata-0/quorum-state")));
    assertThat(found.find()).isTrue();
    return new Election(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2)));
  }

  /** Ends a fault. */
  interface Repair {
    void run() throws IOException;
  }

  private void start() throws IOException {
    process = launch();
  }

  Repair kill() throws IOException {
    process.kill();
    return this::start;
  }

  Repair stop() throws IOException {
    process.stop();
    return this::start;
  }

  Repair suspend() throws IOException {
    shell("kill -STOP " + process.pid());
    return () -> shell("kill -CONT " + process.pid());
  }

  /** What was not synced is gone. */
  Repair cutPower() throws IOException {
    disk.cutPower();
    process.kill();
    return () -> {
      disk.restorePower();
      start();
    };
  }

  /** Packets to another machine are dropped on the way, without a word. Clients reach both. */
  Repair cutLinkTo(Machine other) throws IOException {
    return drop("from %s to %s".formatted(host(), other.host()));
  }

  /** Nothing reaches this machine, and nothing leaves it. */
  Repair unplug() throws IOException {
    shell("ip route add blackhole %s/32; ip rule add from %s blackhole".formatted(host(), host()));
    return () ->
        shell(
            "ip route del blackhole %s/32; ip rule del from %s blackhole"
                .formatted(host(), host()));
  }

  /** Drops the packets of the connections that are open to another machine. New ones work. */
  Repair forgetConnectionsTo(Machine other) throws IOException {
    List<Repair> repairs = new ArrayList<>();
    String open =
        shell("ip netns exec node%d ss -Htn state established dst %s".formatted(id, other.host()));
    for (String line : open.lines().toList()) {
      String port = line.strip().split("\\s+", -1)[2].replaceAll(".*:", "");
      repairs.add(drop("from %s ipproto tcp sport %s".formatted(host(), port)));
      repairs.add(drop("to %s ipproto tcp dport %s".formatted(host(), port)));
    }
    assertThat(repairs).isNotEmpty();
    return () -> {
      for (Repair it : repairs) {
        it.run();
      }
    };
  }

  /** Every call to the disk fails, while the process lives. */
  void failDisk() throws IOException {
    disk.cutPower();
  }

  private static Repair drop(String packets) throws IOException {
    String rule = packets + " blackhole";
    shell("ip rule add " + rule);
    return () -> shell("ip rule del " + rule);
  }

  Repair fillDisk() throws IOException {
    Path ballast = disk.folder().resolve("ballast");
    // XFS may refuse to allocate the last tens of megabytes that it reports as free.
    long sizeBytes = Files.getFileStore(disk.folder()).getUsableSpace() - (128 << 20);
    shell(
        "fallocate -l %d '%s'; ! dd if=/dev/zero bs=4k >> '%s'"
            .formatted(sizeBytes, ballast, ballast));
    return () -> Files.delete(ballast);
  }

  Repair delaySyncs(int delayMs) throws IOException {
    return process.delaySyncs(delayMs)::close;
  }
}
