package org.orrery.sql.exec.derived;

import java.util.ArrayList;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.function.FunctionDef;

/**
 * An expression of one column of strings that gives the same for equal strings, in all sessions and
 * at all times. It names results in storage, whichever statement has computed them.
 */
final class Formula {
  /** Storage holds on to a formula, so it must be small. */
  private static final int NODES_MAX = 24;

  private static final int CONSTANT_BYTES_MAX = 1 << 10;

  /** No setting changes the text of these types. */
  private static final Set<SqlType> TEXTS =
      Set.of(
          BuiltinTypes.TEXT,
          BuiltinTypes.VARCHAR,
          BuiltinTypes.BPCHAR,
          BuiltinTypes.CITEXT,
          BuiltinTypes.JSON,
          BuiltinTypes.JSONB,
          BuiltinTypes.JSONPATH,
          BuiltinTypes.HSTORE,
          BuiltinTypes.UUID,
          BuiltinTypes.INET);

  /**
   * No setting changes how these are read. Times are not among them, nor is a type that names an
   * object: {@code to_tsvector} counts as immutable, although its configuration can be altered.
   */
  private static final Set<SqlType> OTHERS =
      Set.of(
          BuiltinTypes.BOOL,
          BuiltinTypes.INT2,
          BuiltinTypes.INT4,
          BuiltinTypes.INT8,
          BuiltinTypes.FLOAT4,
          BuiltinTypes.FLOAT8,
          BuiltinTypes.NUMERIC,
          BuiltinTypes.BYTEA);

  /** Reads column 0, and has constants for parameters. */
  private final Expr expression;

  private final int hash;

  private Formula(Expr expression) {
    this.expression = expression;
    this.hash = expression.hashCode();
  }

  /**
   * The formula of an expression whose last step reads strings; else null. Arithmetic and
   * comparisons above it are quick, and differ more often between queries.
   */
  static @Nullable Formula of(Expr node, ExpressionCompiler compiler) {
    var reading = new Reading(compiler);
    Expr general = readsStrings(node) ? reading.general(node, false) : null;
    return general == null || reading.column < 0 ? null : new Formula(general);
  }

  private static boolean readsStrings(Expr node) {
    return switch (node) {
      case Expr.Call call ->
          Exprs.isCostlyCall(call) || Exprs.any(call.arguments(), Formula::isColumn);
      case Expr.Quantified any ->
          !any.isMembership() || isColumn(any.operand()) || !Exprs.isSameForAllRows(any.array());
      case Expr.IsNull test -> test.operand().type().kind() == PhysicalKind.BYTES;
      case Expr.TextCast _, Expr.Subscript _ -> true;
      default -> false;
    };
  }

  private static boolean isColumn(Expr node) {
    return node instanceof Expr.Input
        || (node instanceof Expr.Relabel relabel && isColumn(relabel.operand()));
  }

  private static boolean isPure(Expr node, boolean isInLet) {
    return isPlain(Objects.requireNonNullElse(node.type().element(), node.type()))
        && switch (node) {
          case Expr.Input column -> column.type().kind() == PhysicalKind.BYTES;
          case Expr.Call call -> isPure(call.function());
          case Expr.Quantified any -> isPure(any.operator());
          case Expr.IsDistinct test -> isPure(test.equality());
          case Expr.TextCast cast -> TEXTS.contains(cast.operand().type()) && isPlain(cast.type());
          case Expr.Held _ -> isInLet;
          case Expr.Constant _,
              Expr.Parameter _,
              Expr.Relabel _,
              Expr.ArrayOf _,
              Expr.Subscript _ ->
              true;
          case Expr.And _, Expr.Or _, Expr.Not _, Expr.IsNull _, Expr.IsBoolean _ -> true;
          case Expr.Case _, Expr.Coalesce _, Expr.Let _ -> true;
          case Expr.Outer _,
              Expr.Subquery _,
              Expr.Constrained _,
              Expr.ArrayCast _,
              Expr.RowOf _,
              Expr.In _ ->
              false;
        };
  }

  private static boolean isPlain(SqlType type) {
    return TEXTS.contains(type) || OTHERS.contains(type);
  }

  private static boolean isPure(FunctionDef function) {
    return function.volatility() == FunctionDef.Volatility.IMMUTABLE
        && Oids.isBuiltIn(function.oid())
        && !function.runsStatements();
  }

  /** One walk through an expression. */
  private static final class Reading {
    private final ExpressionCompiler compiler;
    private int column = -1;
    private int nodeCount;
    private long constantBytes;

    Reading(ExpressionCompiler compiler) {
      this.compiler = compiler;
    }

    /** A node as a formula has it; null if none can. */
    @Nullable Expr general(Expr node, boolean isInLet) {
      if (++nodeCount > NODES_MAX || !isPure(node, isInLet)) {
        return null;
      }
      if (node instanceof Expr.Input(int index, SqlType type)) {
        column = column < 0 ? index : column;
        return column == index ? new Expr.Input(0, type) : null;
      }
      if (node instanceof Expr.Constant || node instanceof Expr.Parameter) {
        Object value = compiler.valueOf(node);
        constantBytes +=
            value instanceof byte[] bytes ? bytes.length : String.valueOf(value).length();
        return constantBytes > CONSTANT_BYTES_MAX ? null : new Expr.Constant(value, node.type());
      }
      var parts = new ArrayList<>(Exprs.children(node));
      for (int i = 0; i < parts.size(); i++) {
        Expr part =
            general(parts.get(i), isInLet || (node instanceof Expr.Let && i == parts.size() - 1));
        if (part == null) {
          return null;
        }
        parts.set(i, part);
      }
      return Exprs.withChildren(node, parts);
    }
  }

  PhysicalKind resultKind() {
    return expression.type().kind();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Formula that && hash == that.hash && expression.equals(that.expression);
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
