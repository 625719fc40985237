package org.orrery.sql.explain;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.orrery.sql.explain.ExplainOptions.Format;

/**
 * Maps, lists, texts, numbers and booleans in the layout that PostgreSQL gives plans in JSON, YAML
 * and XML.
 */
final class StructuredText {

  private static final int INDENT = 2;

  private final StringBuilder text = new StringBuilder();

  private StructuredText() {}

  /** One query's answer in a format that is not text. */
  static String write(Map<String, Object> query, Format format) {
    var writer = new StructuredText();
    switch (format) {
      case JSON -> writer.json(List.of(query), 0);
      case YAML -> writer.yamlItem(query, 0);
      case XML -> {
        writer.text.append("<explain xmlns=\"http://www.postgresql.org/2009/explain\">");
        writer.element("Query", query, INDENT);
        writer.text.append("\n</explain>");
      }
      case TEXT -> throw new IllegalArgumentException("text is not structured");
    }
    return writer.text.toString();
  }

  private void line(int indent) {
    if (!text.isEmpty()) {
      text.append('\n');
    }
    text.repeat(' ', indent);
  }

  private static boolean isPlain(List<?> values) {
    return !values.isEmpty() && values.stream().noneMatch(value -> value instanceof Map);
  }

  private static String scalar(Object value) {
    return switch (value) {
      case BigDecimal decimal -> decimal.toPlainString();
      case Number number -> number.toString();
      case Boolean flag -> flag.toString();
      default -> quoted(value.toString());
    };
  }

  private static String quoted(String value) {
    var quoted = new StringBuilder("\"");
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '"' -> quoted.append("\\\"");
        case '\\' -> quoted.append("\\\\");
        case '\n' -> quoted.append("\\n");
        case '\r' -> quoted.append("\\r");
        case '\t' -> quoted.append("\\t");
        default -> {
          if (c < ' ') {
            quoted.append(String.format("\\u%04x", (int) c));
          } else {
            quoted.append(c);
          }
        }
      }
    }
    return quoted.append('"').toString();
  }

  private void json(Object value, int indent) {
    switch (value) {
      case Map<?, ?> map -> {
        text.append('{');
        String separator = "";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          text.append(separator);
          line(indent + INDENT);
          text.append(quoted(entry.getKey().toString())).append(": ");
          json(entry.getValue(), indent + INDENT);
          separator = ",";
        }
        line(indent);
        text.append('}');
      }
      case List<?> list when isPlain(list) ->
          text.append('[')
              .append(String.join(", ", list.stream().map(StructuredText::scalar).toList()))
              .append(']');
      case List<?> list -> {
        text.append('[');
        String separator = "";
        for (Object item : list) {
          text.append(separator);
          line(indent + INDENT);
          json(item, indent + INDENT);
          separator = ",";
        }
        line(indent);
        text.append(']');
      }
      default -> text.append(scalar(value));
    }
  }

  private void yamlItem(Map<?, ?> item, int indent) {
    line(indent);
    text.append("- ");
    boolean isFirst = true;
    for (Map.Entry<?, ?> entry : item.entrySet()) {
      if (!isFirst) {
        line(indent + INDENT);
      }
      yamlEntry(entry, indent + INDENT);
      isFirst = false;
    }
  }

  private void yamlEntry(Map.Entry<?, ?> entry, int indent) {
    text.append(entry.getKey()).append(": ");
    switch (entry.getValue()) {
      case Map<?, ?> map -> {
        for (Map.Entry<?, ?> inner : map.entrySet()) {
          line(indent + INDENT);
          yamlEntry(inner, indent + INDENT);
        }
      }
      case List<?> list -> {
        for (Object item : list) {
          if (item instanceof Map<?, ?> map) {
            yamlItem(map, indent + INDENT);
          } else {
            line(indent + INDENT);
            text.append("- ").append(scalar(item));
          }
        }
      }
      default -> text.append(scalar(entry.getValue()));
    }
  }

  private void element(String name, Object value, int indent) {
    String tag = name.replace(' ', '-').replace('/', '-');
    line(indent);
    text.append('<').append(tag).append('>');
    switch (value) {
      case Map<?, ?> map -> {
        map.forEach((key, inner) -> element(key.toString(), inner, indent + INDENT));
        line(indent);
      }
      case List<?> list -> {
        for (Object item : list) {
          String ofMap = name.equals("Triggers") ? "Trigger" : "Plan";
          element(item instanceof Map ? ofMap : "Item", item, indent + INDENT);
        }
        line(indent);
      }
      default ->
          text.append(
              value.toString().replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"));
    }
    text.append("</").append(tag).append('>');
  }
}
