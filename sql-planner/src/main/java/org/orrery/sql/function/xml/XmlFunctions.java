package org.orrery.sql.function.xml;

import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.xml.XmlPath;
import org.orrery.data.xml.XmlText;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/** Binds what checks, makes and searches XML. */
public final class XmlFunctions {

  private XmlFunctions() {}

  /** Binds all of them, but for {@code xmlagg}. */
  public static void bindAll(Bindings to) {
    to.scalar(
        Kernels.toText(
            (context, a, row) -> {
              String text = textAt(a, 0, row);
              XmlText.validate(text, context.format().xml().isDocument());
              return text;
            }),
        "xml(text)");
    to.scalar(Kernels.toText((_, a, row) -> XmlText.shown(textAt(a, 0, row))), "text(xml)");
    to.scalar(Kernels.toText((_, a, row) -> comment(textAt(a, 0, row))), "xmlcomment(text)");
    to.scalar(XmlForms.CONCAT, "xmlconcat2(xml,xml)");
    to.scalar(
        Kernels.test(
            (context, a, row) ->
                XmlText.isWellFormed(textAt(a, 0, row), context.format().xml().isDocument())),
        "xml_is_well_formed(text)");
    to.scalar(check(false), "xml_is_well_formed_content(text)");
    to.scalar(check(true), "xml_is_well_formed_document(text)");
    to.scalar(
        search((found, row, result) -> storeAll(found, (BytesVector) result, row)),
        "xpath(text,xml)",
        "xpath(text,xml,_text)");
    to.scalar(
        search((found, row, result) -> store(!found.isEmpty(), result, row)),
        "xpath_exists(text,xml)",
        "xpath_exists(text,xml,_text)",
        "xmlexists(text,xml)");
  }

  private static ScalarKernel check(boolean isDocument) {
    return Kernels.rows(
        (_, a, row, result) ->
            store(XmlText.isWellFormed(textAt(a, 0, row), isDocument), result, row));
  }

  private static void store(boolean value, Vector result, int row) {
    ((LongVector) result).setLong(row, value ? 1 : 0);
  }

  private static String comment(String text) {
    if (text.contains("--") || text.endsWith("-")) {
      throw OrreryException.of(SqlState.INVALID_XML_COMMENT, "invalid XML comment");
    }
    return "<!--" + text + "-->";
  }

  /** Stores what a path has found for a row. */
  @FunctionalInterface
  private interface Finding {
    void store(List<String> found, int row, Vector result);
  }

  private static ScalarKernel search(Finding finding) {
    return (context, arguments, selection, count, result) -> {
      var search = XmlPath.Search.borrow();
      Kernels.rows(
              (_, a, row, _) -> {
                Map<String, String> namespaces =
                    a.length < 3 ? Map.of() : namespaces((BytesVector) a[2], row);
                finding.store(
                    search.find(textAt(a, 0, row), textAt(a, 1, row), namespaces), row, result);
              })
          .evaluate(context, arguments, selection, count, result);
      search.giveBack();
    };
  }

  /** Pairs of a prefix and a namespace. */
  private static Map<String, String> namespaces(BytesVector pairs, int row) {
    ArrayValue array = ArrayValue.read(BuiltinTypes.TEXT, pairs, row);
    var elements = (BytesVector) array.elements();
    if (array.count() > 0 && (array.dimensions() != 2 || array.sizes()[1] != 2)) {
      throw OrreryException.of(SqlState.DATA_EXCEPTION, "invalid array for XML namespace mapping")
          .withDetail(
              "The array must be two-dimensional with length of the second axis equal to 2.");
    }
    var namespaces = new HashMap<String, String>();
    for (int i = 0; i < array.count(); i += 2) {
      if (elements.isNull(i) || elements.isNull(i + 1)) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "neither namespace name nor URI may be null");
      }
      namespaces.put(elements.getString(i), elements.getString(i + 1));
    }
    return namespaces;
  }

  private static void storeAll(List<String> found, BytesVector result, int row) {
    var elements = new BytesVector(found.size());
    for (int i = 0; i < found.size(); i++) {
      elements.setString(i, found.get(i));
    }
    ArrayValue.of(BuiltinTypes.XML, elements, found.size()).store(result, row);
  }
}
