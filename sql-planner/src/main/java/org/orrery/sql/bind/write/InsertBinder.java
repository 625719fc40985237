package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.ConstantColumn;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.expression.Positions;
import org.orrery.sql.bind.expression.SetCalls;
import org.orrery.sql.bind.expression.VariableBinder;
import org.orrery.sql.bind.query.PatternedValues;
import org.orrery.sql.bind.query.QueryBinder;
import org.orrery.sql.bind.query.QueryDraft;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.query.RelayedRows;
import org.orrery.sql.bind.query.ValuesBinder;
import org.orrery.sql.bind.query.WithBinder;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement.MergeAction;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.privilege.Privilege;

/** Binds INSERT. */
final class InsertBinder {

  private final Analysis analysis;
  private InsertStatement.Overriding overriding = InsertStatement.Overriding.NOT_SET;
  private boolean meetsRules;

  InsertBinder(Analysis analysis) {
    this.analysis = analysis;
  }

  /**
   * Binds an INSERT.
   *
   * @param outer what the common tables around it are known by; null for none
   */
  BoundQuery bind(InsertStatement insert, @Nullable Scope outer, RuleRows.@Nullable Filter rules) {
    WriteTarget target =
        TargetLookup.find(analysis, insert.table(), Privilege.INSERT, "insert into");
    boolean isRouted = TableTree.isPartitioned(analysis.catalog, target.table());
    if (isRouted) {
      target.writeTree();
    }
    overriding = insert.overriding();
    meetsRules = rules != null;
    Scope scope = Scope.inside(analysis, outer);
    var with = insert.with();
    if (with != null) {
      new WithBinder(analysis, scope).bind(with);
    }
    List<Integer> columns = columns(target, insert.columns());
    scope.hide(
        () ->
            List.of(
                target.item(
                    new RelationBinder(analysis).scan(target.table(), false),
                    target.name(),
                    null)));
    RelNode all = source(target, columns, insert, scope);
    RelNode input =
        rules == null ? all : rules.apply(target, new RuleRows(target.relation(), all, -1, 0));
    target.beginNaming();
    String alias = insert.alias();
    String name = alias == null ? target.name() : alias;
    var conflict = insert.onConflict();
    // The common tables of the statement, without the names that its source must not use.
    scope.hide(List::of);
    var conflicts = new OnConflictBinder(analysis, target, name, scope);
    var rule = conflict == null ? null : conflicts.bind(conflict);
    return target.modify(
        conflicts.guarded(input),
        Modify.Kind.INSERT,
        rule,
        conflicts.correlations(),
        insert.returning(),
        target.rowScope(
            input, name, conflict == null ? scope : conflicts.aroundReturning(conflict)));
  }

  /** Indexes of the columns written, in the order of the list; all columns without one. */
  private static List<Integer> columns(WriteTarget target, List<AssignmentTarget> written) {
    var columns = new ArrayList<Integer>();
    for (AssignmentTarget column : written) {
      int index = target.column(column, "insert into");
      int before = columns.indexOf(index);
      boolean areParts =
          before >= 0
              && !column.indirection().isEmpty()
              && !written.get(before).indirection().isEmpty();
      if (before >= 0 && !written.get(before).column().equals(column.column())) {
        throw assignedTwice(target, index);
      }
      if (before >= 0 && !areParts) {
        throw ColumnErrors.repeated(column.column()).at(column.position());
      }
      columns.add(index);
    }
    if (written.isEmpty()) {
      columns.addAll(target.places());
    }
    return columns;
  }

  /** Notes the columns that get values. Without a list, a view may give one of them twice. */
  private static void fills(WriteTarget target, List<Integer> columns, boolean isListed) {
    target.needs(columns, Privilege.INSERT);
    var seen = new BitSet();
    for (int i = 0; !isListed && i < columns.size(); i++) {
      int column = columns.get(i);
      // A column that the view computes has a negative place, and is refused with its value.
      if (column >= 0) {
        if (seen.get(column)) {
          throw assignedTwice(target, column);
        }
        seen.set(column);
      }
    }
  }

  private static OrreryException assignedTwice(WriteTarget target, int column) {
    return OrreryException.of(
        SqlState.SYNTAX_ERROR,
        "multiple assignments to same column \"%s\"",
        target.columns().get(column).name());
  }

  private RelNode source(
      WriteTarget target, List<Integer> columns, InsertStatement insert, Scope scope) {
    SelectStatement source = insert.source();
    if (source == null) {
      var rows = rows(target, 1);
      add(rows, 0, row(target, List.of(), List.of()));
      return build(rows, target, _ -> true);
    }
    if (source.isBare() && source.body() instanceof QueryBody.Values values) {
      return values(target, columns, insert, values, scope);
    }
    QueryDraft draft = new QueryBinder(analysis).bind(source, scope);
    List<Target> given = List.copyOf(draft.columns());
    checkWidth(insert.columns(), columns, given.size(), given.stream().map(Target::value).toList());
    fills(target, columns.subList(0, given.size()), !insert.columns().isEmpty());
    for (int i = 0; i < given.size(); i++) {
      Bound value = given.get(i).value();
      if (value.isUnknown() && !isPart(insert.columns(), i)) {
        RexNode rex = target.assign(columns.get(i), value);
        var column = target.columns().get(columns.get(i));
        draft.setValue(i, new Bound.Value(rex, column.type(), column.typmod(), value.position()));
      } else if (value instanceof Bound.Parameter) {
        // The part reads the parameter itself; the query would make it a text.
        draft.setValue(i, Bound.Value.of(analysis.constant(BuiltinTypes.TEXT, null)));
      }
    }
    BoundQuery query = draft.finish();
    var expressions = new ArrayList<RexNode>();
    for (int i = 0; i < query.columns().size(); i++) {
      Bound written = given.get(i).value();
      // A string or parameter for a part takes the part's type, not text.
      Bound value =
          (written instanceof Bound.Literal || written instanceof Bound.Parameter)
                  && isPart(insert.columns(), i)
              ? written
              : query.columns().get(i).value();
      expressions.add(
          isPart(insert.columns(), i)
              ? part(target, insert.columns().get(i), columns, expressions, value, scope)
              : given(target, columns.get(i), value));
    }
    List<RexNode> row = row(target, columns.subList(0, expressions.size()), expressions);
    return Relations.project(query.rel(), row, names(target));
  }

  private RelNode values(
      WriteTarget target,
      List<Integer> columns,
      InsertStatement insert,
      QueryBody.Values values,
      Scope scope) {
    var sets = new SetCalls();
    var binder =
        new ExpressionBinder(scope, Clause.VALUES, null, values.rows().size() == 1 ? sets : null);
    ValuesBinder.Rows rows = rows(target, values.rows().size());
    List<Expression> firstRow = VariableBinder.expanded(binder, values.rows().getFirst());
    int width = firstRow.size();
    fills(target, columns.subList(0, Math.min(width, columns.size())), !insert.columns().isEmpty());
    if (width > columns.size() || (!insert.columns().isEmpty() && width < columns.size())) {
      checkWidth(insert.columns(), columns, width, places(firstRow));
    }
    boolean hasParts = Each.any(insert.columns(), each -> !each.indirection().isEmpty());
    List<Integer> given = columns.subList(0, width);
    var others = new ArrayList<>(IntStream.range(0, target.columns().size()).boxed().toList());
    others.removeAll(given);

    var patterns = new PatternedValues(binder, values.rows(), target.columns().size(), true);
    var listed = new ListedColumns(target, given, binder, rows, patterns);
    RelayedRows relayed = values.rows() instanceof RelayedRows some ? some : null;
    // Another node can read rows only if all their values are constants of the first row's shapes.
    List<ConstantColumn.Shape> shapes = null;
    boolean isTaken = false;
    for (int row = 0; row < values.rows().size(); row++) {
      if (!isTaken) {
        List<Expression> expressions = VariableBinder.expanded(binder, values.rows().get(row));
        if (expressions.size() != width) {
          throw ValuesBinder.differentLengths(expressions);
        }
        if (hasParts) {
          add(
              rows,
              row,
              row(target, given, given(target, insert.columns(), given, expressions, binder)));
          continue;
        }
        relayed = listed.set(row, expressions) ? relayed : null;
        if (row == 0 && relayed != null) {
          shapes = shapes(rows, target, given);
          isTaken = rows.take(relayed, given, shapes);
        }
      }
      for (int column : others) {
        rows.set(row, column, defaultOf(target, column));
      }
    }
    if (relayed != null
        && shapes != null
        && !isTaken
        && !analysis.namesPresent
        && shapes.equals(shapes(rows, target, given))) {
      relayed.wereConstants(shapes, analysis.format);
    }
    if (!sets.isEmpty()) {
      return rows.expanded(sets, names(target));
    }
    return meetsRules
        ? build(rows, target, column -> values.rows().size() == 1 || others.contains(column))
        : patterns.build(rows, targets(target));
  }

  /**
   * The whole columns that VALUES gives. Each value is read as a constant, follows a pattern, or is
   * bound.
   */
  private final class ListedColumns {
    private final WriteTarget target;
    private final List<Integer> columns;
    private final ExpressionBinder binder;
    private final ValuesBinder.Rows rows;
    private final PatternedValues patterns;
    private final BitSet plain = new BitSet();

    ListedColumns(
        WriteTarget target,
        List<Integer> columns,
        ExpressionBinder binder,
        ValuesBinder.Rows rows,
        PatternedValues patterns) {
      this.target = target;
      this.columns = columns;
      this.binder = binder;
      this.rows = rows;
      this.patterns = patterns;
      columns.forEach(column -> plain.set(column, takesAnyValue(target, column)));
    }

    /** Sets the values of a row; returns whether all were read as constants. */
    boolean set(int row, List<Expression> values) {
      boolean areConstants = true;
      for (int i = 0; i < values.size(); i++) {
        int column = columns.get(i);
        if (patterns.of(column) != null) {
          areConstants = false;
          continue;
        }
        Expression value = values.get(i);
        if (plain.get(column)
            && rows.read(row, column, value, target.columns().get(column).typmod())) {
          continue;
        }
        areConstants = false;
        if (row == 0 && !meetsRules) {
          patterns.bind(i, column, each -> Bound.Value.of(given(target, column, each)));
        }
        if (patterns.of(column) == null) {
          rows.set(row, column, value(target, List.of(), columns, i, List.of(), value, binder));
        }
      }
      return areConstants;
    }
  }

  private static List<ConstantColumn.Shape> shapes(
      ValuesBinder.Rows rows, WriteTarget target, List<Integer> given) {
    return given.stream()
        .map(column -> rows.shape(column, target.columns().get(column).typmod()))
        .toList();
  }

  /** As in PostgreSQL, a rule computes a {@code late} column only if it reads the column. */
  private RelNode build(ValuesBinder.Rows rows, WriteTarget target, IntPredicate late) {
    return meetsRules ? rows.build(targets(target), late) : rows.build(targets(target));
  }

  /** Whether a column takes what is given for it, whatever OVERRIDING says. */
  private static boolean takesAnyValue(WriteTarget target, int column) {
    return target.identity(column) == SequenceEntry.NO_IDENTITY
        && !target.columns().get(column).isGenerated();
  }

  private static boolean isPart(List<AssignmentTarget> written, int index) {
    return index < written.size() && !written.get(index).indirection().isEmpty();
  }

  /** The values of a row, of which some may be parts of columns. */
  private List<RexNode> given(
      WriteTarget target,
      List<AssignmentTarget> written,
      List<Integer> columns,
      List<Expression> values,
      ExpressionBinder binder) {
    var given = new ArrayList<RexNode>();
    for (int i = 0; i < values.size(); i++) {
      given.add(value(target, written, columns, i, given, values.get(i), binder));
    }
    return given;
  }

  /**
   * The value that is given for a column.
   *
   * @param before the values before it, which matter where parts of a column are given
   */
  private RexNode value(
      WriteTarget target,
      List<AssignmentTarget> written,
      List<Integer> columns,
      int index,
      List<RexNode> before,
      Expression value,
      ExpressionBinder binder) {
    boolean isPart = isPart(written, index);
    if (isPart) {
      PartAssignment.refuseDefault(written.get(index), value);
    }
    if (value instanceof Expression.SetToDefault) {
      return defaultOf(target, columns.get(index));
    }
    Bound bound = binder.bind(value);
    return isPart
        ? part(target, written.get(index), columns, before, bound, binder.scope)
        : given(target, columns.get(index), bound);
  }

  /** A column with a part of it given: what is left of it is NULL, or what parts before gave it. */
  private RexNode part(
      WriteTarget target,
      AssignmentTarget written,
      List<Integer> columns,
      List<RexNode> before,
      Bound value,
      Scope scope) {
    int column = columns.get(before.size());
    ColumnEntry entry = target.columns().get(column);
    if (entry.isGenerated()) {
      throw notDefault(entry);
    }
    int last = columns.subList(0, before.size()).lastIndexOf(column);
    RexNode whole = last < 0 ? analysis.constant(entry.type(), null) : before.get(last);
    return new PartAssignment(analysis, ExpressionBinder.plain(scope, Clause.VALUES), entry.name())
        .changed(
            new Bound.Value(whole, entry.type(), entry.typmod(), written.position()),
            written.indirection(),
            value);
  }

  /** A value that is given for a column; what identity columns take depends on OVERRIDING. */
  private RexNode given(WriteTarget target, int column, Bound value) {
    return given(target, column, target.assign(column, value));
  }

  private RexNode defaultOf(WriteTarget target, int column) {
    RexNode value = target.defaultOf(column);
    return target.hasDefaultOfView(column) && target.identity(column) != SequenceEntry.NO_IDENTITY
        ? given(target, column, value)
        : value;
  }

  private RexNode given(WriteTarget target, int column, RexNode assigned) {
    char identity = target.identity(column);
    if (identity != SequenceEntry.NO_IDENTITY && overriding == InsertStatement.Overriding.USER) {
      return target.nextOfIdentity(column);
    }
    ColumnEntry entry = target.columns().get(column);
    if (identity == 'a' && overriding != InsertStatement.Overriding.SYSTEM) {
      throw notDefault(entry).withHint("Use OVERRIDING SYSTEM VALUE to override.");
    }
    if (entry.isGenerated()) {
      throw notDefault(entry);
    }
    return assigned;
  }

  private static OrreryException notDefault(ColumnEntry column) {
    return WriteTarget.withReason(
        OrreryException.of(
            SqlState.GENERATED_ALWAYS,
            "cannot insert a non-DEFAULT value into column \"%s\"",
            column.name()),
        column);
  }

  /** The new row of an INSERT within MERGE, whose values are over the row of a scope. */
  List<RexNode> bind(MergeAction.Insert insert, WriteTarget target, Scope scope) {
    overriding = insert.overriding();
    List<Integer> columns = columns(target, insert.columns());
    List<Expression> values = insert.values();
    analysis.accesses.needs(target.relation(), Privilege.INSERT);
    if (values == null) {
      return row(target, List.of(), List.of());
    }
    var binder = ExpressionBinder.plain(scope, Clause.VALUES);
    List<Expression> fields = VariableBinder.expanded(binder, values);
    if (!areStarsWhole(target, columns, values, fields.size(), binder)) {
      values = fields;
    } else if (analysis.storedNames != null) {
      for (Expression value : values) {
        if (value instanceof Expression.ColumnRef star && star.star()) {
          analysis.storedNames.noteFields(star, List.of(star));
        }
      }
    }
    int width = values.size();
    checkWidth(insert.columns(), columns, width, places(values));
    target.needs(columns.subList(0, width), Privilege.INSERT);
    List<RexNode> given = given(target, insert.columns(), columns, values, binder);
    return row(target, columns.subList(0, width), given);
  }

  /**
   * Whether the stars in a MERGE's VALUES are whole rows, as earlier versions took them. They are
   * where each star's column takes a row and PostgreSQL refuses the fields.
   *
   * @param width the number of values with the stars expanded
   */
  private static boolean areStarsWhole(
      WriteTarget target,
      List<Integer> columns,
      List<Expression> values,
      int width,
      ExpressionBinder binder) {
    if (values.size() > columns.size()) {
      return false;
    }
    boolean areFieldsRefused = width > columns.size();
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i) instanceof Expression.FieldSelection selection && selection.isStar()) {
        return false;
      }
      if (values.get(i) instanceof Expression.ColumnRef star && star.star()) {
        SqlType type = target.columns().get(columns.get(i)).type();
        if (type.isRow()) {
          List<Bound> fields = binder.bindFields(List.of(star));
          areFieldsRefused |= fields.isEmpty() || !fields.getFirst().type().isRow();
        } else if (type.category() != 'S') {
          return false;
        }
      }
    }
    return areFieldsRefused;
  }

  private static List<Bound> places(List<Expression> expressions) {
    var places = new ArrayList<Bound>();
    for (Expression each : expressions) {
      Bound any = new Bound.Literal(null, Positions.start(each));
      places.add(
          each instanceof Expression.Row row
              ? new Bound.Row(Collections.nCopies(row.fields().size(), any), row.position())
              : any);
    }
    return places;
  }

  private static void checkWidth(
      List<AssignmentTarget> written, List<Integer> columns, int width, List<Bound> given) {
    if (width > columns.size()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "INSERT has more expressions than target columns")
          .at(given.get(columns.size()).position());
    }
    if (!written.isEmpty() && width < columns.size()) {
      OrreryException error =
          OrreryException.of(
                  SqlState.SYNTAX_ERROR, "INSERT has more target columns than expressions")
              .at(written.get(width).position());
      throw width == 1 && Composites.shape(given.getFirst()).size() == columns.size()
          ? error.withHint(
              "The insertion source is a row expression containing the same number of columns"
                  + " expected by the INSERT. Did you accidentally use extra parentheses?")
          : error;
    }
  }

  /** A whole row: given values in their places, defaults elsewhere. */
  private List<RexNode> row(WriteTarget target, List<Integer> columns, List<RexNode> given) {
    var row = new ArrayList<RexNode>();
    for (int i = 0; i < target.columns().size(); i++) {
      int at = columns.lastIndexOf(i);
      row.add(at < 0 ? defaultOf(target, i) : given.get(at));
    }
    return row;
  }

  private ValuesBinder.Rows rows(WriteTarget target, int rowCount) {
    return new ValuesBinder.Rows(
        analysis, Each.mapped(target.columns(), ColumnEntry::type), rowCount);
  }

  private static void add(ValuesBinder.Rows rows, int row, List<RexNode> values) {
    for (int column = 0; column < values.size(); column++) {
      rows.set(row, column, values.get(column));
    }
  }

  /** The columns of the rows that are written. */
  private List<Target> targets(WriteTarget target) {
    var columns = new ArrayList<Target>();
    for (ColumnEntry column : target.columns()) {
      RexNode any = analysis.constant(column.type(), null);
      columns.add(
          new Target(
              column.name(), new Bound.Value(any, column.type(), column.typmod(), -1), 0, 0));
    }
    return columns;
  }

  private static List<String> names(WriteTarget target) {
    return target.columns().stream().map(column -> column.name()).toList();
  }
}
