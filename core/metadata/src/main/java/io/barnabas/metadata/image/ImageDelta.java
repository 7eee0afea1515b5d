package io.barnabas.metadata.image;

import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Acls;
import io.barnabas.config.quota.Quotas;
import io.barnabas.config.token.DelegationToken;
import io.barnabas.metadata.image.TextSizes.Kind;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.AccessControlEntryRecord;
import io.barnabas.protocol.metadata.BrokerRegistrationChangeRecord;
import io.barnabas.protocol.metadata.ClearElrRecord;
import io.barnabas.protocol.metadata.ClientQuotaRecord;
import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.protocol.metadata.DelegationTokenRecord;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import io.barnabas.protocol.metadata.FenceBrokerRecord;
import io.barnabas.protocol.metadata.NoOpRecord;
import io.barnabas.protocol.metadata.PartitionChangeRecord;
import io.barnabas.protocol.metadata.PartitionRecord;
import io.barnabas.protocol.metadata.ProducerIdsRecord;
import io.barnabas.protocol.metadata.RegisterBrokerRecord;
import io.barnabas.protocol.metadata.RegisterControllerRecord;
import io.barnabas.protocol.metadata.RemoveAccessControlEntryRecord;
import io.barnabas.protocol.metadata.RemoveDelegationTokenRecord;
import io.barnabas.protocol.metadata.RemoveTopicRecord;
import io.barnabas.protocol.metadata.RemoveUserScramCredentialRecord;
import io.barnabas.protocol.metadata.TopicRecord;
import io.barnabas.protocol.metadata.UnfenceBrokerRecord;
import io.barnabas.protocol.metadata.UnregisterBrokerRecord;
import io.barnabas.protocol.metadata.UnregisterControllerRecord;
import io.barnabas.protocol.metadata.UserScramCredentialRecord;
import io.barnabas.protocol.primitive.Uuid;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PVector;

/**
 * The way from one image to the next: replays records, and knows what they changed. Used by one
 * shard until {@link #apply}; after that it is read only.
 */
public final class ImageDelta {
  private final ClusterImage before;
  private final TopicsDelta topics;
  private final BrokersDelta brokers;
  private final ConfigsDelta configs;
  private final TextSizes sizes;
  private PSortedMap<String, Short> features;
  private PSortedMap<Integer, RegisterControllerRecord> controllers;
  private Acls acls;
  private Quotas quotas;
  private PVector<Message> others;
  private ScramUsers users;
  private PSortedMap<String, DelegationToken> tokens;
  private long nextProducerId;
  private long offset;

  public ImageDelta(ClusterImage before) {
    this.before = before;
    this.topics = new TopicsDelta(before.topics());
    this.brokers = new BrokersDelta(before.brokers());
    this.sizes = before.textSizes().copy();
    this.configs = new ConfigsDelta(before, sizes);
    this.features = before.features();
    this.controllers = before.controllers();
    this.acls = before.acls();
    this.quotas = before.quotas();
    this.others = before.others();
    this.users = before.users();
    this.tokens = before.tokens();
    this.nextProducerId = before.nextProducerId();
    this.offset = before.offset();
  }

  public TopicsDelta topics() {
    return topics;
  }

  public BrokersDelta brokers() {
    return brokers;
  }

  public ConfigsDelta configs() {
    return configs;
  }

  /**
   * Takes the next record of the log, which is not to be changed afterwards. What marks the bounds
   * of a transaction of records is for those who read the log, and does not belong here.
   *
   * @throws MetadataReplayException if it contradicts what came before
   */
  public void replay(Message record) {
    switch (record) {
      case TopicRecord topic -> topics.replay(topic);
      case PartitionRecord partition -> topics.replay(partition);
      case PartitionChangeRecord change -> topics.replay(change);
      case RemoveTopicRecord topic -> configs.removeTopic(topics.replay(topic));
      case ClearElrRecord clear -> topics.replay(clear);
      case ConfigRecord config -> configs.replay(config);
      case RegisterBrokerRecord broker -> brokers.replay(broker);
      case BrokerRegistrationChangeRecord broker -> brokers.replay(broker);
      case UnregisterBrokerRecord broker -> brokers.replay(broker);
      case FenceBrokerRecord broker -> brokers.replay(broker);
      case UnfenceBrokerRecord broker -> brokers.replay(broker);
      case RegisterControllerRecord node ->
          controllers = controllers.plus(node.controllerId(), node);
      case UnregisterControllerRecord node -> controllers = controllers.minus(node.controllerId());
      case ProducerIdsRecord ids -> nextProducerId = ids.nextProducerId();
      case FeatureLevelRecord feature -> replay(feature);
      case AccessControlEntryRecord entry -> replay(entry);
      case RemoveAccessControlEntryRecord entry -> removeAcl(entry.id());
      case UserScramCredentialRecord credential -> replay(credential);
      case RemoveUserScramCredentialRecord removal -> replay(removal);
      case DelegationTokenRecord token -> putToken(token.tokenId(), DelegationToken.of(token));
      case RemoveDelegationTokenRecord removal -> putToken(removal.tokenId(), null);
      case ClientQuotaRecord quota -> replay(quota);
      case NoOpRecord ignored -> {}
      default -> others = others.plus(record);
    }
    offset++;
  }

  private void replay(FeatureLevelRecord record) {
    features =
        record.featureLevel() == 0
            ? features.minus(record.name())
            : features.plus(record.name(), record.featureLevel());
  }

  private void replay(AccessControlEntryRecord record) {
    try {
      Acl acl = Acl.of(record);
      removeAcl(record.id());
      acls = acls.plus(record.id(), acl);
      sizes.add(Kind.ACLS, TextSizes.ofAcl(acl));
    } catch (IllegalArgumentException e) {
      throw new MetadataReplayException(String.valueOf(e.getMessage()));
    }
  }

  private void removeAcl(Uuid id) {
    sizes.add(Kind.ACLS, -TextSizes.ofAcl(acls.byId().get(id)));
    acls = acls.minus(id);
  }

  private void replay(UserScramCredentialRecord record) {
    var replaced = users.credentials(record.name()).get(record.mechanism());
    sizes.add(Kind.USERS, TextSizes.ofCredential(record) - TextSizes.ofCredential(replaced));
    users = users.plus(record);
  }

  private void replay(RemoveUserScramCredentialRecord record) {
    var removed = users.credentials(record.name()).get(record.mechanism());
    sizes.add(Kind.USERS, -TextSizes.ofCredential(removed));
    users = users.minus(record);
  }

  private void putToken(String id, @Nullable DelegationToken token) {
    sizes.add(Kind.TOKENS, TextSizes.ofToken(token) - TextSizes.ofToken(tokens.get(id)));
    tokens = token == null ? tokens.minus(id) : tokens.plus(id, token);
  }

  private void replay(ClientQuotaRecord record) {
    int entities = quotas.byEntity().size();
    quotas = quotas.with(record);
    long entityBytes = TextSizes.ofEntity(Quotas.entity(record.entity()));
    sizes.add(Kind.QUOTAS, (quotas.byEntity().size() - entities) * entityBytes);
  }

  /** The image after all records replayed so far; its offset is that of the last of them. */
  public ClusterImage apply() {
    return new ClusterImage(this);
  }

  /** The same image, of records that reach up to this offset, inclusive. */
  public ClusterImage applyUpTo(long lastOffset) {
    offset = lastOffset;
    return apply();
  }

  ClusterImage before() {
    return before;
  }

  PSortedMap<String, Short> features() {
    return features;
  }

  PSortedMap<Integer, RegisterControllerRecord> controllers() {
    return controllers;
  }

  TextSizes textSizes() {
    return sizes.copy();
  }

  Acls acls() {
    return acls;
  }

  Quotas quotas() {
    return quotas;
  }

  PVector<Message> others() {
    return others;
  }

  /** A snapshot of Kafka's leaves out those that count no more. */
  void replaceOthers(PVector<Message> newOthers) {
    others = newOthers;
  }

  ScramUsers users() {
    return users;
  }

  PSortedMap<String, DelegationToken> tokens() {
    return tokens;
  }

  long nextProducerId() {
    return nextProducerId;
  }

  long offset() {
    return offset;
  }
}
