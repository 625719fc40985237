package org.orrery.data.xml;

import java.io.IOException;
import java.io.StringReader;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.XMLReader;
import org.xml.sax.helpers.DefaultHandler;

/** XML as the type keeps it: a document, or the content of an element. */
public final class XmlText {

  /** Version, and whether the document stands alone. */
  private static final Pattern DECLARATION =
      Pattern.compile(
          "<\\?xml\\s+version\\s*=\\s*[\"']([\\w.:-]+)[\"']"
              + "(?:\\s+encoding\\s*=\\s*[\"'][\\w.:-]+[\"'])?"
              + "(?:\\s+standalone\\s*=\\s*[\"'](yes|no)[\"'])?\\s*\\?>");

  /** Blanks, comments and instructions, then a type declaration: only documents have one. */
  private static final Pattern DOCUMENT =
      Pattern.compile("(?:\\s++|<!--.*?-->|<\\?.*?\\?>)*+<!DOCTYPE\\s.*", Pattern.DOTALL);

  private static final Pattern BROKEN_DECLARATION = Pattern.compile("<\\?xml[\\s?]");

  private static final String FEATURES = "http://xml.org/sax/features/";

  /** The depth of PostgreSQL's parser; the JVM's own limits are lower. */
  static final Map<String, Integer> LIMITS =
      Map.of("jdk.xml.maxElementDepth", 256, "jdk.xml.elementAttributeLimit", 10_000);

  private XmlText() {}

  /**
   * Checks a text.
   *
   * @param isDocument whether there must be one root
   * @throws OrreryException {@code 2200M} or {@code 2200N}
   */
  public static void validate(String text, boolean isDocument) {
    String fault = fault(text, isDocument);
    if (fault != null && !isDocument && BROKEN_DECLARATION.matcher(body(text)).lookingAt()) {
      throw OrreryException.of(
              SqlState.INVALID_XML_CONTENT, "invalid XML content: invalid XML declaration")
          .withDetail(
              text.contains("standalone")
                  ? "standalone accepts only 'yes' or 'no'."
                  : "Malformed declaration: missing version.");
    }
    if (fault != null) {
      throw OrreryException.of(
              isDocument ? SqlState.INVALID_XML_DOCUMENT : SqlState.INVALID_XML_CONTENT,
              "invalid XML %s",
              isDocument ? "document" : "content")
          .withDetail(fault);
    }
  }

  /** Whether a text is XML. */
  public static boolean isWellFormed(String text, boolean isDocument) {
    return fault(text, isDocument) == null;
  }

  private static @Nullable String fault(String text, boolean isDocument) {
    String body = body(text);
    if (PlainXml.isPlain(body, isDocument)) {
      return null;
    }
    boolean isWhole = isDocument || DOCUMENT.matcher(body).matches();
    try {
      closedParser(false)
          .parse(
              new InputSource(new StringReader(isWhole ? body : "<x>" + body + "</x>")),
              new Checker());
      return null;
    } catch (SAXParseException e) {
      return "line " + e.getLineNumber() + ": " + e.getMessage();
    } catch (SAXException e) {
      // The JDK's parser has no proper error for a document type within an element.
      return "line 1: " + e.getMessage();
    } catch (IOException | ParserConfigurationException e) {
      throw Invariant.broken("an XML parser does not work").causedBy(e);
    }
  }

  /** A parser that reads nothing outside of its text, within the limits. */
  static SAXParser closedParser(boolean knowsNamespaces)
      throws SAXException, ParserConfigurationException {
    SAXParserFactory parsers = SAXParserFactory.newDefaultInstance();
    parsers.setNamespaceAware(knowsNamespaces);
    SAXParser parser = parsers.newSAXParser();
    // The factory would make a whole parser to check each feature.
    XMLReader reader = parser.getXMLReader();
    reader.setFeature(FEATURES + "namespace-prefixes", true);
    reader.setFeature(FEATURES + "external-general-entities", false);
    reader.setFeature(FEATURES + "external-parameter-entities", false);
    reader.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
    parser.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
    for (Map.Entry<String, Integer> limit : LIMITS.entrySet()) {
      parser.setProperty(limit.getKey(), limit.getValue());
    }
    return parser;
  }

  /** The text without its XML declaration. */
  public static String body(String text) {
    Matcher declaration = DECLARATION.matcher(text);
    return declaration.lookingAt() ? text.substring(declaration.end()) : text;
  }

  /** The text as clients see it: its declaration omits the encoding and default values. */
  public static String shown(String text) {
    Matcher declaration = DECLARATION.matcher(text);
    if (!declaration.lookingAt()) {
      return text;
    }
    String version = declaration.group(1);
    String standalone = declaration.group(2);
    String body = text.substring(declaration.end());
    if (version.equals("1.0") && standalone == null) {
      return body.startsWith("\n") ? body.substring(1) : body;
    }
    return declaration(version, standalone) + body;
  }

  /** Several texts, one after the other, under a declaration of what all of theirs say. */
  public static String joined(List<String> texts) {
    var versions = new HashSet<@Nullable String>();
    var standalones = new HashSet<@Nullable String>();
    var bodies = new StringBuilder();
    for (String text : texts) {
      Matcher declaration = DECLARATION.matcher(text);
      boolean isDeclared = declaration.lookingAt();
      versions.add(isDeclared ? declaration.group(1) : null);
      standalones.add(isDeclared ? declaration.group(2) : null);
      bodies.append(body(text));
    }
    String standalone =
        standalones.contains(null) ? null : standalones.contains("no") ? "no" : "yes";
    return declaration(versions.size() == 1 ? versions.iterator().next() : null, standalone)
        + bodies;
  }

  /**
   * XMLROOT: the text under another declaration.
   *
   * @param standalone {@code yes} or {@code no}; null for none; empty for what the text says
   */
  public static String declared(
      String text, @Nullable String version, @Nullable String standalone) {
    Matcher declaration = DECLARATION.matcher(text);
    String former = declaration.lookingAt() ? declaration.group(2) : null;
    return declaration(version, standalone != null && standalone.isEmpty() ? former : standalone)
        + body(text);
  }

  /** Nothing where a declaration would say only what is usual. */
  private static String declaration(@Nullable String version, @Nullable String standalone) {
    String told = version == null ? "1.0" : version;
    return told.equals("1.0") && standalone == null
        ? ""
        : "<?xml version=\""
            + told
            + "\""
            + (standalone == null ? "" : " standalone=\"" + standalone + "\"")
            + "?>";
  }

  /** Text within the quotes of an attribute. */
  public static String quoted(String text) {
    var out = new StringBuilder();
    text.codePoints()
        .forEach(
            c -> {
              switch (c) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '"' -> out.append("&quot;");
                case '\n', '\r', '\t' -> out.append("&#").append(c).append(';');
                default -> out.append(c < 0x80 ? Character.toString(c) : "&#x%X;".formatted(c));
              }
            });
    return out.toString();
  }

  /**
   * The name of an element or attribute for an identifier; what XML does not allow is written as
   * {@code _xHHHH_}.
   *
   * @param isFull whether colons and a leading {@code xml} are written so too, as for a column
   */
  public static String name(String identifier, boolean isFull) {
    var out = new StringBuilder();
    for (int i = 0; i < identifier.length(); i += Character.charCount(identifier.codePointAt(i))) {
      int c = identifier.codePointAt(i);
      boolean isPlain =
          switch (c) {
            case ':' -> i > 0 && !isFull;
            case '_' -> !identifier.startsWith("x", i + 1);
            case '.', '-' -> i > 0;
            default ->
                (Character.isLetter(c) || (i > 0 && Character.isDigit(c)))
                    && !(isFull && i == 0 && identifier.regionMatches(true, 0, "xml", 0, 3));
          };
      out.append(isPlain ? Character.toString(c) : "_x%04X_".formatted(c));
    }
    return out.toString();
  }

  /** Text within an element. */
  public static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\r", "&#x0d;");
  }

  /** Fails at the first error, and reads nothing else. */
  private static final class Checker extends DefaultHandler {

    @Override
    public InputSource resolveEntity(@Nullable String publicId, @Nullable String systemId) {
      return new InputSource(new StringReader(""));
    }

    @Override
    public void fatalError(SAXParseException e) throws SAXParseException {
      throw e;
    }
  }
}
