package io.barnabas.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDifference;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.property.Property;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.zookeeper.layout.ClusterZnodes;
import io.barnabas.zookeeper.layout.Mirror;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/**
 * Three controllers and an old tool write to one ZooKeeper, while sessions expire, writes break
 * off, and deposed controllers go on.
 */
@Tag("slow")
class ControllersSimulationTest {
  @Property(tries = 8)
  void whatAControllerShowsIsInZooKeeperAndIsNeverTakenBack(long seed) {
    for (int more = 0; more < Integer.getInteger("simulation.rounds", 1); more++) {
      new Run(seed + 1_000_003L * more).play();
    }
  }

  private static final class Run {
    private static final int STEPS = 150;

    /** Too many for one write. */
    private static final int MANY_PARTITIONS = 1_200;

    private final MemoryEnsemble ensemble = new MemoryEnsemble();
    private final MemoryEnsemble.Client tool = ensemble.connect();
    private final List<SteppedBroker> brokers;
    private final Random random;
    private final Set<Uuid> doomed = new HashSet<>();
    private final Set<Uuid> gone = new HashSet<>();
    private final Set<String> doomedNames = new HashSet<>();
    private ClusterImage newest = ClusterImage.empty(SteppedBroker.CLUSTER);
    private int names = 1;

    Run(long seed) {
      random = new Random(seed);
      brokers =
          IntStream.range(0, 3).mapToObj(id -> new SteppedBroker(ensemble, id, seed)).toList();
      brokers.forEach(it -> it.controller().addListener((_, after, _) -> onImage(after)));
    }

    void play() {
      settle().admitBrokers();
      for (int step = 0; step < STEPS; step++) {
        SteppedBroker any = brokers.get(random.nextInt(3));
        switch (random.nextInt(20)) {
          case 0 -> any.session().close();
          case 1 -> tool.deleteAll("/controller");
          case 2, 3 -> any.session().loseAfter(random.nextInt(5));
          case 4, 5, 6 -> useTool();
          case 7, 8, 9, 10, 11, 12 -> any.review();
          default ->
              brokers.stream().filter(it -> it.controller().isLeading()).forEach(this::command);
        }
      }
      brokers.forEach(it -> it.session().loseAfter(-1));
      settle().admitBrokers();
      ClusterImage written =
          new ClusterZnodes(Mirror.of(tool)).read(ClusterImage.empty(SteppedBroker.CLUSTER));
      assertThat(ImageDifference.records(newest, written)).isEmpty();
      assertThat(newest.topics().all())
          .flatMap(TopicImage::partitions)
          .noneMatch(it -> it.leader() == PartitionImage.NO_LEADER);
    }

    private SteppedBroker settle() {
      IntStream.range(0, 3).forEach(_ -> brokers.forEach(SteppedBroker::review));
      List<SteppedBroker> leading =
          brokers.stream().filter(it -> it.controller().isLeading()).toList();
      assertThat(leading).hasSize(1);
      return leading.getFirst();
    }

    private String recentName() {
      return "topic-" + (names - random.nextInt(4));
    }

    private void command(SteppedBroker broker) {
      ClusterImage image = broker.controller().image();
      String name = recentName();
      TopicImage topic = image.topics().find(name);
      switch (random.nextInt(topic == null ? 4 : 8)) {
        case 0 ->
            broker.submit(
                Wishes.create(
                    "topic-" + ++names,
                    random.nextInt(12) == 0 ? MANY_PARTITIONS : 3,
                    1 + random.nextInt(2)));
        case 1 -> broker.submit(Wishes.producerIds(image));
        case 2, 3 -> broker.submit(heartbeat(image), heartbeat(image));
        case 4 ->
            broker.submit(
                Wishes.configure(
                    ConfigResource.ofTopic(name), "retention.ms", "" + random.nextInt(9)));
        case 5 -> {
          doomed.add(topic.id());
          broker.submit(Wishes.delete(name), Wishes.create(recentName(), 2, 2));
        }
        default -> broker.submit(Wishes.catchUp(image, topic));
      }
    }

    private Command<?> heartbeat(ClusterImage image) {
      return Wishes.heartbeat(image, random.nextInt(3), random.nextInt(4) == 0);
    }

    private void useTool() {
      String name = recentName();
      String partition =
          "{'partitions':[{'topic':'%s','partition':0,'replicas':[%d,%d]}]}"
              .formatted(name, random.nextInt(4), random.nextInt(3));
      switch (random.nextInt(6)) {
        case 0 -> {
          tool.put(
              "/config/topics/topic-" + ++names, "{'version':1,'config':{'retention.ms':'-1'}}");
          tool.put("/brokers/topics/topic-" + names, "{'version':1,'partitions':{'0':[1,2]}}");
        }
        case 1 -> {
          doomedNames.add(name);
          tool.put("/admin/delete_topics/" + name, "");
        }
        case 2 ->
            tool.put("/config/topics/" + name, "{'version':1,'config':{'retention.ms':'77'}}");
        case 3 -> tool.put("/admin/preferred_replica_election", partition);
        default -> tool.put("/admin/reassign_partitions", partition);
      }
    }

    /** Brokers act on each image, whichever controller shows it. */
    private void onImage(ClusterImage image) {
      assertThat(image.offset()).isGreaterThan(newest.offset());
      assertThat(image.nextProducerId()).isGreaterThanOrEqualTo(newest.nextProducerId());
      for (TopicImage before : newest.topics().all()) {
        TopicImage after = image.topics().find(before.id());
        if (after == null) {
          assertThat(doomed.contains(before.id()) || doomedNames.contains(before.name()))
              .as("%s was to go", before.name())
              .isTrue();
          gone.add(before.id());
        } else if (!after.equals(before)) {
          assertThat(IntStream.range(0, before.partitions().size()))
              .allMatch(it -> follows(before.partition(it), after.partition(it)));
        }
      }
      for (TopicImage topic : image.topics().all()) {
        assertThat(gone).doesNotContain(topic.id());
        assertThat(image.configs(ConfigResource.ofTopic(topic.name()))).containsKey("retention.ms");
      }
      newest = image;
    }

    private static boolean follows(PartitionImage before, PartitionImage after) {
      return (after.equals(before) || after.partitionEpoch() > before.partitionEpoch())
          && after.leaderEpoch()
              >= before.leaderEpoch() + (after.leader() == before.leader() ? 0 : 1)
          && after.replicas().containsAll(after.isr())
          && (after.leader() == PartitionImage.NO_LEADER || after.isr().contains(after.leader()));
    }
  }
}
