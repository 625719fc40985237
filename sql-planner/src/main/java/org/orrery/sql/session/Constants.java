package org.orrery.sql.session;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;

/** The default of a column as one value for all rows of its table. */
public final class Constants {

  private Constants() {}

  /** Whether a column's default may be another for each row. */
  public static boolean isVolatile(PlanningAccess session, TableEntry table, ColumnEntry column) {
    Expr expression = session.planner().columnDefault(table, column, session.planning());
    return expression != null && Exprs.isVolatile(expression);
  }

  /** The text form of a column's default, which is the same for all rows; null for NULL. */
  public static @Nullable String text(
      PlanningAccess session, TableEntry table, ColumnEntry column) {
    Expr expression = session.planner().columnDefault(table, column, session.planning());
    return expression == null ? null : text(session, expression, column.type());
  }

  /** The text form of an expression without inputs; null for NULL. */
  public static @Nullable String text(PlanningAccess session, Expr expression, SqlType type) {
    session.authorizeCalls(List.of(expression));
    ExecutionContext execution = session.execution();
    Vector value =
        new OperatorFactory(execution)
            .expressions()
            .compileAll(List.of(expression))
            .getFirst()
            .evaluate(new Batch(new Vector[0], 1), null, 1);
    if (value.isNull(0)) {
      return null;
    }
    var sink = new ByteSink(32);
    type.codec().formatText(value, 0, FormatSettings.DEFAULT, sink);
    return new String(sink.toByteArray(), StandardCharsets.UTF_8);
  }
}
