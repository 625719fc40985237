package org.orrery.sql.routine.plpgsql;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.routine.CallCommand;
import org.orrery.sql.routine.Contexts;
import org.orrery.sql.routine.OtherPlans;
import org.orrery.sql.routine.Row;
import org.orrery.sql.session.PlanBasis;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.PlanningContext;
import org.orrery.sql.session.SessionAccess;

/**
 * A statement or expression of SQL inside of a routine, with its plan once it has run. Thread: the
 * session's.
 */
final class SqlFragment {

  private static final String SELECT = "SELECT ";

  /** It is not known yet whether the fragment is only a variable's name. */
  private static final int UNKNOWN = -2;

  private static final int NONE = -1;

  /** What a fragment is, which says how contexts of errors call it. */
  enum Kind {
    EXPRESSION("SQL expression"),
    ASSIGNMENT("PL/pgSQL assignment"),
    STATEMENT("SQL statement");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  private final Kind kind;
  private final String sql;
  private final String shown;
  private final int offset;
  private final VariableScope scope;

  private @Nullable Statement parsed;
  private @Nullable Planned planned;
  private final OtherPlans<Planned> others = new OtherPlans<>();

  /** Whether the role that {@link #planned} was made for may run the plan. */
  private boolean isAllowed;

  /** {@link Planned#integer}, and its type. */
  private @Nullable IntegerExpression integer;

  private @Nullable SqlType integerType;

  /** The {@link Frame#stretch} in which {@link #planned} was last found ready. */
  private @Nullable Object readyIn;

  /** The names of {@link #planned}, if an assignment can outdate them. */
  private @Nullable FrameNames shapes;

  private @Nullable CompiledExpression compiled;
  private @Nullable CompiledExpression appended;
  private @Nullable List<ResultColumn> shapedColumns;
  private @Nullable Row shape;
  private int variable = UNKNOWN;
  private boolean isCursor;

  /** Rows of a query that are read; 0 for all. */
  private int rowsMax;

  /**
   * A fragment.
   *
   * @param sql its text
   * @param shown the text as contexts of errors show it
   * @param offset where it starts in the routine's source
   * @param scope the names that count there
   */
  SqlFragment(Kind kind, String sql, String shown, int offset, VariableScope scope) {
    this.kind = kind;
    this.sql = sql;
    this.shown = shown;
    this.offset = offset;
    this.scope = scope;
  }

  /**
   * A plan and what it depends on.
   *
   * @param expression what the plan computes when it reads nothing; null for real queries
   * @param isPure whether the expression runs no statements and calls nothing volatile
   * @param isSimple whether PostgreSQL would compute it without its executor of queries
   * @param integer the expression where it has only integers; else null
   */
  record Planned(
      PlannedStatement plan,
      FrameNames names,
      Catalog catalog,
      PlanBasis basis,
      @Nullable Expr expression,
      boolean isPure,
      boolean isSimple,
      @Nullable IntegerExpression integer) {

    boolean isCurrent(Frame frame) {
      return hasSameBasis(frame) && plan.isValidIn(catalog, catalog);
    }

    /** Whether the catalog, the settings, the role and the variables' types are as they were. */
    boolean hasSameBasis(Frame frame) {
      SessionAccess session = frame.session();
      return session.catalog() == catalog
          && session.planBasis().equals(basis)
          && names.isCurrent(frame);
    }

    /** Whether it is right in the present catalog, which may be another. */
    boolean serves(Frame frame) {
      SessionAccess session = frame.session();
      return session.planBasis().equals(basis)
          && names.isCurrent(frame)
          && names.holdIn(session.catalog())
          && plan.serves(session.planning(), catalog);
    }

    /** This plan for the present role; null when that role needs its own. */
    @Nullable Planned forRole(SessionAccess session) {
      PlanBasis now = session.planBasis();
      return plan.grounds().holdForRole(basis, now, session.planning())
          ? new Planned(plan, names, catalog, now, expression, isPure, isSimple, integer)
          : null;
    }

    /** This plan for the present catalog. */
    Planned in(Frame frame) {
      Catalog now = frame.session().catalog();
      return new Planned(plan, names, now, basis, expression, isPure, isSimple, integer);
    }

    /** The expression's type, or the first column's type. */
    SqlType type() {
      List<ResultColumn> columns = plan.columns();
      if (columns == null) {
        throw Invariant.broken("an expression without a column");
      }
      return columns.getFirst().type();
    }
  }

  String sql() {
    return sql;
  }

  VariableScope scope() {
    return scope;
  }

  /** The text as errors show it. */
  String shown() {
    return shown;
  }

  /** The variables that its last plan reads; null before it has one. */
  @Nullable FrameNames names() {
    return planned == null ? null : planned.names();
  }

  /**
   * The fragment as a statement.
   *
   * @throws OrreryException {@code 42601} at its place in the routine's source
   */
  Statement statement() {
    Statement known = parsed;
    if (known == null) {
      known = parse();
      parsed = known;
    }
    return known;
  }

  /** The variable whose name the whole fragment is; -1 when it is more than that. */
  int variable() {
    if (variable == UNKNOWN) {
      VariableScope.Found found =
          statement() instanceof SelectStatement select
                  && select.isBare()
                  && select.body() instanceof QueryBody.Select body
                  && body.isOnlyTargets()
                  && body.targets().size() == 1
                  && body.targets().getFirst().expression() instanceof Expression.ColumnRef name
                  && !name.star()
              ? scope.find(name.names())
              : null;
      variable = found == null || !found.rest().isEmpty() ? NONE : found.variable();
    }
    return variable;
  }

  /** Whether the plan that ran last computes the same whatever variables and tables have. */
  boolean isConstant() {
    Planned known = planned;
    return known != null && known.isPure() && known.names().isEmpty();
  }

  /** Where the fragment's text has the literal that it is; none when it is more than that. */
  int literalPosition() {
    return statement() instanceof SelectStatement select
            && select.body() instanceof QueryBody.Select body
            && body.targets().size() == 1
            && body.targets().getFirst().expression() instanceof Expression.StringLiteral literal
        ? literal.position()
        : OrreryException.NO_POSITION;
  }

  /** The expression of its plan, made ready if it is not. */
  CompiledExpression compiled(Planned plan, Expr expression, Frame frame) {
    CompiledExpression known = compiled;
    if (known == null || !known.isCurrent(frame)) {
      known = new CompiledExpression(expression, plan.plan().parameterTypes(), frame);
      compiled = known;
    }
    return known;
  }

  /** What an expression of its plan appends to a variable, made ready if it is not. */
  CompiledExpression appended(Planned plan, Supplier<Expr> expression, Frame frame) {
    CompiledExpression known = appended;
    if (known == null || !known.isCurrent(frame)) {
      known = new CompiledExpression(expression.get(), plan.plan().parameterTypes(), frame);
      appended = known;
    }
    return known;
  }

  private Statement parse() {
    int prefix = kind == Kind.STATEMENT ? 0 : SELECT.length();
    try {
      List<ParsedStatement> all = PgParser.parse(prefix == 0 ? sql : SELECT + sql);
      if (all.size() != 1) {
        throw OrreryException.of(SqlState.SYNTAX_ERROR, "missing expression").at(prefix);
      }

      return all.getFirst().statement();
    } catch (OrreryException e) {
      throw e.position() == OrreryException.NO_POSITION
          ? e
          : e.at(Math.max(offset, offset + e.position() - prefix));
    }
  }

  /** A row of NULLs for its result. Plans that read such rows know the same one at a glance. */
  @SuppressWarnings("ReferenceEquality") // A plan keeps its list of columns.
  Row shapeOf(@Nullable List<ResultColumn> columns, List<SqlType> types) {
    if (shape == null || shapedColumns != columns) {
      shape = Row.ofResult(columns, types);
      shapedColumns = columns;
    }
    return shape.empty();
  }

  /** Says that only the first rows of a query are read, so that no others are computed. */
  void limitTo(int count) {
    if (count != rowsMax) {
      rowsMax = count;
      planned = null;
      others.clear();
      readyIn = null;
    }
  }

  /** Plans the query of a cursor, whose rows WHERE CURRENT OF finds again. */
  Planned planCursor(Frame frame) {
    isCursor = true;
    return plan(frame);
  }

  /**
   * The value of an expression of integers that has run before and has a type; {@link
   * IntegerExpression#UNKNOWN} in all other cases. An {@code integer} counts as a {@code bigint}.
   */
  long integer(Frame frame, SqlType type) {
    IntegerExpression ready = integer;
    return ready != null && isInteger(type) && isReady(frame)
        ? ready.evaluate(frame)
        : IntegerExpression.UNKNOWN;
  }

  /** What {@link #integer} computes until the frame's stretch ends; null if that may change. */
  @Nullable IntegerExpression steadyInteger(Frame frame, SqlType type) {
    return isInteger(type) && shapes == null && isReady(frame) ? integer : null;
  }

  private boolean isInteger(SqlType type) {
    return integerType == type || (integerType == BuiltinTypes.INT4 && type == BuiltinTypes.INT8);
  }

  /** Whether its plan may run as it is, and has nothing to lock. */
  @SuppressWarnings("ReferenceEquality") // A stretch is nothing but an identity.
  private boolean isReady(Frame frame) {
    Object stretch = frame.stretch;
    if (stretch != null && readyIn == stretch) {
      return shapes == null || shapes.isCurrent(frame);
    }
    Planned known = planned;
    boolean isReady =
        known != null
            && isAllowed
            && known.plan().dependencies().isEmpty()
            && known.hasSameBasis(frame);
    readyIn = isReady ? stretch : null;
    return isReady;
  }

  /** Its plan for the variables as they are, with its relations locked. */
  Planned plan(Frame frame) {
    Planned ready = planned;
    if (ready != null && isReady(frame)) {
      return ready;
    }
    // Waiting for a lock may bring another catalog.
    frame.endStretch();
    var made = new Planned[1];
    PlannedStatement _ =
        frame
            .session()
            .runner()
            .locked(
                () -> {
                  Planned known = planned;
                  if (known == null || !known.isCurrent(frame)) {
                    known = keptOrNew(frame);
                    planned = known;
                    isAllowed = false;
                    readyIn = null;
                    integer = known.integer();
                    integerType = integer == null ? null : known.type();
                    shapes = known.names().hasShapes() ? known.names() : null;
                    compiled = null;
                    appended = null;
                  }
                  made[0] = known;
                  return known.plan();
                });
    frame.session().authorize(made[0].plan());
    isAllowed = true;
    return made[0];
  }

  private Planned keptOrNew(Frame frame) {
    Planned known = planned;
    PlanBasis basis = frame.session().planBasis();
    if (known != null && !known.basis().equals(basis)) {
      Planned other = others.exchange(known.basis(), known, basis);
      known = other == null ? known.forRole(frame.session()) : other;
    }
    return known != null && known.serves(frame) ? known.in(frame) : newPlan(frame);
  }

  private PlannedStatement newPlan(SessionAccess session, FrameNames names) {
    if (statement() instanceof UtilityStatement.Call call && !isCursor) {
      return new CallCommand(session).plan(call, List.of(), names);
    }
    if (!(statement() instanceof PreparableStatement statement)) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "not a query: %s", sql);
    }
    PlanningContext context = session.planning().with(names);
    return session
        .planner()
        .plan(
            rowsMax > 0 && statement instanceof SelectStatement query
                ? query.first(rowsMax)
                : statement,
            List.of(),
            isCursor ? context.forCursor() : context);
  }

  private Planned newPlan(Frame frame) {
    SessionAccess session = frame.session();
    var names = new FrameNames(frame, scope);
    Catalog known = session.catalog();
    PlannedStatement plan = newPlan(session, names);
    names.noteSubscripts(plan.plan());
    int width = plan.columns() == null ? 0 : plan.columns().size();
    if (kind == Kind.ASSIGNMENT && width != 1) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "assignment source returned %d columns", width);
    }
    Expr expression =
        kind == Kind.STATEMENT || width != 1 || plan.variants() != null
            ? null
            : Plans.onlyExpression(plan.plan());
    boolean[] isPure = {true};
    boolean[] isSimple = {expression != null};
    if (expression != null) {
      Exprs.visit(
          expression,
          node -> {
            isSimple[0] &= !(node instanceof Expr.Subquery);
            isPure[0] &= !Exprs.runsStatements(node) && !Exprs.isVolatileCall(node);
          });
      isPure[0] &= isSimple[0];
    }
    return new Planned(
        plan,
        names,
        known,
        session.planBasis(),
        expression,
        isPure[0],
        isSimple[0],
        expression != null && isPure[0] ? IntegerExpression.of(expression, names) : null);
  }

  /** An error of this fragment with what it was, unless it points into the text itself. */
  OrreryException explained(OrreryException error) {
    if (error.position() != OrreryException.NO_POSITION) {
      int prefix = kind == Kind.STATEMENT ? 0 : SELECT.length();
      int before = shown.endsWith(sql) ? shown.length() - sql.length() : 0;
      int place = Math.max(0, error.position() - prefix + before);
      return error.at(OrreryException.NO_POSITION).within(shown, place);
    }
    return Contexts.add(error, place());
  }

  /** What the fragment is, as contexts of messages show it. */
  String place() {
    return kind.label + " \"" + shown + "\"";
  }

  /** Values of the plan's parameters. */
  static List<@Nullable Object> parameters(Planned planned, Frame frame) {
    var values = new ArrayList<@Nullable Object>();
    planned.names().addValues(frame, values);
    return values;
  }
}
