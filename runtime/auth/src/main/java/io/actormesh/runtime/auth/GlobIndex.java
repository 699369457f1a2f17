package io.actormesh.runtime.auth;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A trie of {@linkplain PathGlob globs}. A lookup reads its text once, and follows only the
 * branches that still match, so its cost does not depend on the number of other globs. Thread-safe
 * once all globs have been added.
 */
public final class GlobIndex<T> {

  private final Node<T> root = new Node<>(Loop.NONE);

  /** The characters that a node can consume without advancing. */
  private enum Loop {
    NONE,
    SEGMENT,
    ANY
  }

  private static final class Node<T> {
    final Loop loop;
    String symbols = "";
    List<Node<T>> children = List.of();
    @Nullable Node<T> wildcard;
    @Nullable Node<T> parameter;
    List<T> values = List.of();

    Node(Loop loop) {
      this.loop = loop;
    }

    Node<T> literalChild(char symbol) {
      if (symbols.indexOf(symbol) < 0) {
        symbols += symbol;
        children = append(children, new Node<>(Loop.NONE));
      }
      return children.get(symbols.indexOf(symbol));
    }

    Node<T> wildcardChild() {
      if (wildcard == null) {
        wildcard = new Node<>(Loop.ANY);
      }
      return wildcard;
    }

    Node<T> parameterChild() {
      if (parameter == null) {
        parameter = new Node<>(Loop.SEGMENT);
      }
      return parameter;
    }
  }

  public void add(String glob, T value) {
    Node<T> node = root;
    int position = 0;
    while (position < glob.length()) {
      char symbol = glob.charAt(position);
      int parameterEnd = symbol == '{' ? glob.indexOf('}', position) : -1;
      if (parameterEnd > 0) {
        node = node.parameterChild();
        position = parameterEnd;
      } else {
        node = symbol == '*' ? node.wildcardChild() : node.literalChild(symbol);
      }
      position++;
    }
    node.values = append(node.values, value);
  }

  /** Adds the values of the globs that match a text to {@code found}. */
  public void find(String text, Collection<T> found) {
    List<Node<T>> active = new ArrayList<>(4);
    List<Node<T>> next = new ArrayList<>(4);
    activate(root, active);
    for (int i = 0; i < text.length() && !active.isEmpty(); i++) {
      for (int n = 0; n < active.size(); n++) {
        advance(active.get(n), text.charAt(i), next);
      }
      List<Node<T>> previous = active;
      active = next;
      next = previous;
      next.clear();
    }
    for (Node<T> node : active) {
      found.addAll(node.values);
    }
  }

  private static <T> void advance(Node<T> node, char symbol, List<Node<T>> next) {
    int child = node.symbols.indexOf(symbol);
    if (child >= 0) {
      activate(node.children.get(child), next);
    }
    if (node.parameter != null && symbol != '/') {
      activate(node.parameter, next);
    }
    if (node.loop == Loop.ANY || (node.loop == Loop.SEGMENT && symbol != '/')) {
      activate(node, next);
    }
  }

  /** Activates a node and the wildcards that follow it, which may match an empty text. */
  private static <T> void activate(Node<T> first, List<Node<T>> active) {
    for (Node<T> node = first; node != null && !active.contains(node); node = node.wildcard) {
      active.add(node);
    }
  }

  /** Returns a list of exactly the required size, because most nodes have one child. */
  private static <E> List<E> append(List<E> list, E element) {
    if (list.isEmpty()) {
      return List.of(element);
    }
    List<E> longer = new ArrayList<>(list.size() + 1);
    longer.addAll(list);
    longer.add(element);
    return longer;
  }
}
