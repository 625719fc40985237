package org.orrery.data.xml;

import java.io.IOException;
import java.io.StringReader;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.w3c.dom.DOMImplementation;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.ext.DefaultHandler2;

/**
 * Makes the tree of a document. The JDK's own trees forget in which order attributes were written.
 */
final class XmlTree extends DefaultHandler2 {
  /** What a character of a document takes once it is a tree, roughly. */
  private static final long TREE_BYTES = 20;

  private static final String ORDER = "order";
  private static final String CDATA = "cdata";

  private static final DOMImplementation DOCUMENTS = documents();

  private final Document document;
  private final StringBuilder text = new StringBuilder();
  private Node current;
  private boolean isInDtd;
  private boolean isInCdata;

  /** Whether {@link #text} is of CDATA sections. Those that follow one another make one node. */
  private boolean isCdataText;

  private XmlTree(Document document) {
    this.document = document;
    this.current = document;
    document.setStrictErrorChecking(false);
  }

  private static DOMImplementation documents() {
    try {
      return DocumentBuilderFactory.newDefaultInstance()
          .newDocumentBuilder()
          .getDOMImplementation();
    } catch (ParserConfigurationException e) {
      throw Invariant.broken("an XML parser does not work").causedBy(e);
    }
  }

  /** A parser for one document after the other. */
  static SAXParser parser() {
    try {
      return XmlText.closedParser(true);
    } catch (SAXException | ParserConfigurationException e) {
      throw Invariant.broken("an XML parser does not work").causedBy(e);
    }
  }

  /**
   * The tree of a text.
   *
   * @throws OrreryException {@code 2200M} when the text is no document
   */
  static Document parse(String text, SAXParser parser) {
    HeapGuard.require(TREE_BYTES * text.length());
    try {
      var tree = new XmlTree(DOCUMENTS.createDocument(null, null, null));
      parser.setProperty("http://xml.org/sax/properties/lexical-handler", tree);
      parser.parse(new InputSource(new StringReader(XmlText.body(text))), tree);
      return tree.document;
    } catch (SAXParseException e) {
      throw OrreryException.of(SqlState.INVALID_XML_DOCUMENT, "could not parse XML document")
          .withDetail("line " + e.getLineNumber() + ": " + e.getMessage());
    } catch (SAXException | IOException e) {
      throw Invariant.broken("an XML parser does not work").causedBy(e);
    }
  }

  /**
   * The names of an element's attributes as they were written, declarations of namespaces first.
   */
  static List<String> attributes(Element element) {
    return element.getUserData(ORDER) instanceof String[] names ? List.of(names) : List.of();
  }

  /** Whether a text was written as a CDATA section. */
  static boolean isCdata(Node text) {
    return text.getUserData(CDATA) != null;
  }

  static boolean isDeclaration(String attribute) {
    return attribute.equals("xmlns") || attribute.startsWith("xmlns:");
  }

  @Override
  public InputSource resolveEntity(
      @Nullable String name,
      @Nullable String publicId,
      @Nullable String base,
      @Nullable String systemId) {
    return new InputSource(new StringReader(""));
  }

  @Override
  public void startElement(String uri, String localName, String name, Attributes attributes) {
    Element element = document.createElementNS(uri.isEmpty() ? null : uri, name);
    var names = new String[attributes.getLength()];
    for (int i = 0; i < names.length; i++) {
      names[i] = attributes.getQName(i);
      String space =
          isDeclaration(names[i]) ? XMLConstants.XMLNS_ATTRIBUTE_NS_URI : attributes.getURI(i);
      element.setAttributeNS(space.isEmpty() ? null : space, names[i], attributes.getValue(i));
    }
    if (names.length > 0) {
      Arrays.sort(names, Comparator.comparing(each -> !isDeclaration(each)));
      element.setUserData(ORDER, names, null);
    }
    add(element);
    current = element;
  }

  @Override
  public void endElement(String uri, String localName, String name) {
    endText();
    current = current.getParentNode();
  }

  @Override
  public void characters(char[] characters, int start, int length) {
    if (isCdataText && !isInCdata) {
      endText();
    }
    text.append(characters, start, length);
  }

  @Override
  public void ignorableWhitespace(char[] characters, int start, int length) {
    characters(characters, start, length);
  }

  @Override
  public void startCDATA() {
    if (!isCdataText) {
      endText();
    }
    isInCdata = true;
    isCdataText = true;
  }

  @Override
  public void endCDATA() {
    isInCdata = false;
  }

  @Override
  public void startDTD(String name, @Nullable String publicId, @Nullable String systemId) {
    isInDtd = true;
  }

  @Override
  public void endDTD() {
    isInDtd = false;
  }

  @Override
  public void comment(char[] characters, int start, int length) {
    if (!isInDtd) {
      add(document.createComment(new String(characters, start, length)));
    }
  }

  @Override
  public void processingInstruction(String target, String data) {
    add(document.createProcessingInstruction(target, data));
  }

  private void add(Node node) {
    endText();
    current.appendChild(node);
  }

  private void endText() {
    if (isCdataText || !text.isEmpty()) {
      Node node = current.appendChild(document.createTextNode(text.toString()));
      if (isCdataText) {
        // As a node of its own kind, a section would be missed by the JDK's //text().
        node.setUserData(CDATA, true, null);
      }
      text.setLength(0);
      isCdataText = false;
    }
  }
}
