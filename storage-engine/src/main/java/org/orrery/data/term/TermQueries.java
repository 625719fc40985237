package org.orrery.data.term;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.json.path.JsonPath;
import org.orrery.data.search.TsQuery;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/** What operators ask of an index by terms. */
public final class TermQueries {

  private TermQueries() {}

  /**
   * What an operator with the indexed column at its left asks.
   *
   * @param operator one that {@link TermKind#answers} the kind
   * @param type the type of the right operand
   * @param value the operand, not NULL
   * @param share the share of the groups of characters that texts must have in common
   * @return null when any row may satisfy
   */
  public static @Nullable TermQuery of(
      TermKind kind, String operator, SqlType type, Object value, double share) {
    if (!(value instanceof byte[] bytes)) {
      return kind.isSpan() ? Spans.ofBound(type, value) : null;
    }
    return switch (kind) {
      case ELEMENTS -> Elements.query(operator, bytes);
      case JSON, JSON_PATHS -> ofJson(kind, operator, type, bytes);
      case WORDS -> Words.query(TsQuery.read(bytes, 0, bytes.length));
      case FOLDED -> TermQuery.of(Hashes.ofFolded(bytes, 0, bytes.length));
      case PLACE -> Spans.places(type, bytes);
      case TRIGRAMS -> ofText(operator, text(bytes), share);
      case PAIRS ->
          operator.equals("@>") ? Pairs.contained(bytes) : keys(operator, type, bytes, Pairs::key);
      case RANGE,
          NUMERIC_RANGE,
          MULTIRANGE,
          NUMERIC_MULTIRANGE,
          NETWORK,
          POINT,
          BOX,
          POLYGON,
          CIRCLE ->
          Spans.query(operator, type, bytes);
    };
  }

  /** Whether the query for an operand finds no rows but those that satisfy the operator. */
  public static boolean isExact(TermKind kind, Object value) {
    return kind == TermKind.WORDS
        && value instanceof byte[] bytes
        && Words.isExact(TsQuery.read(bytes, 0, bytes.length).root());
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static @Nullable TermQuery ofJson(
      TermKind kind, String operator, SqlType type, byte[] value) {
    return switch (operator) {
      case "@>" -> JsonTerms.contained(kind, value);
      case "@?", "@@" -> PathTerms.of(JsonPath.parse(text(value)), operator.equals("@@"));
      default -> keys(operator, type, value, JsonTerms::exists);
    };
  }

  private static @Nullable TermQuery ofText(String operator, String text, double share) {
    return switch (operator) {
      case "~~", "~~*" -> Trigrams.like(text);
      case "~", "~*" -> Trigrams.matching(text);
      case "=" -> Trigrams.equal(text);
      default -> Trigrams.similar(text, share);
    };
  }

  /** Finds rows with a key. */
  @FunctionalInterface
  private interface KeyQuery {
    TermQuery of(String key);
  }

  /** {@code ?}, {@code ?|} and {@code ?&}. */
  private static @Nullable TermQuery keys(
      String operator, SqlType type, byte[] value, KeyQuery key) {
    if (type.element() == null) {
      return key.of(text(value));
    }
    ArrayValue array = ArrayValue.read(BuiltinTypes.TEXT, value, 0, value.length);
    List<TermQuery> keys = new ArrayList<>();
    for (int i = 0; i < array.count(); i++) {
      if (array.elements().get(i) instanceof byte[] each) {
        keys.add(key.of(text(each)));
      }
    }
    return operator.equals("?|") ? TermQuery.any(keys) : TermQuery.all(keys);
  }
}
