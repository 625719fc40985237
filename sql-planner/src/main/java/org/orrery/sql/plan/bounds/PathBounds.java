package org.orrery.sql.plan.bounds;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.LabelTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.PossibleValues;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.ScalarKernel;

/** What the operators of {@code ltree} say of a path: descendants are a range, ancestors a list. */
public final class PathBounds {

  /** The list of a path's ancestors grows with the square of its length. */
  private static final int ANCESTORS_BYTES_MAX = 1 << 20;

  private PathBounds() {}

  /** The range of a path's descendants, or of a pattern's matches; null for other calls. */
  static ImpliedBounds.@Nullable Between ofDescendants(FunctionDef function, List<Expr> operands) {
    List<Expr> sides =
        switch (Oids.isBuiltIn(function.oid()) ? function.name() : "") {
          case "ltree_risparent", "ltq_regex" -> operands;
          case "ltree_isparent", "ltq_rregex" -> operands.reversed();
          default -> List.of();
        };
    if (sides.isEmpty()
        || (sides.getLast() instanceof Expr.Constant(byte[] root, var _)
            && plainLabels(root).isEmpty())) {
      return null;
    }
    return new ImpliedBounds.Between(
        sides.getFirst(), edge(sides.getLast(), false), edge(sides.getLast(), true));
  }

  private static Expr edge(Expr root, boolean isGreatest) {
    var edge = new Edge(isGreatest);
    return root instanceof Expr.Constant(byte[] bytes, var _)
        ? new Expr.Constant(edge.of(bytes), BuiltinTypes.LTREE)
        : call(isGreatest ? "last_below" : "first_below", root, BuiltinTypes.LTREE, edge);
  }

  /** A path itself, or the labels of a pattern before its first item that is no plain label. */
  private static String plainLabels(byte[] root) {
    return Arrays.stream(new String(root, StandardCharsets.UTF_8).split("\\."))
        .takeWhile(item -> item.chars().allMatch(c -> c == '_' || Character.isLetterOrDigit(c)))
        .collect(Collectors.joining("."));
  }

  /** The list of a path's ancestors, for a column of an index. A scan does better without. */
  public static List<Bound> ofAncestors(TableScan scan, Expr conjunct) {
    if (!(conjunct instanceof Expr.Call(FunctionDef function, List<Expr> operands, var _))) {
      return List.of();
    }
    List<Expr> sides =
        switch (Oids.isBuiltIn(function.oid()) ? function.name() : "") {
          case "ltree_isparent" -> operands;
          case "ltree_risparent" -> operands.reversed();
          default -> List.of();
        };
    if (sides.isEmpty()
        || !(sides.getFirst() instanceof Expr.Input(int index, var _))
        || index >= scan.columns().size()
        || !Exprs.isKnownAtStart(sides.getLast())) {
      return List.of();
    }
    int column = scan.columns().get(index);
    int columnId = scan.table().columns().get(column).columnId();
    Expr ancestors = call("ancestors", sides.getLast(), LabelTypes.LTREE_ARRAY, new Ancestors());
    return scan.table().indexes().stream().anyMatch(each -> each.contains(columnId))
        ? List.of(new Bound(column, Comparison.ANY, ancestors))
        : List.of();
  }

  private static Expr call(String name, Expr operand, SqlType type, ScalarKernel kernel) {
    List<SqlType> types = List.of(operand.type());
    return Expr.Call.of(
        FunctionDef.internal(0, name, types, type, true, Volatility.IMMUTABLE, kernel), operand);
  }

  /** A record, so that a scan whose bounds call it can be sent to other nodes. */
  record Edge(boolean isGreatest) implements ScalarKernel {

    byte[] of(byte[] root) {
      String path = plainLabels(root);
      if (!isGreatest) {
        return PrefixCondition.utf8(path);
      }
      // A path's descendants follow it with a dot, and the slash follows the dot.
      return PrefixCondition.utf8(
          path.isEmpty() ? Character.toString(Character.MAX_CODE_POINT) : path + "/");
    }

    @Override
    public void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        result.set(row, of(PrefixCondition.utf8(((BytesVector) arguments[0]).getString(row))));
      }
    }
  }

  /** Gives the empty path, a path itself, and all paths between them. */
  record Ancestors() implements ScalarKernel, PossibleValues {
    @Override
    public void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        of(((BytesVector) arguments[0]).getString(row)).store((BytesVector) result, row);
      }
    }

    private static ArrayValue of(String path) {
      int all = 2 + (int) path.chars().filter(c -> c == '.').count();
      int count = (long) all * path.length() > ANCESTORS_BYTES_MAX ? 0 : all;
      Vector paths = Vector.allocate(BuiltinTypes.LTREE.kind(), count);
      int end = path.length();
      for (int i = 0; i < count; i++) {
        paths.set(i, PrefixCondition.utf8(path.substring(0, end)));
        end = Math.max(0, path.lastIndexOf('.', end - 1));
      }
      return ArrayValue.of(BuiltinTypes.LTREE, paths, count);
    }
  }
}
