package org.orrery.data.xml;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.namespace.NamespaceContext;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.Text;

/**
 * An expression of XPath that goes down child by child, after any steps up, such as {@code
 * ../item[2]/@id} or {@code /a/b/text()}. It is followed in the tree itself. The JDK reads the
 * document from its beginning for each evaluation, so a search from each row of a document would
 * take their number squared.
 */
final class ChildPath {

  private static final String NAME = "[A-Za-z_][A-Za-z0-9_.-]*";

  private static final Pattern STEP =
      Pattern.compile(
          "\\.|text\\(\\)|(?<at>@)?(?:(?<prefix>%s):)?(?<name>%s|\\*)(?:\\[(?<nth>[1-9][0-9]{0,8})])?"
              .formatted(NAME, NAME));

  /** Adds the nodes to which a step leads from an element or the root. */
  @FunctionalInterface
  private interface Step {
    void follow(Node from, List<Node> found);
  }

  private final boolean isAbsolute;
  private final List<Step> steps;

  private ChildPath(boolean isAbsolute, List<Step> steps) {
    this.isAbsolute = isAbsolute;
    this.steps = steps;
  }

  /** The steps of a valid expression; null when it is of another form. */
  static @Nullable ChildPath of(String path, NamespaceContext namespaces) {
    boolean isAbsolute = path.startsWith("/");
    var steps = new ArrayList<Step>();
    int start = isAbsolute ? 1 : 0;
    for (; path.startsWith("../", start); start += "../".length()) {
      steps.add(ChildPath::parent);
    }
    for (String text : path.substring(start).split("/", -1)) {
      Matcher step = STEP.matcher(text);
      if (!step.matches()) {
        return null;
      }
      if (text.equals("text()")) {
        steps.add(ChildPath::texts);
      } else if (!text.equals(".")) {
        String name = step.group("name");
        String prefix = step.group("prefix");
        String uri = prefix == null ? null : namespaces.getNamespaceURI(prefix);
        int nth = step.group("nth") == null ? 0 : Integer.parseInt(step.group("nth"));
        boolean isAttribute = step.group("at") != null;
        if (isAttribute && (name.equals("*") || nth > 0)) {
          return null;
        }
        steps.add(isAttribute ? attribute(uri, name) : elements(uri, name, nth));
      }
    }
    return new ChildPath(isAbsolute, steps);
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

  /** The children of a name, or only the one at a place from 1. */
  private static Step elements(@Nullable String uri, String name, int nth) {
    boolean isAnyName = name.equals("*");
    return (from, found) -> {
      int count = 0;
      for (Node child = from.getFirstChild();
          child != null && (nth == 0 || count < nth);
          child = child.getNextSibling()) {
        if (child instanceof Element
            && (isAnyName || name.equals(child.getLocalName()))
            && ((isAnyName && uri == null) || Objects.equals(uri, child.getNamespaceURI()))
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

  /** The nodes that are found from an element or the root, in the document's order. */
  List<Node> find(Node start) {
    List<Node> found =
        List.of(isAbsolute && start instanceof Element ? start.getOwnerDocument() : start);
    for (Step step : steps) {
      var next = new ArrayList<Node>();
      for (Node node : found) {
        if (isParent(node)) {
          step.follow(node, next);
        }
      }
      found = next;
    }
    return found;
  }
}
