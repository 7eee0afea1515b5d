package io.barnabas.benchmarks.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/** All figures of all rounds, by metric and broker. */
public final class Results {
  private record Cell(Metric metric, String broker) {}

  private final Map<Cell, List<Double>> figures = new HashMap<>();
  private final Map<String, Double> generatorShares = new LinkedHashMap<>();

  private final ThreadTable threads = new ThreadTable();
  private final List<String> notes = new ArrayList<>();
  private boolean hasFailed;

  public void markFailed() {
    hasFailed = true;
  }

  public boolean hasFailed() {
    return hasFailed;
  }

  public void addNote(String note) {
    notes.add(note);
  }

  /** What a reader of the figures must know, such as a rate that was not held. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  public ThreadTable threads() {
    return threads;
  }

  public void add(Metric metric, String broker, double figure) {
    figures.computeIfAbsent(new Cell(metric, broker), cell -> new ArrayList<>()).add(figure);
  }

  /** Notes which share of one core the load generator took while {@code row} was measured. */
  public void addGeneratorShare(String row, String broker, double share) {
    generatorShares.merge(row + ", " + broker, share, Math::max);
  }

  /** The greatest share of one core that the load generator took, by row and broker. */
  public Map<String, Double> generatorShares() {
    return Collections.unmodifiableMap(generatorShares);
  }

  /** The median over the rounds; of an even number the mean of the middle two. */
  public OptionalDouble median(Metric metric, String broker) {
    List<Double> all = figures.get(new Cell(metric, broker));
    return all == null ? OptionalDouble.empty() : OptionalDouble.of(median(all));
  }

  /** The figure of each round, in ascending order. */
  List<Double> sortedFigures(Metric metric, String broker) {
    return figures.getOrDefault(new Cell(metric, broker), List.of()).stream().sorted().toList();
  }

  static double median(List<Double> all) {
    List<Double> sorted = all.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }
}
