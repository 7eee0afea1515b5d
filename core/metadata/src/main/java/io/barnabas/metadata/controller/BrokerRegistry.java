package io.barnabas.metadata.controller;

import io.barnabas.config.acl.UserGroups;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.controller.node.FeatureSupport;
import io.barnabas.metadata.controller.node.ReplicaDirectories;
import io.barnabas.metadata.controller.node.TopicFeatureRules;
import io.barnabas.metadata.election.BrokerReport;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.mirror.LinkChange;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerHeartbeatResponse;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.BrokerRegistrationResponse;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import io.barnabas.protocol.message.UnregisterBrokerResponse;
import io.barnabas.protocol.metadata.BrokerRegistrationChangeRecord;
import io.barnabas.protocol.metadata.RegisterBrokerRecord;
import io.barnabas.protocol.metadata.RegisterBrokerRecord.BrokerEndpoint;
import io.barnabas.protocol.metadata.RegisterBrokerRecord.BrokerFeature;
import io.barnabas.protocol.metadata.UnregisterBrokerRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides BrokerRegistration, BrokerHeartbeat and UnregisterBroker (KIP-631). */
record BrokerRegistry(Elections elections, ClusterImage image, int loneNodeId) {
  private static final byte SET = 1;
  private static final byte CLEARED = -1;

  /**
   * The epoch given is the offset the record will have, which no other registration has. A process
   * that registers once more, as the answer was lost, stays what it is.
   */
  ControllerResult<BrokerRegistrationResponse> register(BrokerRegistrationRequest request) {
    if (!request.clusterId().equals(image.clusterId())) {
      return new ControllerResult<>(
          List.of(),
          new BrokerRegistrationResponse().errorCode(ErrorCode.INCONSISTENT_CLUSTER_ID.code()));
    }
    if (request.isMigratingZkBroker()) {
      // It would wait for LeaderAndIsr requests, and serve none of the partitions that it gets.
      return new ControllerResult<>(
          List.of(),
          new BrokerRegistrationResponse().errorCode(ErrorCode.BROKER_ID_NOT_REGISTERED.code()));
    }
    if (!hasAllFeatures(request)
        || !TieringRules.admits(image, request)
        || !LinkChange.admits(image, request)
        || !TopicFeatureRules.admit(image, request)
        || !new FeatureSupport(FeatureRange.groupAcls(), image)
            .admits(request, () -> UserGroups.UNKNOWN.areDeniedAnything(image.acls()))) {
      return new ControllerResult<>(
          List.of(),
          new BrokerRegistrationResponse().errorCode(ErrorCode.UNSUPPORTED_VERSION.code()));
    }
    BrokerRegistration known = image.brokers().get(request.brokerId());
    RegisterBrokerRecord record = describe(request);
    List<Message> records = new ArrayList<>();
    records.add(record);
    if (known != null && known.incarnationId().equals(request.incarnationId())) {
      record
          .brokerEpoch(known.epoch())
          .fenced(known.isFenced())
          .inControlledShutdown(known.isInControlledShutdown());
      if (known.isInService() && !known.logDirs().containsAll(request.logDirs())) {
        // A directory works again.
        records.addAll(elections.withBroker(known.id()));
      }
    } else {
      record.brokerEpoch(image.offset() + 1).fenced(true);
      if (known != null) {
        records.addAll(leftBy(known, request.previousBrokerEpoch()));
        records.addAll(newEpochs(known, request.previousBrokerEpoch()));
      }
    }
    return new ControllerResult<>(
        records, new BrokerRegistrationResponse().brokerEpoch(record.brokerEpoch()));
  }

  private boolean hasAllFeatures(BrokerRegistrationRequest request) {
    List<FeatureRange> ranges =
        request.features().stream()
            .map(
                it ->
                    new FeatureRange(it.name(), it.minSupportedVersion(), it.maxSupportedVersion()))
            .toList();
    return ranges.isEmpty()
        || image.features().entrySet().stream()
            .allMatch(it -> FeatureRange.find(ranges, it.getKey()).contains(it.getValue()));
  }

  private static RegisterBrokerRecord describe(BrokerRegistrationRequest request) {
    return new RegisterBrokerRecord()
        .brokerId(request.brokerId())
        .incarnationId(request.incarnationId())
        .endPoints(request.listeners().stream().map(BrokerRegistry::endpoint).toList())
        .features(request.features().stream().map(BrokerRegistry::feature).toList())
        .rack(request.rack())
        .logDirs(List.copyOf(request.logDirs()));
  }

  /** One that remembers its last epoch has lost nothing since then (KIP-966). */
  private List<Message> leftBy(BrokerRegistration known, long rememberedEpoch) {
    return rememberedEpoch == known.epoch()
        ? elections.withoutBroker(known.id())
        : elections.withoutForgetfulBroker(known.id());
  }

  /** A node that is a cluster by itself has begun them before it opened its logs. */
  private List<Message> newEpochs(BrokerRegistration known, long rememberedEpoch) {
    return (known.isInControlledShutdown() && rememberedEpoch == known.epoch())
            || known.id() == loneNodeId
        ? List.of()
        : NewEpochs.of(image, known.id());
  }

  private static BrokerEndpoint endpoint(BrokerRegistrationRequest.Listener listener) {
    return new BrokerEndpoint()
        .name(listener.name())
        .host(listener.host())
        .port(listener.port())
        .securityProtocol(listener.securityProtocol());
  }

  private static BrokerFeature feature(BrokerRegistrationRequest.Feature feature) {
    return new BrokerFeature()
        .name(feature.name())
        .minSupportedVersion(feature.minSupportedVersion())
        .maxSupportedVersion(feature.maxSupportedVersion());
  }

  /**
   * Puts a broker into service that has seen its registration, and takes it out again on its wish.
   * One that stops hands over what it leads first, and is told to go at its next heartbeat.
   */
  ControllerResult<BrokerHeartbeatResponse> heartbeat(BrokerHeartbeatRequest request) {
    BrokerRegistration broker = image.brokers().get(request.brokerId());
    ErrorCode error = check(broker, request.brokerEpoch());
    if (broker == null || error != ErrorCode.NONE) {
      return new ControllerResult<>(
          List.of(), new BrokerHeartbeatResponse().errorCode(error.code()));
    }
    boolean isCaughtUp = request.currentMetadataOffset() >= broker.epoch();
    List<Message> records = changes(broker, request, isCaughtUp);
    if (records.isEmpty()) {
      // Two elections on one image would not see each other. The next heartbeat tells it again.
      records = new ReplicaDirectories(elections, image).onHeartbeat(broker, request);
    }
    // In the same commit as the unfencing, so that no partition is placed in between.
    List<Uuid> cordoned = request.cordonedLogDirs();
    if (cordoned != null
        && !cordoned.equals(broker.cordonedLogDirs())
        && MetadataVersion.V4_3_IV0.isReachedBy(image)) {
      records = with(change(broker).cordonedLogDirs(cordoned), records);
    }
    boolean isFenced = isFencedAfter(broker, records);
    return new ControllerResult<>(
        records,
        new BrokerHeartbeatResponse()
            .isCaughtUp(isCaughtUp)
            .isFenced(isFenced)
            .shouldShutDown(isFenced && request.wantShutDown()));
  }

  private static boolean isFencedAfter(BrokerRegistration broker, List<Message> records) {
    for (Message record : records) {
      if (record instanceof BrokerRegistrationChangeRecord change && change.fenced() != 0) {
        return change.fenced() == SET;
      }
    }
    return broker.isFenced();
  }

  private List<Message> changes(
      BrokerRegistration broker, BrokerHeartbeatRequest request, boolean isCaughtUp) {
    boolean wantsToLeave = request.wantFence() || request.wantShutDown();
    if (broker.isFenced()) {
      return wantsToLeave || !isCaughtUp
          ? List.of()
          : with(change(broker).fenced(CLEARED), elections.withBroker(broker.id()));
    }
    if (!wantsToLeave || isEarly(broker, request)) {
      return List.of();
    }
    List<Message> handedOver = elections.withoutBroker(broker.id());
    BrokerRegistrationChangeRecord change = change(broker);
    if (request.wantShutDown() && !broker.isInControlledShutdown()) {
      change.inControlledShutdown(SET);
    }
    boolean mustWait = request.wantShutDown() && !request.wantFence() && !handedOver.isEmpty();
    return with(mustWait ? change : change.fenced(SET), handedOver);
  }

  /** A slow replica may have left just before the shutdown, unseen by the stopping broker. */
  private boolean isEarly(BrokerRegistration broker, BrokerHeartbeatRequest request) {
    return !request.wantFence()
        && !broker.isInControlledShutdown()
        && BrokerReport.in(request).filter(BrokerReport::isPatient).isPresent()
        && image.topics().all().stream()
            .anyMatch(it -> elections.partitionsThatNeed(broker.id(), it).findAny().isPresent());
  }

  private static BrokerRegistrationChangeRecord change(BrokerRegistration broker) {
    return new BrokerRegistrationChangeRecord().brokerId(broker.id()).brokerEpoch(broker.epoch());
  }

  private static List<Message> with(Message first, List<Message> others) {
    List<Message> all = new ArrayList<>();
    all.add(first);
    all.addAll(others);
    return all;
  }

  ControllerResult<UnregisterBrokerResponse> unregister(UnregisterBrokerRequest request) {
    BrokerRegistration broker = image.brokers().get(request.brokerId());
    if (broker == null) {
      return new ControllerResult<>(
          List.of(),
          new UnregisterBrokerResponse()
              .errorCode(ErrorCode.BROKER_ID_NOT_REGISTERED.code())
              .errorMessage("Broker ID " + request.brokerId() + " is not currently registered"));
    }
    List<Message> records =
        with(
            new UnregisterBrokerRecord().brokerId(broker.id()).brokerEpoch(broker.epoch()),
            elections.withoutBroker(broker.id()));
    records.addAll(Drains.forget(image, broker.id()));
    return new ControllerResult<>(records, new UnregisterBrokerResponse().errorMessage(null));
  }

  /** Whether a request comes from the broker's last registration. */
  static ErrorCode check(@Nullable BrokerRegistration broker, long epoch) {
    if (broker == null) {
      return ErrorCode.BROKER_ID_NOT_REGISTERED;
    }
    return broker.epoch() == epoch ? ErrorCode.NONE : ErrorCode.STALE_BROKER_EPOCH;
  }
}
