package org.orrery.data.xml;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.namespace.NamespaceContext;
import javax.xml.parsers.SAXParser;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathEvaluationResult;
import javax.xml.xpath.XPathExpression;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.number.FloatText;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.Text;

/** Expressions of XPath 1.0 over a document. */
public final class XmlPath {

  /** The JDK takes quadratic time for an expression, and cannot be cancelled. */
  private static final int CHARACTERS_MAX = 100_000;

  private static final Pattern CALL = Pattern.compile("(count|string)\\((.+)\\)");

  private final XPathExpression compiled;

  /** The function that is applied to what {@link #direct} finds; empty for none. */
  private final String function;

  private final @Nullable ChildPath direct;
  private final boolean isDownward;

  /**
   * An expression.
   *
   * @param namespaces by the prefixes that the expression has
   */
  private XmlPath(String path, Map<String, String> namespaces) {
    if (path.length() > CHARACTERS_MAX) {
      throw OrreryException.of(SqlState.PROGRAM_LIMIT_EXCEEDED, "XPath expression is too long");
    }
    XPath evaluator = XPathFactory.newDefaultInstance().newXPath();
    evaluator.setNamespaceContext(new Prefixes(namespaces));
    try {
      this.compiled = evaluator.compile(path);
    } catch (XPathExpressionException e) {
      throw invalid(e);
    }
    Matcher call = CALL.matcher(path);
    this.function = call.matches() ? call.group(1) : "";
    this.direct =
        ChildPath.of(function.isEmpty() ? path : call.group(2), evaluator.getNamespaceContext());
    this.isDownward = DownwardPath.is(path);
  }

  private static OrreryException invalid(XPathExpressionException e) {
    return OrreryException.of(SqlState.DATA_EXCEPTION, "invalid XPath expression")
        .withDetail(String.valueOf((e.getCause() == null ? e : e.getCause()).getMessage()))
        .causedBy(e);
  }

  /** What an expression finds, or starts from: a node, a number, a truth or a text. */
  public static final class Item {
    private final Object value;

    private Item(Object value) {
      this.value = value;
    }

    /** Whether it is a part of the document. */
    public boolean isNode() {
      return value instanceof Node;
    }

    /** Whether it is true or false. */
    public boolean isTruth() {
      return value instanceof Boolean;
    }

    /** As XML. */
    public String xml() {
      return value instanceof Node node ? shown(node) : XmlText.escaped(text());
    }

    /** Its string value, without markup. */
    public String text() {
      return switch (value) {
        case Document root -> root.getDocumentElement().getTextContent();
        case Node node -> node.getTextContent();
        case Double number -> shown(number);
        default -> value.toString();
      };
    }
  }

  /** What the expression finds from a node. */
  public List<Item> find(Item start) {
    List<Node> found =
        direct != null && start.value instanceof Node from && ChildPath.isParent(from)
            ? direct.find(from)
            : null;
    if (found != null) {
      return switch (function) {
        case "count" -> List.of(new Item((double) found.size()));
        case "string" ->
            List.of(new Item(found.isEmpty() ? "" : new Item(found.getFirst()).text()));
        default -> found.stream().map(Item::new).toList();
      };
    }
    if (!isDownward || !(start.value instanceof Element element)) {
      return evaluate(start);
    }
    // The JDK reads the whole tree up to the start, so the element is a tree of its own meanwhile.
    Node parent = element.getParentNode();
    Node next = element.getNextSibling();
    parent.removeChild(element);
    try {
      return evaluate(start);
    } finally {
      parent.insertBefore(element, next);
    }
  }

  private List<Item> evaluate(Item start) {
    try {
      XPathEvaluationResult<?> result = compiled.evaluateExpression(start.value);
      if (!(result.value() instanceof XPathNodes nodes)) {
        return List.of(new Item(result.value()));
      }
      var found = new ArrayList<Item>();
      for (Node node : nodes) {
        found.add(new Item(node));
        // The JDK finds only the first of texts and CDATA sections that follow one another.
        for (Node next = node.getNextSibling();
            node instanceof Text && next instanceof Text;
            next = next.getNextSibling()) {
          found.add(new Item(next));
        }
      }
      return found;
    } catch (XPathExpressionException e) {
      throw invalid(e);
    }
  }

  /**
   * Searches documents with one parser, and compiles each expression once. Making either costs far
   * more than a search in a short document. One thread at a time.
   */
  public static final class Search {

    /** A parser keeps its last tree and all names that it has met, so it is not used for ever. */
    private static final int KEPT_CHARACTERS_MAX = 1 << 16;

    private static final int PATHS_MAX = 128;
    private static final int SPARE_MAX = 8;
    private static final Queue<Search> SPARE = new ArrayBlockingQueue<>(SPARE_MAX);

    private record Source(String path, Map<String, String> namespaces) {}

    private final SAXParser parser = XmlTree.parser();
    private final Map<Source, XmlPath> paths = new HashMap<>();
    private long charactersRead;

    /** One that was given back, or a new one. */
    public static Search borrow() {
      Search spare = SPARE.poll();
      return spare == null ? new Search() : spare;
    }

    /** Offers it to others; the caller uses neither it nor its expressions afterwards. */
    public void giveBack() {
      if (charactersRead < KEPT_CHARACTERS_MAX) {
        var _ = SPARE.offer(this);
      }
    }

    /**
     * The root of a document.
     *
     * @throws OrreryException {@code 2200M} when the text is no document
     */
    public Item document(String text) {
      // Entities and default attributes make a large tree of a short text.
      boolean mayGrow = text.contains("<!ENTITY") || text.contains("<!ATTLIST");
      charactersRead += mayGrow ? KEPT_CHARACTERS_MAX : text.length();
      return new Item(XmlTree.parse(text, parser));
    }

    /** An expression, with namespaces by its prefixes that the caller does not change. */
    public XmlPath path(String path, Map<String, String> namespaces) {
      if (paths.size() > PATHS_MAX) {
        paths.clear();
      }
      return paths.computeIfAbsent(
          new Source(path, namespaces),
          source -> {
            charactersRead += source.toString().length();
            return new XmlPath(path, namespaces);
          });
    }

    /**
     * What an expression finds in a document, each as XML.
     *
     * @throws OrreryException {@code 2200M} when the text is no document
     */
    public List<String> find(String path, String text, Map<String, String> namespaces) {
      if (path.isEmpty()) {
        throw OrreryException.of(SqlState.DATA_EXCEPTION, "empty XPath expression");
      }
      Item document = document(text);
      return path(path, namespaces).find(document).stream().map(Item::xml).toList();
    }
  }

  private static String shown(double number) {
    var text = new ByteSink(32);
    FloatText.writeDouble(number, 1, text);
    return text.toString();
  }

  private static String shown(Node node) {
    if (node.getNodeType() == Node.ATTRIBUTE_NODE) {
      return XmlText.escaped(String.valueOf(node.getNodeValue()));
    }
    var out = new StringBuilder();
    XmlWriter.write(node, true, out);
    return out.toString();
  }

  /** The namespaces that a caller gives. */
  private record Prefixes(Map<String, String> namespaces) implements NamespaceContext {

    @Override
    public String getNamespaceURI(String prefix) {
      return namespaces.getOrDefault(
          prefix, prefix.equals("xml") ? XMLConstants.XML_NS_URI : XMLConstants.NULL_NS_URI);
    }

    @Override
    public @Nullable String getPrefix(String uri) {
      return null;
    }

    @Override
    public Iterator<String> getPrefixes(String uri) {
      return Collections.emptyIterator();
    }
  }
}
