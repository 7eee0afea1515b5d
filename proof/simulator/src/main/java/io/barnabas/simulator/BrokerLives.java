package io.barnabas.simulator;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The lives of one broker on one disk: it starts, and ends in one way or another. */
public final class BrokerLives {
  /** Where the broker listens. */
  public static final int PORT = 9092;

  private static final Path ROOT = Path.of("/data");
  private static final long LIMIT_NS = 120_000_000_000L;

  private final SimulatedWorld world;
  private final Watch watch;
  private final Patience patience;
  private final Population population;
  private final Map<String, String> settings;
  private final SimulatedVolume volume;
  private final SeededRandomness chance;
  private final FaultPlan flaw;
  private @Nullable SimulatedProcess process;
  private @Nullable BrokerLife broker;
  private int count;

  /**
   * @param settings of the broker, besides where it listens and keeps its logs
   * @param flaw of its disk
   */
  public BrokerLives(
      SimulatedWorld world,
      Watch watch,
      Population population,
      Map<String, String> settings,
      FaultPlan flaw) {
    this.world = world;
    this.watch = watch;
    patience = new Patience(world, watch, LIMIT_NS);
    this.population = population;
    this.settings = Map.copyOf(settings);
    this.flaw = flaw;
    volume = NodeVolumes.create(world, ROOT);
    chance = world.randomness().fork();
  }

  public int count() {
    return count;
  }

  /** Starts the broker, and lets members know when it is there. */
  public void begin() {
    count++;
    SimulatedProcess started = world.start(volume, 1 + chance.nextInt(3));
    process = started;
    volume.setFaults(flaw);
    BrokerLife life = BrokerLife.begin(config(), started, watch);
    broker = life;
    require(life::isStarted, "The broker did not start");
    population.setRunning(true);
  }

  private BrokerConfig config() {
    Map<String, String> all = new HashMap<>(settings);
    all.put("node.id", "1");
    all.put("listeners", "PLAINTEXT://127.0.0.1:" + PORT);
    all.put("log.dirs", ROOT.toString());
    return BrokerConfig.parse(all, new HostDefaults(2, ROOT.toString()));
  }

  /** Lets everybody work for a while, and connections break. */
  public void work(long durationNs, boolean wild) {
    long leftNs = durationNs;
    while (leftNs > 0) {
      long stepNs = wild ? Math.min(leftNs, chance.nextLong(200_000_000L) + 1) : leftNs;
      world.runFor(stepNs);
      watch.check();
      leftNs -= stepNs;
      if (wild) {
        makeTrouble();
      }
    }
  }

  private void makeTrouble() {
    SimulatedProcess current = process;
    if (current != null && chance.chance(100)) {
      current.jumpWallClock(chance.nextInt(20_000) - 10_000);
    } else {
      population.breakAnyConnection(chance);
    }
  }

  /** The broker's process ends, or its machine, or it is stopped. */
  public void end() {
    SimulatedProcess ending = process;
    if (ending == null) {
      throw new IllegalStateException("There is no broker");
    }
    population.setRunning(false);
    switch (chance.nextInt(3)) {
      case 0 -> {
        ending.crash();
        population.lost();
      }
      case 1 -> ending.kill();
      default -> stop(ending);
    }
    population.breakAllConnections();
    watch.check();
  }

  private void stop(SimulatedProcess ending) {
    if (broker == null) {
      throw new IllegalStateException("There is no broker to stop");
    }
    broker.stop(patience);
    ending.kill();
  }

  public void require(BooleanSupplier condition, String otherwise) {
    patience.require(condition, otherwise);
  }

  /** Lets time pass until something is so; false if it is not after so long. */
  public boolean run(BooleanSupplier condition, long durationNs) {
    return patience.waitFor(condition, durationNs);
  }
}
