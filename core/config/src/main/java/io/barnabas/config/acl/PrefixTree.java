package io.barnabas.config.acl;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Maps texts to values, and finds all of them with which a name begins in one walk along the name.
 * Immutable: a change copies the nodes on the way to it. Nothing recurses: a tree may be as deep as
 * a name is long.
 *
 * @param label what this node adds to the text of the one above
 * @param value null where the text has none of its own, which the children then share
 * @param firsts the first character of each child's label
 */
record PrefixTree<V>(String label, @Nullable V value, String firsts, List<PrefixTree<V>> children) {

  static <V> PrefixTree<V> empty() {
    return leaf("", null);
  }

  private static <V> PrefixTree<V> leaf(String label, @Nullable V value) {
    return new PrefixTree<>(label, value, "", List.of());
  }

  /** Gives the values of all texts with which a name begins, the shortest first. */
  void forEachPrefix(String name, Consumer<V> visitor) {
    PrefixTree<V> node = this;
    int length = 0;
    while (node != null) {
      if (node.value != null) {
        visitor.accept(node.value);
      }
      node = node.childAlong(name, length);
      length += node == null ? 0 : node.label.length();
    }
  }

  private @Nullable PrefixTree<V> childAlong(String name, int from) {
    int index = from == name.length() ? -1 : firsts.indexOf(name.charAt(from));
    return index >= 0 && name.startsWith(children.get(index).label, from)
        ? children.get(index)
        : null;
  }

  /** The value of exactly this text, null where it has none. */
  @Nullable V get(String text) {
    PrefixTree<V> node = this;
    int length = 0;
    while (node != null && length < text.length()) {
      node = node.childAlong(text, length);
      length += node == null ? 0 : node.label.length();
    }
    return node == null ? null : node.value;
  }

  /** Whether any text and its value are as asked; stops at the first. */
  boolean anyMatch(BiPredicate<String, V> condition) {
    record Visit<T>(String above, PrefixTree<T> node) {}
    Deque<Visit<V>> open = new ArrayDeque<>();
    open.push(new Visit<>("", this));
    while (!open.isEmpty()) {
      Visit<V> visit = open.pop();
      PrefixTree<V> node = visit.node();
      String text = visit.above() + node.label;
      if (node.value != null && condition.test(text, node.value)) {
        return true;
      }
      node.children.reversed().forEach(child -> open.push(new Visit<>(text, child)));
    }
    return false;
  }

  /** The same with another value for a text, or with none for null. */
  PrefixTree<V> with(String text, @Nullable V changed) {
    record Step<T>(PrefixTree<T> parent, int index) {}
    Deque<Step<V>> path = new ArrayDeque<>();
    PrefixTree<V> node = this;
    int length = 0;
    while (length < text.length()) {
      int index = node.firsts.indexOf(text.charAt(length));
      if (index < 0) {
        break;
      }
      path.push(new Step<>(node, index));
      PrefixTree<V> child = node.children.get(index);
      int common = commonLength(child.label, text, length);
      node = common == child.label.length() ? child : child.splitAt(common);
      length += common;
    }
    node = node.withDirectly(text.substring(length), changed);
    for (Step<V> step : path) {
      node = step.parent().replace(step.index(), node.joined());
    }
    return node;
  }

  /** For the rest of a text, with which no child begins. */
  private PrefixTree<V> withDirectly(String rest, @Nullable V changed) {
    if (rest.isEmpty()) {
      return new PrefixTree<>(label, changed, firsts, children);
    }
    return changed == null ? this : plus(leaf(rest, changed));
  }

  private PrefixTree<V> splitAt(int length) {
    PrefixTree<V> rest = new PrefixTree<>(label.substring(length), value, firsts, children);
    return PrefixTree.<V>leaf(label.substring(0, length), null).plus(rest);
  }

  /** One node instead of two where the first has neither a value nor another child. */
  private PrefixTree<V> joined() {
    return value != null || children.size() != 1
        ? this
        : new PrefixTree<>(
            label + children.getFirst().label,
            children.getFirst().value,
            children.getFirst().firsts,
            children.getFirst().children);
  }

  private PrefixTree<V> plus(PrefixTree<V> child) {
    List<PrefixTree<V>> more = new ArrayList<>(children);
    more.add(child);
    return new PrefixTree<>(label, value, firsts + child.label.charAt(0), List.copyOf(more));
  }

  private PrefixTree<V> replace(int index, PrefixTree<V> child) {
    if (child.value == null && child.children.isEmpty()) {
      return without(index);
    }
    List<PrefixTree<V>> same = new ArrayList<>(children);
    same.set(index, child);
    return new PrefixTree<>(label, value, firsts, List.copyOf(same));
  }

  private PrefixTree<V> without(int index) {
    List<PrefixTree<V>> fewer = new ArrayList<>(children);
    fewer.remove(index);
    return new PrefixTree<>(
        label, value, firsts.substring(0, index) + firsts.substring(index + 1), List.copyOf(fewer));
  }

  private static int commonLength(String one, String other, int from) {
    int end = Math.min(one.length(), other.length() - from);
    int length = 0;
    while (length < end && one.charAt(length) == other.charAt(from + length)) {
      length++;
    }
    return length;
  }
}
