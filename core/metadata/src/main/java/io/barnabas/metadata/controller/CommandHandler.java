package io.barnabas.metadata.controller;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Clock;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.StateMemory;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.controller.Command.AllocateProducerIds;
import io.barnabas.metadata.controller.Command.AlterClientQuotas;
import io.barnabas.metadata.controller.Command.AlterConfigs;
import io.barnabas.metadata.controller.Command.AlterPartition;
import io.barnabas.metadata.controller.Command.AlterReassignments;
import io.barnabas.metadata.controller.Command.AlterUserScramCredentials;
import io.barnabas.metadata.controller.Command.AssignReplicasToDirs;
import io.barnabas.metadata.controller.Command.BrokerHeartbeat;
import io.barnabas.metadata.controller.Command.CreateAcls;
import io.barnabas.metadata.controller.Command.CreatePartitions;
import io.barnabas.metadata.controller.Command.CreateToken;
import io.barnabas.metadata.controller.Command.CreateTopics;
import io.barnabas.metadata.controller.Command.DeleteAcls;
import io.barnabas.metadata.controller.Command.DeleteTopics;
import io.barnabas.metadata.controller.Command.ElectLeaders;
import io.barnabas.metadata.controller.Command.ExpireToken;
import io.barnabas.metadata.controller.Command.IncrementalAlterConfigs;
import io.barnabas.metadata.controller.Command.ListReassignments;
import io.barnabas.metadata.controller.Command.RegisterBroker;
import io.barnabas.metadata.controller.Command.RegisterController;
import io.barnabas.metadata.controller.Command.RenewToken;
import io.barnabas.metadata.controller.Command.UnregisterBroker;
import io.barnabas.metadata.controller.Command.UnregisterController;
import io.barnabas.metadata.controller.Command.UpdateFeatures;
import io.barnabas.metadata.controller.node.ControllerRegistry;
import io.barnabas.metadata.controller.node.FeatureUpdate;
import io.barnabas.metadata.controller.node.ReplicaDirectories;
import io.barnabas.metadata.election.BrokerReports;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TextSizes.Kind;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.LinkChange;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.TopicTransitions;
import io.barnabas.metadata.policy.PolicyReview;
import io.barnabas.metadata.token.TokenOffice;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreateDelegationTokenResponse;
import io.barnabas.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.barnabas.protocol.metadata.DelegationTokenRecord;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorWire;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** Decides every command; has no state of its own and changes none. */
record CommandHandler(
    BrokerConfig broker,
    Randomness randomness,
    Clock clock,
    ResourceBudget budget,
    StateMemory memory,
    IntPredicate isVoter,
    BrokerReports reports) {

  /** The result has the type of the command's response, which the compiler can't see. */
  @SuppressWarnings("unchecked")
  <R> ControllerResult<R> decide(ClusterImage image, Command<R> command, PolicyReview review) {
    return (ControllerResult<R>) decideAny(image, command, review);
  }

  /** A voter would come back to features that were raised without it (KAFKA-20865). */
  private ControllerResult<?> unregister(ClusterImage image, UnregisterController command) {
    int id = command.request().controllerId();
    boolean isNeeded = broker.cluster().isAlone() ? id == broker.nodeId() : isVoter.test(id);
    return ControllerRegistry.unregister(image, isNeeded ? id : -1, command.request());
  }

  private ControllerResult<?> decideAny(
      ClusterImage image, Command<?> command, PolicyReview review) {
    return switch (command) {
      case CreateTopics c ->
          new TopicCreation(broker, randomness, clock)
              .decide(image, c.request(), limit(image), configLimit(image), review);
      case DeleteTopics c ->
          new TopicDeletion(broker.deleteTopicEnable()).decide(image, c.request());
      case CreatePartitions c -> growth().decide(image, c.request(), limit(image));
      case AlterConfigs c ->
          new ConfigReplacement(new ConfigAlteration(broker))
              .decide(image, c.request(), configLimit(image), review);
      case IncrementalAlterConfigs c ->
          increment()
              .decide(
                  image,
                  c.request(),
                  configLimit(image),
                  review,
                  (seen, resource) ->
                      mirror(seen, resource.resourceName(), MirrorWire.command(resource), review));
      case CreateAcls c ->
          new AclCreation(randomness, broker)
              .decide(image, c.request(), metadataLimit(image, "ACLs", image.acls().byId()));
      case DeleteAcls c -> AclDeletion.decide(image, c.request());
      case AlterClientQuotas c ->
          QuotaAlteration.decide(
              image, c.request(), metadataLimit(image, "quotas", image.quotas().byEntity()));
      case RegisterBroker c -> brokers(image).register(c.request());
      case BrokerHeartbeat c -> brokers(image).heartbeat(c.request());
      case UnregisterBroker c -> brokers(image).unregister(c.request());
      case RegisterController c -> ControllerRegistry.register(c.request());
      case UnregisterController c -> unregister(image, c);
      case UpdateFeatures c -> new FeatureUpdate(image, broker.nodeId()).decide(c.request());
      case AssignReplicasToDirs c ->
          new ReplicaDirectories(elections(image), image).assign(c.request());
      case AlterPartition c -> new InSyncAlteration(elections(image), image).decide(c.request());
      case ElectLeaders c -> new LeaderChoice(elections(image), image).decide(c.request());
      case AlterReassignments c ->
          new Reassignment(elections(image), image, limit(image)).decide(c.request());
      case ListReassignments c -> ReassignmentList.decide(image, c.request());
      case AlterUserScramCredentials c ->
          ScramAlteration.decide(
              image, c.request(), metadataLimit(image, "SCRAM users", image.users().byName()));
      case CreateToken c -> createToken(image, c);
      case RenewToken c -> tokens(image).renew(c.request(), c.asker().principal());
      case ExpireToken c -> tokens(image).expire(c.request(), c.asker().principal());
      case AllocateProducerIds c -> ProducerIdAllocation.decide(image, c.request());
    };
  }

  private List<Message> mirror(
      ClusterImage image, String name, MirrorCommand command, PolicyReview review) {
    Supplier<LinkChange> link = () -> new LinkChange(image, broker.cluster(), name, clock.wallMs());
    var topics = new TopicTransitions(image, name, clock.wallMs());
    return switch (command) {
      case MirrorCommand.Create c ->
          link.get()
              .create(
                  c.settings(),
                  ControllerRegistry.lacking(MirrorLink.FEATURE, image, broker),
                  randomness);
      case MirrorCommand.Alter c -> link.get().alter(c);
      case MirrorCommand.Start c -> link.get().start(c.patterns());
      case MirrorCommand.Delete _ -> link.get().delete();
      case MirrorCommand.Pin c -> link.get().pin(c);
      case MirrorCommand.NoteAcls c -> link.get().noteAcls(c);
      case MirrorCommand.Change c -> topics.change(c);
      case MirrorCommand.Begin c -> topics.begin(c.topics());
      case MirrorCommand.NoteGaps c -> topics.noteGaps(c);
      case MirrorCommand.Stop c -> topics.stop(c.topics());
      case MirrorCommand.Seal c -> topics.seal(c.topics());
      case MirrorCommand.Promote c -> topics.promote(c.topics());
      case MirrorCommand.Cut c -> topics.cut(c.topics());
      case MirrorCommand.Grow c -> {
        TopicImage topic = topics.following(c.topic());
        yield c.partitions() <= topic.partitions().size()
            ? List.of()
            : growth()
                .grow(
                    image,
                    new CreatePartitionsTopic().name(topic.name()).count(c.partitions()),
                    limit(image));
      }
      case MirrorCommand.Configure c ->
          increment()
              .configure(image, topics.following(c.topic()).name(), c, configLimit(image), review);
      case MirrorCommand.Failback _, MirrorCommand.Recover _, MirrorCommand.Rewind _ ->
          throw RefusedException.invalidRequest(
              "Send a failback or recovery to a broker, alone in its request and without validateOnly.");
    };
  }

  /** At the limit a token is made only where ended ones go with the same records. */
  private ControllerResult<CreateDelegationTokenResponse> createToken(
      ClusterImage image, CreateToken command) {
    Principal asker = command.asker().principal();
    var created = tokens(image).create(command.request(), asker, randomness.nextUuid());
    try {
      countToken(image, created.records());
      return created;
    } catch (RefusedException e) {
      return new ControllerResult<>(
          List.of(), TokenOffice.answerTo(command.request(), asker).errorCode(e.error().code()));
    }
  }

  /** The records are those of a new token, if any, and of the removal of ended ones. */
  private void countToken(ClusterImage image, List<Message> records) {
    if (records.isEmpty() || !(records.getFirst() instanceof DelegationTokenRecord token)) {
      return;
    }
    if (!MessageWriter.canWrite(token.owner())
        || !token.renewers().stream().allMatch(MessageWriter::canWrite)) {
      throw new RefusedException(ErrorCode.POLICY_VIOLATION, "A principal is too long.");
    }
    ImageDelta delta = new ImageDelta(image);
    records.forEach(delta::replay);
    long growthBytes =
        delta.apply().textSizes().bytesOf(Kind.TOKENS) - image.textSizes().bytesOf(Kind.TOKENS);
    MetadataLimit limit = metadataLimit(image, "tokens", image.tokens());
    if (records.size() == 1) {
      limit.add(Kind.TOKENS, growthBytes);
    } else {
      limit.grow(Kind.TOKENS, growthBytes);
    }
  }

  private MetadataLimit configLimit(ClusterImage image) {
    return metadataLimit(image, "groups and topics with configs", image.configs());
  }

  private MetadataLimit metadataLimit(ClusterImage image, String kind, Map<?, ?> entries) {
    return new MetadataLimit(kind, entries.size(), image.textSizes(), budget);
  }

  private TokenOffice tokens(ClusterImage image) {
    return new TokenOffice(broker.tokens(), image.tokens().values(), clock.wallMs());
  }

  private PartitionGrowth growth() {
    return new PartitionGrowth(new ReplicaPlacer(randomness));
  }

  private ConfigIncrement increment() {
    return new ConfigIncrement(new ConfigAlteration(broker));
  }

  private Elections elections(ClusterImage image) {
    return new Elections(broker, image, reports);
  }

  private BrokerRegistry brokers(ClusterImage image) {
    return new BrokerRegistry(elections(image), image, broker.nodeId());
  }

  private PartitionLimit limit(ClusterImage image) {
    return new PartitionLimit(
        image, PartitionLimit.of(EffectiveConfig.of(broker, image), budget, memory));
  }
}
