package io.barnabas.tidy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;

/** The dependencies between packages, weighted by the number of imported types. */
final class PackageGraph {
  private final Map<String, Map<String, Integer>> weights = new TreeMap<>();

  PackageGraph(Collection<PackageImport> imports) {
    imports.forEach(this::add);
  }

  void add(PackageImport edge) {
    weights.computeIfAbsent(edge.from(), _ -> new TreeMap<>()).merge(edge.to(), 1, Integer::sum);
  }

  /** The packages of the shortest cycle that the import closes; empty if it closes none. */
  List<String> cycleOf(PackageImport edge) {
    Map<String, List<String>> paths = new HashMap<>();
    paths.put(edge.to(), List.of(edge.from(), edge.to()));
    Queue<List<String>> open = new ArrayDeque<>(paths.values());
    while (!open.isEmpty()) {
      List<String> path = open.remove();
      if (path.getLast().equals(edge.from())) {
        return path;
      }
      for (String next : weights.getOrDefault(path.getLast(), Map.of()).keySet()) {
        if (!paths.containsKey(next)) {
          List<String> longer = new ArrayList<>(path);
          longer.add(next);
          paths.put(next, longer);
          open.add(longer);
        }
      }
    }
    return List.of();
  }

  /**
   * Returns a small set of imports whose removal breaks all cycles. Uses a heuristic, because
   * finding the minimum is NP-hard.
   */
  static List<PackageImport> feedback(Collection<PackageImport> imports) {
    PackageGraph all = new PackageGraph(imports);
    List<PackageImport> cyclic = imports.stream().filter(it -> !all.cycleOf(it).isEmpty()).toList();
    List<String> layers = new PackageGraph(cyclic).layers();
    return cyclic.stream()
        .filter(it -> layers.indexOf(it.to()) < layers.indexOf(it.from()))
        .toList();
  }

  /**
   * Orders the packages with importers first. Moves one package at a time for as long as that
   * reduces the number of backward imports.
   */
  private List<String> layers() {
    List<String> order = new ArrayList<>(weights.keySet());
    boolean improved = true;
    while (improved) {
      improved = false;
      for (String name : weights.keySet()) {
        int place = order.indexOf(name);
        order.remove(name);
        int best = bestPlace(name, place, order);
        order.add(best, name);
        improved |= best != place;
      }
    }
    return order;
  }

  private int bestPlace(String name, int place, List<String> others) {
    int[] costs = new int[others.size() + 1];
    for (int i = 0; i < others.size(); i++) {
      costs[i + 1] = costs[i] + weight(name, others.get(i)) - weight(others.get(i), name);
    }
    int best = place;
    for (int i = 0; i < costs.length; i++) {
      best = costs[i] < costs[best] ? i : best;
    }
    return best;
  }

  private int weight(String from, String to) {
    return weights.getOrDefault(from, Map.of()).getOrDefault(to, 0);
  }
}
