package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.term.TermKind;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Operands;

/** By what storage looks rows up for an index: lists of columns in their order, or terms. */
public final class IndexLookups {

  /** Methods whose indexes answer for each of their columns alone. */
  private static final Set<String> BY_PARTS = Set.of("gin", "gist", "spgist");

  private static final Set<String> RANGES = Set.of("<", "<=", ">", ">=", "<>", "!=");

  private IndexLookups() {}

  /** Whether an index answers for each of its columns alone, in no order. */
  static boolean isByParts(IndexEntry index) {
    return BY_PARTS.contains(index.method());
  }

  /** What storage calls the lookups of an index; columns that it does not keep are 0. */
  public static List<List<Integer>> of(TableEntry table, IndexEntry index) {
    var lookups = new ArrayList<List<Integer>>();
    if (index.isOfExclude()) {
      lookups.add(equalColumns(index));
    } else if (!isByParts(index)) {
      lookups.add(index.columns());
      lookups.add(index.storedColumns());
      lookups.add(behindFixedColumns(table, index));
      narrowedColumns(table, index).forEach(column -> lookups.add(List.of(column)));
    }
    if (index.conditionStoredAs() != 0) {
      lookups.add(behindCondition(index));
    }
    lookups.addAll(Each.mapped(lookups, index::inOrder));
    for (IndexEntry.Key key : index.keys()) {
      // A stored key has the lower case, but that of a partial index lacks rows.
      if (key.column() != 0
          && typeOf(table, key) == BuiltinTypes.CITEXT
          && (key.storedAs() == 0 || index.predicateSql() != null)) {
        lookups.add(TermKind.FOLDED.of(key.column()));
      }
    }
    for (int i = 0; isByParts(index) && i < index.keys().size(); i++) {
      IndexEntry.Key key = index.keys().get(i);
      int column = index.storedColumns().get(i);
      SqlType type = typeOf(table, key);
      TermKind terms = type == null ? null : TermKind.of(type, key.operatorClass());
      if (terms != null) {
        lookups.add(terms.of(column));
      } else if (type != null && ScanOrder.isFound(type)) {
        lookups.add(List.of(column));
      }
    }
    return lookups.stream().filter(each -> !each.isEmpty()).distinct().toList();
  }

  /** What an index knows of a key by terms; null when nothing. */
  public static @Nullable TermKind termsOf(TableEntry table, IndexEntry index, IndexEntry.Key key) {
    SqlType type = typeOf(table, key);
    return type == null || !BY_PARTS.contains(index.method())
        ? null
        : TermKind.of(type, key.operatorClass());
  }

  /** The type of a key's values; null where the catalog does not know it. */
  public static @Nullable SqlType typeOf(TableEntry table, IndexEntry.Key key) {
    if (key.column() == 0) {
      return key.type();
    }
    for (ColumnEntry column : table.columns()) {
      if (column.number() == key.column()) {
        return column.type();
      }
    }
    return null;
  }

  /** The columns in which rows must be equal to be in each other's way. */
  private static List<Integer> equalColumns(IndexEntry index) {
    RowExclusion exclusion = index.exclusion();
    var columns = new ArrayList<Integer>();
    for (int i = 0; exclusion != null && i < index.keys().size(); i++) {
      int column = index.storedColumns().get(i);
      if (column != 0 && exclusion.operators().get(i).equals(RowExclusion.EQUALITY)) {
        columns.add(column);
      }
    }
    return columns;
  }

  /**
   * The keys of a partial index behind the columns that its condition gives one value. The rows of
   * the index lie together in that order, as if storage kept no others.
   */
  private static List<Integer> behindFixedColumns(TableEntry table, IndexEntry index) {
    if (!isPartialByColumns(index)) {
      return List.of();
    }
    var columns = new LinkedHashSet<>(inCondition(table, index, IndexLookups::fixed));
    columns.addAll(index.columns());
    return List.copyOf(columns);
  }

  /** The column that marks the rows of a partial index, and the keys that order these rows. */
  public static List<Integer> behindCondition(IndexEntry index) {
    var columns = new LinkedHashSet<>(List.of(index.conditionStoredAs()));
    if (!isByParts(index)) {
      index.storedColumns().stream().takeWhile(column -> column != 0).forEach(columns::add);
    }
    return List.copyOf(columns);
  }

  /** Whether each conjunct of a condition tests one column in a way that look-ups answer. */
  public static boolean isAnsweredByColumns(TableEntry table, Expression condition) {
    return conjuncts(condition).stream()
        .allMatch(
            each ->
                testsAlone(table, each, fixed(each)) || testsAlone(table, each, narrowed(each)));
  }

  private static boolean testsAlone(
      TableEntry table, Expression condition, @Nullable Expression operand) {
    ColumnEntry column = columnOf(table, operand);
    return column != null
        && !Operands.anyMatch(
            condition,
            each ->
                each instanceof Expression.ColumnRef name
                    && !name.names().getLast().equals(column.name()));
  }

  /** The columns that a partial index's condition gives a list or a range, which finds its rows. */
  private static List<Integer> narrowedColumns(TableEntry table, IndexEntry index) {
    return isPartialByColumns(index)
        ? inCondition(table, index, IndexLookups::narrowed)
        : List.of();
  }

  private static boolean isPartialByColumns(IndexEntry index) {
    return index.predicateSql() != null && !index.hasStoredKeys();
  }

  /** The columns that a function finds in the conjuncts of an index's condition. */
  private static List<Integer> inCondition(
      TableEntry table, IndexEntry index, Function<Expression, @Nullable Expression> operand) {
    Expression condition = ExpressionSql.parse(Objects.requireNonNull(index.predicateSql()));
    var columns = new ArrayList<Integer>();
    for (Expression each : conjuncts(condition)) {
      ColumnEntry column = columnOf(table, operand.apply(each));
      if (column != null && ScanOrder.isFound(column.type())) {
        columns.add(column.number());
      }
    }
    return columns;
  }

  /** The parts that must all hold, without IS TRUE or IS FALSE and with NOT moved inside of OR. */
  private static List<Expression> conjuncts(Expression condition) {
    return switch (condition) {
      case Expression.And and ->
          and.operands().stream().flatMap(each -> conjuncts(each).stream()).toList();
      case Expression.BooleanTest(var operand, var value, boolean negated, int at)
          when !negated && value != Expression.TruthValue.UNKNOWN ->
          conjuncts(
              value == Expression.TruthValue.TRUE ? operand : new Expression.Not(operand, at));
      case Expression.Not(Expression.Or or, int at) ->
          or.operands().stream()
              .flatMap(each -> conjuncts(new Expression.Not(each, at)).stream())
              .toList();
      case Expression.Not(Expression.NullTest test, int at) ->
          List.of(new Expression.NullTest(test.operand(), !test.negated(), at));
      default -> List.of(condition);
    };
  }

  private static Expression uncast(Expression operand) {
    return operand instanceof Expression.TypeCast cast ? cast.operand() : operand;
  }

  /** The side of a comparison that is a column, the left one if both are; else the right one. */
  private static Expression compared(Expression.OperatorCall call) {
    Expression left = call.left();
    return left != null && uncast(left) instanceof Expression.ColumnRef ? left : call.right();
  }

  /** The column that each branch of an OR sets equal to something, as IN does; else null. */
  private static @Nullable Expression listed(Expression.Or or) {
    Expression column = null;
    for (Expression branch : or.operands()) {
      Expression each =
          switch (branch) {
            case Expression.Or inner -> listed(inner);
            case Expression.OperatorCall call when call.operator().symbol().equals("=") ->
                compared(call);
            default -> null;
          };
      if (each == null
          || !(uncast(each) instanceof Expression.ColumnRef name)
          || (column instanceof Expression.ColumnRef first
              && !first.names().equals(name.names()))) {
        return null;
      }
      column = name;
    }
    return column;
  }

  private static @Nullable ColumnEntry columnOf(TableEntry table, @Nullable Expression operand) {
    return operand != null && uncast(operand) instanceof Expression.ColumnRef name
        ? table.column(name.names().getLast())
        : null;
  }

  /** The operand of a list, ANY, ALL, BETWEEN, IS NOT NULL or a comparison; else null. */
  private static @Nullable Expression narrowed(Expression condition) {
    return switch (condition) {
      case Expression.InList in -> in.operand();
      case Expression.QuantifiedArray any -> any.left();
      case Expression.Between between -> between.operand();
      case Expression.NullTest test when test.negated() -> test.operand();
      case Expression.OperatorCall call when RANGES.contains(call.operator().symbol()) ->
          compared(call);
      case Expression.Or or -> listed(or);
      default -> null;
    };
  }

  /**
   * The operand of {@code x = constant}, {@code x IS NULL} or {@code NOT x}; any other condition
   * itself.
   */
  private static Expression fixed(Expression condition) {
    return switch (condition) {
      case Expression.Not not -> not.operand();
      case Expression.NullTest test when !test.negated() -> test.operand();
      case Expression.OperatorCall call
          when call.operator().symbol().equals("=")
              && !(call.left() instanceof Expression.ColumnRef
                  && call.right() instanceof Expression.ColumnRef) ->
          compared(call);
      default -> condition;
    };
  }
}
