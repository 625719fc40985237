package org.orrery.sql.dump;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.IdentifierList;
import org.orrery.data.json.JsonParser;
import org.orrery.data.json.JsonValue;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.session.SystemTable;
import org.orrery.sql.session.TransactionAccess;

/** A row of the extension's catalog as a dump has it; columns by name. */
record LoadedRow(Map<String, @Nullable Object> values, Map<String, SqlType> types) {

  /** All rows of a table, ordered by a column. */
  static List<LoadedRow> all(TransactionAccess session, TableEntry table, String key) {
    var types = new HashMap<String, SqlType>();
    table.columns().forEach(column -> types.put(column.name(), column.type()));
    Comparator<LoadedRow> order =
        Comparator.comparing(
            row -> row.values().get(key) instanceof Long number ? number : Long.MAX_VALUE);
    return new SystemTable(session, table.oid())
        .rows(session.transaction().newest()).stream()
            .map(
                row -> {
                  var values = new HashMap<String, @Nullable Object>();
                  List<ColumnEntry> columns = table.columns();
                  for (int i = 0; i < columns.size(); i++) {
                    values.put(columns.get(i).name(), row.values().get(i));
                  }
                  return new LoadedRow(values, types);
                })
            .sorted(order)
            .toList();
  }

  /** Whether a column has a value. */
  boolean has(String column) {
    return values.get(column) != null;
  }

  /** A number; 0 for NULL. */
  long number(String column) {
    return values.get(column) instanceof Long number ? number : 0;
  }

  /** A boolean; false for NULL. */
  boolean isTrue(String column) {
    return number(column) != 0;
  }

  /** A text that must be there. */
  String text(String column) {
    Object value = values.get(column);
    if (value == null) {
      throw OrreryException.of(
          SqlState.DATA_CORRUPTED, "column \"%s\" is missing in the loaded catalog", column);
    }
    return text(value);
  }

  /** The name of the table that a row is about, in SQL. */
  String qualifiedName() {
    return Deparser.qualifiedName(List.of(text("schema_name"), text("table_name")));
  }

  /** Whether a column of type {@code regclass} names the table of a row, however it is quoted. */
  boolean names(String column, LoadedRow table) {
    return has(column)
        && List.of(table.text("schema_name"), table.text("table_name"))
            .equals(IdentifierList.splitQualified(text(column)));
  }

  static String text(@Nullable Object value) {
    return value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : "";
  }

  /** The sparse indexes that a row of settings says were asked for, as the option lists them. */
  List<String> sparseIndexes() {
    var calls = new ArrayList<String>();
    if (has("index")
        && JsonParser.parse(text("index")) instanceof JsonValue.JsonArray(List<JsonValue> items)) {
      for (JsonValue item : items) {
        Map<String, JsonValue> members =
            item instanceof JsonValue.JsonObject object ? object.members() : Map.of();
        JsonValue column = members.get("column");
        if (new JsonValue.JsonString("config").equals(members.get("source"))
            && members.get("type") instanceof JsonValue.JsonString(String type)
            && column != null) {
          List<JsonValue> names =
              column instanceof JsonValue.JsonArray(List<JsonValue> all) ? all : List.of(column);
          calls.add(
              names.stream()
                  .map(
                      each ->
                          each instanceof JsonValue.JsonString(String name)
                              ? Deparser.identifier(name)
                              : "")
                  .collect(Collectors.joining(", ", type + "(", ")")));
        }
      }
    }
    return calls;
  }

  /** The elements of an array of one dimension; none for NULL. */
  List<@Nullable Object> elements(String column) {
    SqlType type = types.get(column);
    SqlType element = type == null ? null : type.element();
    var elements = new ArrayList<@Nullable Object>();
    if (values.get(column) instanceof byte[] bytes && element != null) {
      ArrayValue array = ArrayValue.read(element, bytes, 0, bytes.length);
      int count = array.sizes().length == 0 ? 0 : array.sizes()[0];
      for (int i = 0; i < count; i++) {
        elements.add(array.elements().get(i));
      }
    }
    return elements;
  }
}
