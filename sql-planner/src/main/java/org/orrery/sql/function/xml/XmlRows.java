package org.orrery.sql.function.xml;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.xml.XmlPath;
import org.orrery.data.xml.XmlPath.Item;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Kernels;

/**
 * XMLTABLE. Its arguments are the document and the path of the rows; for each column what {@link
 * Sort} it is, its path and its default; then a prefix and a URI for each namespace.
 *
 * @param columns the columns of the result
 */
public record XmlRows(List<SqlType.Attribute> columns) implements SetFunction {
  private static final int FIRST_COLUMN = 2;
  private static final int PER_COLUMN = 3;

  /** What a column holds. */
  public enum Sort {
    VALUE,
    NOT_NULL,
    ORDINALITY
  }

  @Override
  public SetFunction forRow(List<SqlType.Attribute> listed) {
    return new XmlRows(listed);
  }

  @Override
  public Rows call(
      EvaluationContext context, @Nullable Object[] arguments, SqlType[] argumentTypes) {
    if (arguments[0] == null) {
      return () -> null;
    }
    var search = XmlPath.Search.borrow();
    Item document = search.document(text(arguments[0], ""));
    Map<String, String> namespaces = namespaces(arguments);
    XmlPath ofRows = path(search, text(arguments[1], "row filter expression"), "row", namespaces);
    var paths = new ArrayList<XmlPath>();
    for (int i = 0; i < columns.size(); i++) {
      Object path = arguments[FIRST_COLUMN + PER_COLUMN * i + 1];
      if (path == null) {
        throw OrreryException.of(
                SqlState.NULL_VALUE_NOT_ALLOWED, "column filter expression must not be null")
            .withDetail("Filter for column \"" + columns.get(i).name() + "\" is null.");
      }
      paths.add(path(search, text(path, ""), "column", namespaces));
    }
    List<Item> rows = ofRows.find(document).stream().filter(Item::isNode).toList();
    if (rows.isEmpty()) {
      search.giveBack();
    }
    int[] next = {0};
    return () -> {
      int count = Math.min(Batch.ROWS_MAX, rows.size() - next[0]);
      if (count == 0) {
        return null;
      }
      var vectors = new Vector[columns.size()];
      Arrays.setAll(vectors, i -> Vector.allocate(columns.get(i).type().kind(), count));
      for (int row = 0; row < count; row++) {
        context.checkCancelled();
        Item start = rows.get(next[0]++);
        for (int i = 0; i < vectors.length; i++) {
          Sort sort = Sort.valueOf(text(arguments[FIRST_COLUMN + PER_COLUMN * i], ""));
          String text =
              sort == Sort.ORDINALITY
                  ? String.valueOf(next[0])
                  : value(paths.get(i).find(start), columns.get(i).type());
          store(
              i,
              text,
              arguments[FIRST_COLUMN + PER_COLUMN * i + 2],
              context.format(),
              vectors[i],
              row);
          if (sort == Sort.NOT_NULL && vectors[i].isNull(row)) {
            throw OrreryException.of(
                SqlState.NULL_VALUE_NOT_ALLOWED,
                "null is not allowed in column \"%s\"",
                columns.get(i).name());
          }
        }
      }
      if (next[0] == rows.size()) {
        search.giveBack();
      }
      return new Batch(vectors, count);
    };
  }

  private void store(
      int column,
      @Nullable String text,
      @Nullable Object otherwise,
      FormatSettings settings,
      Vector target,
      int row) {
    if (text == null) {
      target.set(row, otherwise);
      return;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    columns
        .get(column)
        .type()
        .codec()
        .parseText(bytes, 0, bytes.length, columns.get(column).typmod(), settings, target, row);
  }

  /** The text that a column's value is read from; null when nothing was found. */
  private static @Nullable String value(List<Item> found, SqlType type) {
    if (found.isEmpty()) {
      return null;
    }
    if (type == BuiltinTypes.XML) {
      return found.stream().map(Item::xml).collect(Collectors.joining());
    }
    if (found.size() > 1) {
      throw OrreryException.of(
          SqlState.CARDINALITY_VIOLATION,
          "more than one value returned by column XPath expression");
    }
    Item item = found.getFirst();
    return item.isTruth() && type.category() == 'N'
        ? (item.text().equals("true") ? "1" : "0")
        : item.text();
  }

  private Map<String, String> namespaces(@Nullable Object[] arguments) {
    var namespaces = new HashMap<String, String>();
    for (int i = FIRST_COLUMN + PER_COLUMN * columns.size(); i < arguments.length; i += 2) {
      String uri = text(arguments[i + 1], "namespace URI");
      String prefix = text(arguments[i], "");
      if (prefix.isEmpty()) {
        throw OrreryException.notSupported("DEFAULT namespace is not supported");
      }
      namespaces.put(prefix, uri);
    }
    return namespaces;
  }

  private static XmlPath path(
      XmlPath.Search search, String text, String of, Map<String, String> namespaces) {
    if (text.isEmpty()) {
      throw OrreryException.of(
          SqlState.DATA_EXCEPTION, "%s path filter must not be empty string", of);
    }
    return search.path(text, namespaces);
  }

  private static String text(@Nullable Object value, String what) {
    if (value == null) {
      throw OrreryException.of(SqlState.NULL_VALUE_NOT_ALLOWED, "%s must not be null", what);
    }
    return Kernels.text(value);
  }
}
