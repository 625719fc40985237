package org.orrery.data.xml;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Writes parts of a parsed document. */
final class XmlWriter {

  private XmlWriter() {}

  /**
   * Writes a node with all below it.
   *
   * @param isTop whether what stands around it is left out, with the namespaces declared there
   */
  static void write(Node node, boolean isTop, StringBuilder out) {
    switch (node.getNodeType()) {
      case Node.ELEMENT_NODE -> element((Element) node, isTop, out);
      case Node.TEXT_NODE ->
          out.append(
              XmlTree.isCdata(node)
                  ? "<![CDATA[" + value(node).replace("]]>", "]]]]><![CDATA[>") + "]]>"
                  : XmlText.escaped(value(node)));
      case Node.COMMENT_NODE -> out.append("<!--").append(value(node)).append("-->");
      case Node.PROCESSING_INSTRUCTION_NODE ->
          out.append("<?")
              .append(node.getNodeName())
              .append(value(node).isEmpty() ? "" : " ")
              .append(value(node))
              .append("?>");
      default -> {
        for (@Nullable Node child = node.getFirstChild();
            child != null;
            child = child.getNextSibling()) {
          write(child, isTop, out);
          out.append('\n');
        }
      }
    }
  }

  private static String value(Node node) {
    return String.valueOf(node.getNodeValue());
  }

  private static void element(Element element, boolean isTop, StringBuilder out) {
    out.append('<').append(element.getTagName());
    var attributes = new LinkedHashMap<String, String>();
    List<String> names = XmlTree.attributes(element);
    names.stream()
        .filter(XmlTree::isDeclaration)
        .forEach(name -> attributes.put(name, element.getAttribute(name)));
    if (isTop) {
      inherited(element, Set.of(), attributes);
    }
    names.forEach(name -> attributes.put(name, element.getAttribute(name)));
    attributes.forEach(
        (name, value) ->
            out.append(' ').append(name).append("=\"").append(XmlText.quoted(value)).append('"'));
    if (element.getFirstChild() == null) {
      out.append("/>");
      return;
    }
    out.append('>');
    children(element, false, out);
    out.append("</").append(element.getTagName()).append('>');
  }

  /** Adds the namespaces that an element and its descendants use and an outer element declares. */
  private static void inherited(Element element, Set<String> around, Map<String, String> to) {
    var declared = new HashSet<>(around);
    var users = new ArrayList<Node>(List.of(element));
    for (String name : XmlTree.attributes(element)) {
      if (XmlTree.isDeclaration(name)) {
        declared.add(name);
      } else {
        users.add(element.getAttributeNode(name));
      }
    }
    for (Node user : users) {
      String name = user.getPrefix() == null ? "xmlns" : "xmlns:" + user.getPrefix();
      if (user.getNamespaceURI() != null && !declared.contains(name) && !name.equals("xmlns:xml")) {
        to.putIfAbsent(name, user.getNamespaceURI());
      }
    }
    for (@Nullable Node child = element.getFirstChild();
        child != null;
        child = child.getNextSibling()) {
      if (child instanceof Element inner) {
        inherited(inner, declared, to);
      }
    }
  }

  private static void children(Node parent, boolean isTop, StringBuilder out) {
    for (@Nullable Node child = parent.getFirstChild();
        child != null;
        child = child.getNextSibling()) {
      write(child, isTop, out);
    }
  }
}
