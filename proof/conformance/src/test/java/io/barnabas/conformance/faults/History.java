package io.barnabas.conformance.faults;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Notes what clients were told of one topic, and finds the anomalies that Jepsen has found in
 * systems of this kind. Every value is sent once. Any thread.
 */
final class History {
  private final Map<Place, String> valueByPlace = new HashMap<>();
  private final Map<String, Place> placeByValue = new HashMap<>();
  private final Set<String> acknowledged = new HashSet<>();
  private final Map<Integer, Long> acknowledgedEnds = new HashMap<>();
  private final Map<String, Map<Integer, Long>> positionsByReader = new HashMap<>();
  private final List<String> anomalies = new ArrayList<>();

  record Place(int partition, long offset) {}

  synchronized void onAcknowledged(Place place, String value) {
    acknowledged.add(value);
    acknowledgedEnds.merge(place.partition(), place.offset() + 1, Math::max);
    onSeen(place, value);
  }

  /** A reader begins at offset 0, and the topic has no gaps. */
  synchronized void onPolled(String reader, Place place, String value) {
    Map<Integer, Long> positions = positionsByReader.computeIfAbsent(reader, _ -> new HashMap<>());
    long expected = positions.getOrDefault(place.partition(), 0L);
    if (place.offset() != expected) {
      anomalies.add(
          "%s: %s got %s in place of offset %d"
              .formatted(
                  place.offset() > expected ? "poll skip" : "poll goes back",
                  reader,
                  place,
                  expected));
    }
    positions.put(place.partition(), place.offset() + 1);
    onSeen(place, value);
  }

  private void onSeen(Place place, String value) {
    String otherValue = valueByPlace.putIfAbsent(place, value);
    if (otherValue != null && !otherValue.equals(value)) {
      anomalies.add("inconsistent offsets: %s has %s and %s".formatted(place, otherValue, value));
    }
    Place otherPlace = placeByValue.putIfAbsent(value, place);
    if (otherPlace != null && !otherPlace.equals(place)) {
      anomalies.add("duplicate: %s is at %s and %s".formatted(value, otherPlace, place));
    }
  }

  /** Up to where each partition is acknowledged now. */
  synchronized Map<Integer, Long> acknowledgedEnds() {
    return Map.copyOf(acknowledgedEnds);
  }

  /**
   * The cluster has told where the partitions end.
   *
   * @param promised what was acknowledged before the question
   */
  synchronized void onEnds(Map<Integer, Long> promised, Map<Integer, Long> told) {
    if (!reach(told, promised)) {
      anomalies.add("stale read: the ends are %s after %s".formatted(told, promised));
    }
  }

  synchronized boolean hasRead(String reader, Map<Integer, Long> ends) {
    return reach(positionsByReader.getOrDefault(reader, Map.of()), ends);
  }

  private static boolean reach(Map<Integer, Long> offsets, Map<Integer, Long> ends) {
    return ends.entrySet().stream()
        .allMatch(end -> offsets.getOrDefault(end.getKey(), 0L) >= end.getValue());
  }

  /** This is all that the topic has in the end. */
  synchronized void onFinalRead(Set<String> values) {
    acknowledged.stream()
        .filter(value -> !values.contains(value))
        .forEach(value -> anomalies.add("lost write: " + value));
  }

  synchronized void onError(String client, Throwable error) {
    anomalies.add("error: %s got %s (%s)".formatted(client, error, error.getCause()));
  }

  synchronized List<String> anomalies() {
    return List.copyOf(anomalies);
  }
}
