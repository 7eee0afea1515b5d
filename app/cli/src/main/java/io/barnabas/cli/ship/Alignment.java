package io.barnabas.cli.ship;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Finds the last shipped lines in an edited file, though some were changed, removed or inserted. It
 * is the local alignment of Smith and Waterman, on checksums of lines. Of equally good places the
 * first wins: a line twice is better than none.
 */
final class Alignment {
  private static final int MATCH = 2;
  private static final int DIFFERENCE = -1;

  private final List<Integer> wanted;
  private final int[] scores;
  private final Deque<Integer> recent = new ArrayDeque<>();
  private int best;
  private long bestEnd;
  private List<Integer> bestLines = List.of();

  Alignment(List<Integer> wanted) {
    this.wanted = wanted;
    this.scores = new int[wanted.size() + 1];
  }

  /** Takes the file's next line. */
  void add(int line, long end) {
    recent.add(line);
    if (recent.size() > wanted.size()) {
      recent.remove();
    }
    int diagonal = 0;
    for (int i = 1; i < scores.length; i++) {
      int paired = diagonal + (wanted.get(i - 1) == line ? MATCH : DIFFERENCE);
      diagonal = scores[i];
      scores[i] = Math.max(Math.max(0, paired), Math.max(scores[i], scores[i - 1]) + DIFFERENCE);
      if (scores[i] > best) {
        best = scores[i];
        bestEnd = end;
        bestLines = List.copyOf(recent);
      }
    }
  }

  /** The offset behind the best match; 0 if that is worth less than half of the lines. */
  long end() {
    return 2 * best >= MATCH * wanted.size() ? bestEnd : 0;
  }

  /** The lines before that offset, as they are now. */
  List<Integer> lines() {
    return bestLines;
  }
}
