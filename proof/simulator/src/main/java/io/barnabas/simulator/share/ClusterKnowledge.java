package io.barnabas.simulator.share;

import io.barnabas.metadata.image.ClusterImage;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Direct access to the brokers' metadata, which a real client would not have.
 *
 * @param latest the newest metadata of any node
 * @param knows whether a broker is running and its metadata satisfies a predicate
 */
public record ClusterKnowledge(
    List<Integer> brokers,
    Supplier<ClusterImage> latest,
    BiPredicate<Integer, Predicate<ClusterImage>> knows) {

  boolean allKnow(Predicate<ClusterImage> fact) {
    return brokers.stream().allMatch(broker -> knows.test(broker, fact));
  }
}
