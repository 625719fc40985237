package org.orrery.sql.exec.scan;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan.SystemScan;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.function.FunctionDef;

/**
 * Conditions on one text column of a system relation, such as {@code lower(table_name) = $1}. What
 * makes the rows tries names against them, and need not describe the objects that fail. A test of
 * visibility counts as one of the schema's name.
 */
public final class TextTests {

  /** By function, the relation whose {@code oid} it takes. */
  private static final Map<String, String> VISIBILITY =
      Map.of("pg_table_is_visible", "pg_class", "pg_type_is_visible", "pg_type");

  private TextTests() {}

  /**
   * Whether a conjunct may be tried on any text, also one that other conjuncts or a lack of
   * privileges keep from it.
   */
  public static boolean suits(Expr conjunct, List<SqlType> types) {
    if (visibleIn(conjunct) != null) {
      return true;
    }
    Set<Integer> inputs = Exprs.inputs(conjunct);
    return inputs.size() == 1
        && ScanOrder.isSame(types.get(inputs.iterator().next()), BuiltinTypes.TEXT)
        && Exprs.all(conjunct, TextTests::isHarmless);
  }

  /** The relation of the objects whose visibility a conjunct tests; null for other conjuncts. */
  private static @Nullable String visibleIn(Expr conjunct) {
    return conjunct instanceof Expr.Call(FunctionDef function, List<Expr> arguments, var _)
            && Oids.isBuiltIn(function.oid())
            && arguments.size() == 1
            && arguments.getFirst() instanceof Expr.Input
        ? VISIBILITY.get(function.name())
        : null;
  }

  /** Whether a scan wants only the objects that the search path finds. */
  static boolean isOnPath(SystemScan scan) {
    int oid = scan.columnNames().indexOf("oid");
    return scan.tests().stream()
        .anyMatch(test -> scan.name().equals(visibleIn(test)) && Exprs.inputs(test).contains(oid));
  }

  private static boolean isHarmless(Expr node) {
    return switch (node) {
      case Expr.Input _, Expr.Constant _, Expr.Parameter _, Expr.Relabel _, Expr.ArrayOf _ -> true;
      case Expr.Not _, Expr.And _, Expr.Or _, Expr.In _ -> true;
      case Expr.Call call -> isHarmless(call.function());
      case Expr.Quantified any -> isHarmless(any.operator());
      default -> false;
    };
  }

  private static boolean isHarmless(FunctionDef function) {
    return Oids.isBuiltIn(function.oid())
        && function.volatility() == FunctionDef.Volatility.IMMUTABLE;
  }

  /** The tests of a scan, by the relation's columns. */
  static Map<Integer, Predicate<String>> of(SystemScan scan, ExpressionCompiler expressions) {
    var tests = new HashMap<Integer, Predicate<String>>();
    for (Expr test : scan.tests()) {
      if (visibleIn(test) != null) {
        continue;
      }
      int input = Exprs.inputs(test).iterator().next();
      tests.merge(scan.columns().get(input), of(expressions.compile(test), input), Predicate::and);
    }
    return tests;
  }

  private static Predicate<String> of(Evaluator test, int input) {
    var value = new BytesVector(1);
    var columns = new Vector[input + 1];
    Arrays.fill(columns, value);
    var passed = new int[1];
    return text -> {
      value.clear();
      value.setString(0, text);
      try {
        return test.filter(new Batch(columns, 1), null, 1, passed) > 0;
      } catch (OrreryException e) {
        // The filter above the scan fails too if the row gets that far.
        if (ValueErrors.isOfValue(e)) {
          return true;
        }
        throw e;
      }
    };
  }
}
