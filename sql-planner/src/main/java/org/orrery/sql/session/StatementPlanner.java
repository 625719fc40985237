package org.orrery.sql.session;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TreeTarget;
import org.orrery.sql.exec.scan.ColumnSamples;
import org.orrery.sql.function.CalledFunction;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.pgcatalog.ShownQueries;

/** Binds and plans statements. Thread-safe. */
public interface StatementPlanner {

  /**
   * Plans a query or data-modifying statement.
   *
   * @param statement the statement
   * @param parameterTypes declared types of $1, $2, …; null where the type is to be inferred
   * @param context what it may look at
   */
  PlannedStatement plan(
      PreparableStatement statement,
      List<@Nullable SqlType> parameterTypes,
      PlanningContext context);

  /** Rows that a node of a plan may give, roughly. */
  double rowsEstimate(PhysicalPlan node, PlanningContext context);

  /** What is known of columns, by which executions choose their ways. */
  default ColumnSamples samples() {
    return new ColumnSamples() {};
  }

  /**
   * The query of a view as the catalog keeps it: it means the same whatever becomes of names.
   *
   * @throws org.orrery.base.error.OrreryException when it is not valid, at its place
   */
  String storedQuery(SelectStatement query, PlanningContext context);

  /** The stored text of a statement that writes, with placeholders as in a rule's action. */
  String storedWrite(PreparableStatement write, PlanningContext context);

  /** Shows stored queries with the types and formats of a context. */
  ShownQueries shownQueries(PlanningContext context);

  /**
   * Refuses WITH CHECK OPTION of a view that cannot be written.
   *
   * @throws org.orrery.base.error.OrreryException {@code 0A000}
   */
  void checkWritable(ViewEntry view, PlanningContext context);

  /**
   * Binds a table's defaults and CHECK constraints.
   *
   * @throws org.orrery.base.error.OrreryException when one of them is not valid for the table
   */
  TableExpressions tableExpressions(TableEntry table, PlanningContext context);

  /** The default of one column, as in {@link #tableExpressions}; null for none. */
  @Nullable Expr columnDefault(TableEntry table, ColumnEntry column, PlanningContext context);

  /**
   * What a write needs to know of a table whose new rows come from elsewhere than a query.
   *
   * @param relation the table, a chunk of it, or a view whose triggers write
   * @param given indexes of the columns that the rows have values for
   */
  TableTarget insertTarget(
      Relation relation, TableEntry table, List<Integer> given, PlanningContext context);

  /** Binds a partition anew that an INSERT or COPY has locked only when a row went to it. */
  TreeTarget.Part latePart(TableEntry table, TreeTarget.Late late, PlanningContext context);

  /**
   * WHEN of a trigger as the catalog keeps it.
   *
   * @throws org.orrery.base.error.OrreryException when it is not valid, at its place
   */
  String storedWhen(Relation table, Expression written, PlanningContext context);

  /** WHEN of a trigger of the catalog, over the former row followed by the new one. */
  Expr when(Relation table, String sql, PlanningContext context);

  /** The expression of an index's key, over a row of the table's columns. */
  Expr indexKey(TableEntry table, IndexEntry.Key key, PlanningContext context);

  /** WHERE of COPY FROM, over a row of the relation. */
  Expr copyCondition(Relation table, Expression where, PlanningContext context);

  /**
   * Binds new expressions of a table as they are written in a statement.
   *
   * @throws org.orrery.base.error.OrreryException when one of them is not valid for the table, at
   *     its place
   */
  void checkWritten(TableEntry table, WrittenExpressions written, PlanningContext context);

  /**
   * A table with valid expressions, their texts as the catalog keeps them: with the conversions
   * that binding finds, and with names that mean the same for everybody.
   *
   * @param written which of the table's expressions are a statement's and not the catalog's yet
   */
  TableEntry typed(TableEntry table, WrittenExpressions written, PlanningContext context);

  /**
   * An expression of an index, or its condition, as it is written in a statement.
   *
   * @throws org.orrery.base.error.OrreryException when it is not valid, at its place; {@code 42P17}
   *     when it is not immutable
   */
  IndexExpression indexExpression(
      TableEntry table, Expression written, boolean isPredicate, PlanningContext context);

  /** An expression of CREATE STATISTICS, as the catalog keeps it. */
  String statisticsExpression(TableEntry table, Expression written, PlanningContext context);

  /**
   * An expression that a table is to be partitioned by, as the catalog keeps it.
   *
   * @param position of the part of the key, parentheses included
   * @throws org.orrery.base.error.OrreryException as {@link #indexExpression}; {@code 42P17} when
   *     it is a constant or reads generated columns
   */
  IndexExpression partitionExpression(
      TableEntry table, Expression written, int position, PlanningContext context);

  /**
   * The default of a routine's parameter as the catalog keeps it.
   *
   * @throws org.orrery.base.error.OrreryException when it is not valid, at its place
   */
  String parameterDefault(Expression written, SqlType type, PlanningContext context);

  /**
   * What turns input 0 into another type as an assignment does, or through the text form where
   * there is no such way.
   *
   * @param typmod the target's modifier, -1 for none
   */
  Expr conversion(SqlType source, SqlType target, int typmod, PlanningContext context);

  /** Whether values of a type can be assigned to another without an explicit cast. */
  boolean isAssignable(SqlType source, SqlType target, PlanningContext context);

  /**
   * The function of a name that takes values of some types as they are.
   *
   * @throws org.orrery.base.error.OrreryException {@code 42883} when there is none, {@code 42804}
   *     when values would have to be converted
   */
  CalledFunction function(List<String> name, List<SqlType> types, PlanningContext context);

  /** An expression as the catalog keeps it, and its type. */
  record IndexExpression(String sql, SqlType type) {}

  /**
   * The type a name means.
   *
   * @throws org.orrery.base.error.OrreryException {@code 42704} for an unknown type, {@code 22023}
   *     for a bad modifier, at their places
   */
  TypeReference type(TypeName name, PlanningContext context);

  /** A type with its modifier, -1 for none. */
  record TypeReference(SqlType type, int typmod) {}

  /**
   * Expressions of a statement that a table will keep.
   *
   * @param defaults by column
   * @param checks conditions by constraint
   */
  record WrittenExpressions(Map<String, Expression> defaults, Map<String, Expression> checks) {

    /** The value for a statement without expressions. */
    public static final WrittenExpressions NONE = new WrittenExpressions(Map.of(), Map.of());
  }

  /**
   * A table's expressions.
   *
   * @param defaults for each live column its default, of the column's type; null for none
   * @param computed generated columns and stored keys
   * @param checks conditions over a row of the table's live columns
   */
  record TableExpressions(
      List<@Nullable Expr> defaults,
      List<TableTarget.Computed> computed,
      List<TableTarget.Check> checks) {}

  /** A value of a partition's bound, converted to the type of a part of the key. */
  Expr partitionBound(ColumnEntry key, Expression written, PlanningContext context);

  /** Refuses what may not be the condition of a policy. */
  void checkPolicy(TableEntry table, Expression written, PlanningContext context);

  /** Refuses what may not be an argument of EXECUTE. */
  void checkArgument(Expression written, PlanningContext context);

  /** The type of USING in ALTER COLUMN … TYPE; unknown for a literal without a type. */
  SqlType transformType(TableEntry table, Expression written, PlanningContext context);
}
