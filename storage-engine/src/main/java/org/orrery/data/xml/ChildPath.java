package org.orrery.data.xml;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.namespace.NamespaceContext;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.Text;

/**
 * An expression of XPath that goes down, after any steps up, such as {@code ../item[2]/@id} or
 * {@code //b[@c='1']/text()}. It is followed in the tree itself. The JDK copies the document from
 * its beginning for each evaluation, which costs several times as much as parsing a short one, and
 * a search from each row of a document would take their number squared.
 */
final class ChildPath {

  private static final String NAME = "[A-Za-z_][A-Za-z0-9_.-]*+";

  private static final String NUMBER = "-?(?:[0-9]++\\.?+[0-9]*+|\\.[0-9]++)";

  private static final Pattern NUMERIC_TEXT = Pattern.compile("\\s*+" + NUMBER + "\\s*+");

  /** A step with the slashes before it; between brackets a place, or a test of one more step. */
  private static final Pattern STEP =
      Pattern.compile(
          ("(?<slashes>/{0,2})(?:(?<self>\\.)|(?<text>text\\(\\))|(?<at>@)?(?:(?<prefix>%s):)?(?<name>%s|\\*)(?:\\[(?:(?<nth>[1-9][0-9]{0,8})|(?<part>[\\w@.:()-]++)(?:"
               + " *(?<is>!?=) *(?<quoted>'[^']*'|\"[^\"]*\")| *(?<order>[<>!]?=|[<>])"
               + " *(?<number>%s))?)])?)")
              .formatted(NAME, NAME, NUMBER));

  /** Adds the nodes to which a step leads from an element or the root. */
  @FunctionalInterface
  private interface Step {
    void follow(Node from, List<Node> found);
  }

  /** A step from a node, or with {@code //} also from all elements below it. */
  private record Move(Step step, boolean isDeep) {}

  private final boolean isAbsolute;
  private final List<Move> moves;

  private ChildPath(boolean isAbsolute, List<Move> moves) {
    this.isAbsolute = isAbsolute;
    this.moves = moves;
  }

  /** The steps of a valid expression; null when it is of another form. */
  static @Nullable ChildPath of(String path, NamespaceContext namespaces) {
    var moves = new ArrayList<Move>();
    int start = 0;
    for (; path.startsWith("../", start); start += "../".length()) {
      moves.add(new Move(ChildPath::parent, false));
    }
    start = Math.max(0, start - 1);
    Matcher written = STEP.matcher(path);
    for (int at = start; at < path.length(); at = written.end()) {
      if (!written.region(at, path.length()).lookingAt() || (at > 0 && path.charAt(at) != '/')) {
        return null;
      }
      boolean isDeep = written.group("slashes").length() == 2;
      Step step = step(written, namespaces);
      if (step != null) {
        moves.add(new Move(step, isDeep));
      } else if (isDeep || written.group("self") == null) {
        return null;
      }
    }
    return new ChildPath(path.startsWith("/"), moves);
  }

  /** Null for a dot, and for what is left to the JDK. */
  private static @Nullable Step step(Matcher written, NamespaceContext namespaces) {
    String name = written.group("name");
    if (name == null) {
      return written.group("text") == null ? null : ChildPath::texts;
    }
    String prefix = written.group("prefix");
    String uri = prefix == null ? null : namespaces.getNamespaceURI(prefix);
    if (written.group("at") != null) {
      return name.equals("*") || written.group().endsWith("]") ? null : attribute(uri, name);
    } else if (written.group("part") == null) {
      String nth = written.group("nth");
      return elements(uri, name, nth == null ? 0 : Integer.parseInt(nth), _ -> true);
    }
    ChildPath part = of(written.group("part"), namespaces);
    Predicate<Node> fits = comparison(written);
    return part == null
        ? null
        : elements(
            uri, name, 0, node -> Objects.requireNonNull(part.find(node)).stream().anyMatch(fits));
  }

  /** What the comparison between brackets, if any, asks of a node. */
  private static Predicate<Node> comparison(Matcher written) {
    String quoted = written.group("quoted");
    if (quoted != null) {
      String text = quoted.substring(1, quoted.length() - 1);
      boolean isEqual = written.group("is").equals("=");
      return node -> node.getTextContent().equals(text) == isEqual;
    } else if (written.group("number") == null) {
      return _ -> true;
    }
    double number = Double.parseDouble(written.group("number"));
    return switch (written.group("order")) {
      case "=" -> node -> numberOf(node) == number;
      case "!=" -> node -> numberOf(node) != number;
      case "<" -> node -> numberOf(node) < number;
      case "<=" -> node -> numberOf(node) <= number;
      case ">" -> node -> numberOf(node) > number;
      default -> node -> numberOf(node) >= number;
    };
  }

  private static double numberOf(Node node) {
    String text = node.getTextContent();
    return NUMERIC_TEXT.matcher(text).matches() ? Double.parseDouble(text) : Double.NaN;
  }

  private static void parent(Node from, List<Node> found) {
    if (from.getParentNode() != null) {
      found.add(from.getParentNode());
    }
  }

  private static void texts(Node from, List<Node> found) {
    for (Node child = from.getFirstChild(); child != null; child = child.getNextSibling()) {
      if (child instanceof Text) {
        found.add(child);
      }
    }
  }

  private static Step attribute(@Nullable String uri, String name) {
    return (from, found) -> {
      if (from instanceof Element element && element.hasAttributeNS(uri, name)) {
        found.add(element.getAttributeNodeNS(uri, name));
      }
    };
  }

  /** The children of a name that pass a test, or only the one at a place from 1. */
  private static Step elements(@Nullable String uri, String name, int nth, Predicate<Node> test) {
    boolean isAnyName = name.equals("*");
    return (from, found) -> {
      int count = 0;
      for (Node child = from.getFirstChild();
          child != null && (nth == 0 || count < nth);
          child = child.getNextSibling()) {
        if (child instanceof Element
            && (isAnyName || name.equals(child.getLocalName()))
            && ((isAnyName && uri == null) || Objects.equals(uri, child.getNamespaceURI()))
            && test.test(child)
            && (nth == 0 || ++count == nth)) {
          found.add(child);
        }
      }
    };
  }

  /** Whether a search can begin at a node. */
  static boolean isParent(Node node) {
    return node instanceof Element || node instanceof Document;
  }

  /**
   * The nodes that are found from an element or the root, in the document's order. Null if the path
   * goes on from nodes that lie within each other, which would break that order.
   */
  @Nullable List<Node> find(Node start) {
    List<Node> found =
        List.of(isAbsolute && start instanceof Element ? start.getOwnerDocument() : start);
    boolean areNested = false;
    for (Move move : moves) {
      if (areNested) {
        return null;
      }
      var next = new ArrayList<Node>();
      for (Node node : found) {
        if (isParent(node) && move.isDeep) {
          areNested |= descend(move.step, node, next);
        } else if (isParent(node)) {
          move.step.follow(node, next);
        }
      }
      found = next;
    }
    return found;
  }

  /** Takes a step from a node and all below it, and tells whether one find lies within another. */
  private static boolean descend(Step step, Node from, List<Node> found) {
    var own = new ArrayList<Node>();
    step.follow(from, own);
    int next = 0;
    if (!own.isEmpty() && own.getFirst() instanceof Attr) {
      found.add(own.get(next++));
    }
    boolean areNested = false;
    for (Node child = from.getFirstChild(); child != null; child = child.getNextSibling()) {
      boolean isFound = next < own.size() && own.get(next).isSameNode(child);
      if (isFound) {
        found.add(own.get(next++));
      }
      int before = found.size();
      areNested |= child instanceof Element && descend(step, child, found);
      areNested |= isFound && found.size() > before;
    }
    return areNested;
  }
}
