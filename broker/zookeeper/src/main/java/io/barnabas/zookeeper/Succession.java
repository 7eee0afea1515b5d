package io.barnabas.zookeeper;

import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.BrokerRegistrationChangeRecord;
import java.util.ArrayList;
import java.util.List;

/** Decides what a new controller does before it takes commands. */
final class Succession {
  private static final byte FENCED = 1;

  private final ClusterImage image;
  private final Elections elections;

  Succession(BrokerConfig config, ClusterImage image) {
    this.image = image;
    this.elections = new Elections(config, image);
  }

  /**
   * Elects where the leader does not work, and ends moves that are complete. Both are found after a
   * write that broke off, and after Kafka has had the cluster. Those in sync stay so: whichever of
   * them comes first may lead.
   */
  List<Message> elections() {
    List<Message> records = new ArrayList<>();
    for (TopicImage topic : image.topics().all()) {
      for (int number = 0; number < topic.partitions().size(); number++) {
        PartitionImage partition = topic.partitions().get(number);
        if (!hasLeader(partition) || ReplicaPlan.of(partition).isUnderWay()) {
          elections.withInSync(topic, number, partition.isr()).ifPresent(records::add);
        }
      }
    }
    return records;
  }

  /** The only replica stays the leader while it is away, as in every mode. */
  private boolean hasLeader(PartitionImage partition) {
    return partition.replicas().size() == 1
        ? image.brokers().containsKey(partition.leader())
        : elections.isInService(partition.leader());
  }

  /** Fences a broker. If it lives after all, its next heartbeat puts it back into service. */
  List<Message> without(int id) {
    BrokerRegistration broker = image.brokers().get(id);
    if (broker == null || broker.isFenced()) {
      return new ArrayList<>();
    }
    List<Message> records = new ArrayList<>(elections.withoutBroker(id));
    records.addFirst(
        new BrokerRegistrationChangeRecord()
            .brokerId(id)
            .brokerEpoch(broker.epoch())
            .fenced(FENCED));
    return records;
  }
}
