package io.barnabas.broker.request;

import io.barnabas.broker.quota.Usage;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.ShareFetchResponse;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reckons what requests have taken. */
final class Usages {
  private static final double PERCENT_OF_SECOND = 100 / 1e9;

  /** The first version of AddPartitionsToTxn that only brokers send. */
  private static final short FIRST_VERSION_OF_BROKERS = 4;

  private Usages() {}

  /**
   * What counts for the quotas of the sender.
   *
   * @param requestBytes the size of its frame
   * @param answer null where there is none
   * @param workNs how long a thread was busy with it
   */
  static Usage of(RequestInfo info, long requestBytes, @Nullable Message answer, long workNs) {

    Map<QuotaKey, Double> amounts = new EnumMap<>(QuotaKey.class);
    amounts.put(QuotaKey.REQUEST_TIME, workNs * PERCENT_OF_SECOND);
    if (info.apiKey() == ApiKey.PRODUCE) {
      amounts.put(QuotaKey.PRODUCED_BYTES, (double) requestBytes);
    } else if (answer instanceof FetchResponse fetched) {
      amounts.put(QuotaKey.FETCHED_BYTES, (double) sizeBytes(fetched));
    } else if (answer instanceof ShareFetchResponse fetched) {
      amounts.put(QuotaKey.FETCHED_BYTES, (double) sizeBytes(fetched));
    }
    return new Usage(amounts);
  }

  /** What brokers ask each other is never held back: their clients would wait, too. */
  static boolean isOfBroker(RequestInfo info, Message request) {
    return switch (info.apiKey()) {
      case FETCH ->
          request instanceof FetchRequest fetch
              && (fetch.replicaId() >= 0 || fetch.replicaState().replicaId() >= 0);
      case ADD_PARTITIONS_TO_TXN -> info.version() >= FIRST_VERSION_OF_BROKERS;
      case WRITE_TXN_MARKERS,
          INITIALIZE_SHARE_GROUP_STATE,
          READ_SHARE_GROUP_STATE,
          WRITE_SHARE_GROUP_STATE,
          DELETE_SHARE_GROUP_STATE,
          READ_SHARE_GROUP_STATE_SUMMARY ->
          true;
      default -> false;
    };
  }

  private static long sizeBytes(ShareFetchResponse fetched) {
    return fetched.responses().stream()
        .flatMap(topic -> topic.partitions().stream())
        .mapToLong(partition -> partition.records() == null ? 0 : partition.records().sizeBytes())
        .sum();
  }

  private static long sizeBytes(FetchResponse fetched) {
    return fetched.responses().stream()
        .flatMap(topic -> topic.partitions().stream())
        .mapToLong(partition -> partition.records() == null ? 0 : partition.records().sizeBytes())
        .sum();
  }
}
