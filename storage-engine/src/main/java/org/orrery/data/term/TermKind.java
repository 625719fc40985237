package org.orrery.data.term;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.GeometricTypes;
import org.orrery.data.type.SqlType;

/**
 * The sort of terms that an index takes from a column's values. The numbers appear in names of
 * files, so a kind whose terms change gets a new one; 4 and 16 are retired.
 */
public enum TermKind {
  /** The elements of an array. */
  ELEMENTS(1, false, Set.of("@>", "<@", "&&", "=")),
  /** Scalars of jsonb with the keys that lead to them, and what {@code ?} finds. */
  JSON(2, false, Set.of("@>", "?", "?|", "?&", "@?", "@@")),
  /** The same without what {@code ?} finds. */
  JSON_PATHS(3, false, Set.of("@>", "@?", "@@")),
  /** The words of a document. */
  WORDS(19, false, Set.of("@@")),
  /** Groups of three characters of a text. */
  TRIGRAMS(5, false, Set.of("~~", "~~*", "~", "~*", "=", "%", "%>", "<%", "%>>", "<<%")),
  /** The keys and pairs of an hstore. */
  PAIRS(6, false, Set.of("@>", "?", "?|", "?&")),
  /** The bounds of a range of whole numbers, days or times. */
  RANGE(7, true, Spans.OF_RANGES),
  /** The bounds of a range of numerics. */
  NUMERIC_RANGE(8, true, Spans.OF_RANGES),
  /** The outer bounds of several ranges. */
  MULTIRANGE(9, true, Spans.OF_RANGES),
  /** The outer bounds of several ranges of numerics. */
  NUMERIC_MULTIRANGE(10, true, Spans.OF_RANGES),
  /** The first and last address of a network. */
  NETWORK(11, true, Set.of("&&", "=", "<<", "<<=", ">>", ">>=")),
  /** Where a point is from left to right. Joins sort by it; indexes have {@link #PLACE}. */
  POINT(12, true, Set.of()),
  /** Where a box begins and ends from left to right. */
  BOX(13, true, Spans.OF_SHAPES),
  /** The whole of a {@code citext}, in lower case. */
  FOLDED(14, false, Set.of("=")),
  /** Both coordinates of a point, in the place of its beginning and its end. */
  PLACE(15, true, Set.of("<@", "~=")),
  /** Where a polygon begins and ends from left to right. */
  POLYGON(17, true, Spans.OF_SHAPES),
  /** Where a circle begins and ends from left to right. */
  CIRCLE(18, true, Spans.OF_SHAPES);

  private final int number;
  private final boolean isSpan;

  @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable set of strings.
  private final Set<String> operators;

  TermKind(int number, boolean isSpan, Set<String> operators) {
    this.number = number;
    this.isSpan = isSpan;
    this.operators = operators;
  }

  /** Whether a value has two numbers, where it begins and ends, instead of any number of terms. */
  public boolean isSpan() {
    return isSpan;
  }

  /** Whether rows are looked up for an operator that has the column at its left. */
  public boolean answers(String operator) {
    return operators.contains(operator);
  }

  /**
   * What storage calls the index by a column's terms: the column, then the kind's number below
   * zero.
   */
  public List<Integer> of(int columnId) {
    return List.of(columnId, -number);
  }

  /** The kind of an index by what storage calls it; null for one by whole columns. */
  public static @Nullable TermKind of(List<Integer> index) {
    int last = index.getLast();
    if (last >= 0) {
      return null;
    }
    for (TermKind kind : values()) {
      if (kind.number == -last) {
        return kind;
      }
    }
    return null;
  }

  /**
   * What a GIN or GiST index knows of a column.
   *
   * @param operatorClass the one asked for; null for the type's own
   * @return null when rows are looked up by whole values, or not at all
   */
  public static @Nullable TermKind of(SqlType type, @Nullable String operatorClass) {
    if (type.element() != null) {
      return Elements.areKnown(type) ? ELEMENTS : null;
    }
    return switch (type.variety()) {
      case RANGE -> ofRange(type, RANGE, NUMERIC_RANGE);
      case MULTIRANGE -> ofRange(type, MULTIRANGE, NUMERIC_MULTIRANGE);
      default -> ofBase(type, operatorClass == null ? "" : operatorClass);
    };
  }

  private static @Nullable TermKind ofRange(SqlType type, TermKind whole, TermKind numeric) {
    if (type.isDefined()) {
      return null;
    }
    SqlType subtype = type.boundType();
    return subtype == BuiltinTypes.NUMERIC ? numeric : Spans.isWhole(subtype) ? whole : null;
  }

  private static @Nullable TermKind ofBase(SqlType type, String operatorClass) {
    if (type == BuiltinTypes.JSONB) {
      return operatorClass.endsWith("jsonb_path_ops") ? JSON_PATHS : JSON;
    }
    if (type == BuiltinTypes.TSVECTOR) {
      return WORDS;
    }
    if (type == BuiltinTypes.HSTORE) {
      return PAIRS;
    }
    if (type == BuiltinTypes.INET || type == BuiltinTypes.CIDR) {
      return NETWORK;
    }
    if (type == GeometricTypes.POINT) {
      return PLACE;
    }
    if (type == GeometricTypes.BOX) {
      return BOX;
    }
    if (type == GeometricTypes.POLYGON) {
      return POLYGON;
    }
    if (type == GeometricTypes.CIRCLE) {
      return CIRCLE;
    }
    // The operators of citext are not in the classes of trigrams.
    return operatorClass.endsWith("_trgm_ops") && type != BuiltinTypes.CITEXT ? TRIGRAMS : null;
  }

  /** Adds what the index knows of a value, as it is in memory, to the row of {@code target}. */
  public void read(byte[] data, int offset, int length, TermList target) {
    switch (this) {
      case ELEMENTS -> Elements.read(data, offset, length, target);
      case JSON -> new JsonTerms(target, true).read(data, offset, length);
      case JSON_PATHS -> new JsonTerms(target, false).read(data, offset, length);
      case WORDS -> Words.read(data, offset, length, target);
      case TRIGRAMS -> Trigrams.read(data, offset, length, target);
      case PAIRS -> Pairs.read(data, offset, length, target);
      case RANGE -> Spans.range(data, offset, length, false, target);
      case NUMERIC_RANGE -> Spans.range(data, offset, length, true, target);
      case MULTIRANGE -> Spans.ranges(data, offset, length, false, target);
      case NUMERIC_MULTIRANGE -> Spans.ranges(data, offset, length, true, target);
      case NETWORK -> Spans.network(data, offset, length, target);
      case POINT -> Spans.point(data, offset, target);
      case PLACE -> Spans.place(data, offset, target);
      case BOX -> Spans.box(data, offset, target);
      case POLYGON -> Spans.shape(GeometricTypes.POLYGON, data, offset, length, target);
      case CIRCLE -> Spans.shape(GeometricTypes.CIRCLE, data, offset, length, target);
      case FOLDED -> target.add(Hashes.ofFolded(data, offset, offset + length));
    }
  }
}
