package org.orrery.sql.bind.query;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.algebra.ValuesRel;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.ConstantColumn;
import org.orrery.sql.bind.analysis.DerivedCollation;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.StoredNames;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.analysis.UnionTypes;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.expression.SetCalls;
import org.orrery.sql.bind.expression.VariableBinder;
import org.orrery.sql.exec.plan.ValueRows;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.TypeName;

/**
 * Binds VALUES. Its rows may be hundreds of thousands, so nothing is kept of a constant but its
 * value: it is bound once for the column's type, and once more to become of that type.
 */
public final class ValuesBinder {

  private static final String CONSTRUCT = "VALUES";

  private final Analysis analysis;
  private final Scope scope;
  private final ExpressionBinder binder;
  private final List<List<Expression>> rows;

  /** Bound expressions that are no constants, by row and column. */
  private final Map<Long, Bound> computed = new HashMap<>();

  private final QueryBody.Values values;

  /** The rows that have stars, with columns in their places. */
  private final Map<Integer, List<Expression>> starless = new HashMap<>();

  ValuesBinder(Analysis analysis, QueryBody.Values values, Scope scope) {
    this.analysis = analysis;
    this.scope = scope;
    this.binder = ExpressionBinder.plain(scope, Clause.VALUES);
    this.values = values;
    this.rows = values.rows();
  }

  /** VALUES with columns of common types. */
  QueryDraft bind() {
    StoredNames stored = analysis.storedNames;
    if (stored != null) {
      stored.sources.noteStarless(values, starless);
    }
    if (rows.size() == 1) {
      List<Expression> only = VariableBinder.expanded(binder, rows.getFirst());
      starless.put(0, only);
      return oneRow(binder.bindFields(only));
    }
    int width = VariableBinder.expanded(binder, rows.getFirst()).size();

    var types = new ArrayList<UnionTypes>();
    var patterns = new PatternedValues(binder, rows, width, false);
    for (int column = 0; column < width; column++) {
      types.add(new UnionTypes(analysis.coercion, CONSTRUCT));
      patterns.bind(column, column, this::typed);
      Bound.Value all = patterns.of(column);
      if (all != null) {
        types.getLast().add(all.type(), all.typmod(), all.position());
      }
    }
    for (int row = 0; row < rows.size(); row++) {
      List<Expression> given = rows.get(row);
      List<Expression> written = VariableBinder.expanded(binder, given);
      if (written.size() != width) {
        written.forEach(binder::bind);
        throw differentLengths(written);
      }
      if (!written.equals(given)) {
        starless.put(row, written);
      }
      for (int column = 0; column < width; column++) {
        if (patterns.of(column) != null) {
          continue;
        }
        Expression expression = written.get(column);
        SqlType type = typeOf(expression);
        if (type != null) {
          types.get(column).add(type, -1, expression.position());
          continue;
        }
        Bound value = binder.bind(expression);
        if (!(expression instanceof Expression.NumericLiteral)) {
          computed.put(place(row, column), value);
        }
        types.get(column).add(value.type(), value.typmod(), value.position());
      }
    }
    Set<CorrelationId> _ = scope.takeCorrelations();
    return converted(types.stream().map(UnionTypes::common).toList(), patterns);
  }

  private Bound.Value typed(Bound value) {
    return value.isUnknown()
        ? new Bound.Value(
            analysis.coercion.implicit(value, BuiltinTypes.TEXT),
            BuiltinTypes.TEXT,
            -1,
            value.position())
        : analysis.coercion.value(value);
  }

  public static OrreryException differentLengths(List<Expression> row) {
    return OrreryException.of(SqlState.SYNTAX_ERROR, "VALUES lists must all be the same length")
        .at(row.getFirst().position());
  }

  private Expression written(int row, int column) {
    List<Expression> expanded = starless.isEmpty() ? null : starless.get(row);
    return (expanded == null ? rows.get(row) : expanded).get(column);
  }

  private QueryDraft oneRow(List<Bound> row) {
    var columns = new ArrayList<Target>();
    for (int i = 0; i < row.size(); i++) {
      columns.add(analysis.collations.noted(Target.of("column" + (i + 1), row.get(i))));
    }
    return new QueryDraft(
        analysis, Relations.oneRow(analysis), columns, row.size(), scope.takeCorrelations());
  }

  private QueryDraft converted(List<UnionTypes.Common> types, PatternedValues patterns) {
    var collected =
        new Rows(analysis, types.stream().map(UnionTypes.Common::type).toList(), rows.size());
    var columns = new ArrayList<Target>();
    for (int column = 0; column < types.size(); column++) {
      Bound.Value all = patterns.of(column);
      if (all != null) {
        columns.add(analysis.collations.noted(Target.of("column" + (column + 1), all)));
        continue;
      }
      UnionTypes.Common common = types.get(column);
      DerivedCollation collation = null;
      for (int row = 0; row < rows.size(); row++) {
        Bound bound = computed.isEmpty() ? null : computed.get(place(row, column));
        if (bound == null && row > 0 && collected.read(row, column, written(row, column), -1)) {
          continue;
        }
        Bound value = bound == null ? binder.bind(written(row, column)) : bound;
        RexNode rex = UnionTypes.convert(analysis.coercion, value, common.type(), CONSTRUCT);
        collected.set(row, column, rex);
        collation = DerivedCollation.merge(collation, analysis.collations.of(rex));
        if (row == 0) {
          columns.add(
              analysis.collations.noted(
                  Target.of(
                      "column" + (column + 1),
                      new Bound.Value(rex, common.type(), common.typmod(), value.position())
                          .as(domain(column)))));
        } else if (Composites.isAnonymous(common.type()) && !value.isUnknown()) {
          Target known = columns.get(column);
          columns.set(
              column,
              known.withFields(Composites.common(known.fields(), Composites.shape(rex, null))));
        }
      }
      columns.set(column, columns.get(column).withCollation(collation));
    }
    return QueryDraft.of(analysis, patterns.build(collected, columns), columns);
  }

  /** The domain that all values of a column have; null when there is none. */
  private @Nullable SqlType domain(int column) {
    SqlType shared = null;
    for (int row = 0; row < rows.size(); row++) {
      Bound value = computed.get(place(row, column));
      if (value == null
          || !value.declared().isConstrained()
          || (row > 0 && value.declared() != shared)) {
        return null;
      }
      shared = value.declared();
    }
    return shared;
  }

  private static long place(int row, int column) {
    return ((long) row << 32) | column;
  }

  /** The type of a constant, where its form says it; else null. */
  private static @Nullable SqlType typeOf(Expression expression) {
    return switch (expression) {
      case Expression.IntegerLiteral _ -> BuiltinTypes.INT4;
      case Expression.StringLiteral _, Expression.NullLiteral _ -> BuiltinTypes.UNKNOWN;
      case Expression.BooleanLiteral _ -> BuiltinTypes.BOOL;
      default -> null;
    };
  }

  /** Collects the values of literal rows. */
  public static final class Rows implements ConstantColumn.Meanings {
    private final Analysis analysis;
    private final int rowCount;
    private final ValueRows.Builder<RexNode> values;

    /** The columns whose constants may be read as they are written. */
    private final @Nullable ConstantColumn[] read;

    private boolean hasSubquery;

    public Rows(Analysis analysis, List<SqlType> types, int rowCount) {
      this.analysis = analysis;
      this.rowCount = rowCount;
      this.read = new ConstantColumn[types.size()];
      for (int i = 0; i < read.length; i++) {
        SqlType type = types.get(i);
        boolean isPlain =
            !type.isConstrained()
                && type.variety() != SqlType.Variety.COMPOSITE
                && analysis.storedNames == null;
        read[i] = isPlain ? new ConstantColumn(type, List.of(), this) : null;
      }
      this.values = new ValueRows.Builder<>(types, rowCount);
    }

    /** See {@link ConstantColumn#read}. */
    public boolean read(int row, int column, Expression value, int typmod) {
      ConstantColumn reader = read[column];
      return reader != null && reader.read(value, typmod, values.constants(column), row);
    }

    @Override
    public void parse(String text, SqlType type, int typmod, Vector target, int row) {
      analysis.parse(text, type, typmod, target, row);
    }

    @Override
    public boolean means(TypeName name, SqlType type) {
      return analysis.type(name).type() == type;
    }

    /** The shape of a column that has been {@link #read}. */
    public ConstantColumn.Shape shape(int column, int typmod) {
      return requireNonNull(read[column]).shape(typmod);
    }

    /** Sets all rows of some columns as another node has read them; false when it has not. */
    public boolean take(
        RelayedRows relayed, List<Integer> columns, List<ConstantColumn.Shape> shapes) {
      List<List<Vector.Block>> blocks =
          relayed.fill(shapes, analysis.format, columns.stream().map(values::constants).toList());
      for (int i = 0; blocks != null && i < columns.size(); i++) {
        values.keep(columns.get(i), blocks.get(i));
      }
      return blocks != null;
    }

    /** Sets a value, which has the column's type. */
    public void set(int row, int column, RexNode value) {
      if (Folding.isConstant(value)) {
        values.constants(column).set(row, Folding.value(value));
      } else {
        values.set(row, column, value);
        hasSubquery |= SubqueryFinder.hasSubquery(value);
      }
    }

    void setNull(int column) {
      for (int row = 0; row < rowCount; row++) {
        values.constants(column).setNull(row);
      }
    }

    /** A row for each value of the set-returning calls in the only row. */
    public RelNode expanded(SetCalls sets, List<String> names) {
      var expansion = new SetExpansion(analysis, sets, Set.of());
      RelNode rows = expansion.expand(Relations.oneRow(analysis), sets.numbers());
      List<RexNode> row = values.build().row(0, (value, type) -> analysis.constant(type, value));
      return Relations.project(rows, row.stream().map(expansion::resolved).toList(), names);
    }

    /**
     * The rows, with some columns computed in a projection above them. A rule can then leave out
     * rows and columns before they are computed.
     *
     * @param late columns that have the same expression in all rows
     */
    public RelNode build(List<Target> columns, IntPredicate late) {
      ValueRows<RexNode> rows = values.build();
      List<SqlType> types = columns.stream().map(each -> each.value().type()).toList();
      var early = new Rows(analysis, types, rowCount);
      for (int row = 0; row < rowCount; row++) {
        List<RexNode> given = rows.row(row, (value, type) -> analysis.constant(type, value));
        for (int i = 0; i < given.size(); i++) {
          early.set(row, i, late.test(i) ? analysis.constant(types.get(i), null) : given.get(i));
        }
      }
      RelNode below = early.build(columns);
      List<RexNode> first = rows.row(0, (value, type) -> analysis.constant(type, value));
      List<RexNode> above =
          IntStream.range(0, first.size())
              .mapToObj(i -> late.test(i) ? first.get(i) : analysis.rex.makeInputRef(below, i))
              .toList();
      return Relations.project(below, above, below.getRowType().getFieldNames());
    }

    /** The rows. Rows with subqueries become a union of projections, whose rules then apply. */
    public RelNode build(List<Target> columns) {
      return build(columns, values.build());
    }

    /** The rows with further constants, which are the last of the columns. */
    RelNode build(List<Target> columns, List<Vector> further) {
      return build(
          columns, values.build().with(Each.mapped(columns, each -> each.value().type()), further));
    }

    private RelNode build(List<Target> columns, ValueRows<RexNode> rows) {
      if (!hasSubquery) {
        return new ValuesRel(analysis.cluster, rows, Relations.rowType(analysis, columns));
      }
      List<String> names = columns.stream().map(Target::name).toList();
      var inputs = new ArrayList<RelNode>();
      for (int row = 0; row < rowCount; row++) {
        List<RexNode> values = rows.row(row, (value, type) -> analysis.constant(type, value));
        inputs.add(Relations.project(Relations.oneRow(analysis), values, names));
      }
      return inputs.size() == 1 ? inputs.getFirst() : LogicalUnion.create(inputs, true);
    }
  }
}
