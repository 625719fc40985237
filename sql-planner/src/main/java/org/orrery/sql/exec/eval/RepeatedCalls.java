package org.orrery.sql.exec.eval;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;

/**
 * The calls that a CASE has in several places, as {@code CASE doc->>'kind' WHEN …}, NULLIF and
 * GREATEST do, or that several columns have. Each is computed once for a row, when the first of its
 * places needs it.
 */
final class RepeatedCalls {

  /** Bounds the search in a CASE of thousands of branches. */
  private static final int CALLS_MAX = 32;

  private final List<Repeated> calls = new ArrayList<>();
  private final IdentityHashMap<Expr, Repeated> places = new IdentityHashMap<>();

  private RepeatedCalls() {}

  /** Those of some expressions over the same rows; null for none. */
  static @Nullable RepeatedCalls of(List<Expr> expressions) {
    // A call with effects may change what a stable one gives.
    if (!Exprs.any(expressions, each -> Exprs.has(each, RepeatedCalls::isCostly))
        || Exprs.any(expressions, each -> Exprs.has(each, Exprs::changesState))) {
      return null;
    }
    var found = new RepeatedCalls();
    expressions.forEach(found::search);
    found.calls.removeIf(each -> each.placeCount == 1);
    found.places.values().removeIf(each -> each.placeCount == 1);
    return found.calls.isEmpty() ? null : found;
  }

  /** Whether a node is a call on a row's values that takes longer than keeping its result. */
  private static boolean isCostly(Expr node) {
    boolean isCall =
        node instanceof Expr.TextCast
            || (node instanceof Expr.Call call
                && (!call.function().isLeakproof() || call.function().runsStatements()));
    return isCall && Exprs.has(node, Expr.Input.class::isInstance);
  }

  private void search(Expr node) {
    if (node instanceof Expr.Subquery || node instanceof Expr.Let) {
      return;
    }
    if (isCostly(node) && Exprs.isRepeatable(node)) {
      for (Repeated known : calls) {
        if (KeptExpression.isSame(node, known.call, IntUnaryOperator.identity())) {
          known.placeCount++;
          places.put(node, known);
          return;
        }
      }
      if (calls.size() < CALLS_MAX) {
        calls.add(new Repeated(node));
        places.put(node, calls.getLast());
      }
    }
    Exprs.children(node).forEach(this::search);
  }

  /**
   * The evaluator for a part of the expressions.
   *
   * @param own makes one that shares nothing
   */
  Evaluator of(Expr part, Supplier<Evaluator> own) {
    Repeated repeated = places.get(part);
    if (repeated == null) {
      return own.get();
    }
    if (repeated.shared == null) {
      repeated.shared = new Shared(own.get(), new Scratch(part.type().kind()));
    }
    return repeated.shared;
  }

  /**
   * Forgets all values, before the expressions are computed for so many rows below {@code extent}.
   */
  void begin(int extent, int count) {
    for (int i = 0; i < calls.size(); i++) {
      Shared shared = calls.get(i).shared;
      if (shared != null) {
        shared.begin(extent, count);
      }
    }
  }

  private static final class Repeated {
    final Expr call;
    int placeCount = 1;
    @Nullable Shared shared;

    Repeated(Expr call) {
      this.call = call;
    }
  }

  private static final class Shared implements Evaluator {
    private final Evaluator call;
    private final Scratch scratch;
    private int extent;
    private int unknownCount;

    /** The known rows: in the call's own result, until it has to run for further rows. */
    private @Nullable Vector values;

    private boolean isCopied;
    private boolean[] isKnown = {};
    private int[] missing = {};

    Shared(Evaluator call, Scratch scratch) {
      this.call = call;
      this.scratch = scratch;
    }

    void begin(int newExtent, int count) {
      unknownCount = count;
      extent = newExtent;
      values = null;
      isCopied = false;
      isKnown = isKnown.length < extent ? new boolean[Scratch.capacity(extent)] : isKnown;
      Arrays.fill(isKnown, 0, extent, false);
    }

    @Override
    public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
      if (values == null && count == unknownCount) {
        values = call.evaluate(input, selection, count);
        unknownCount = 0;
      }
      if (values != null && unknownCount == 0) {
        return values;
      }
      missing = Scratch.positions(missing, count);
      int missingCount = 0;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (!isKnown[row]) {
          missing[missingCount++] = row;
        }
      }
      Vector all = values;
      if (all == null) {
        all = call.evaluate(input, selection, count);
      } else if (missingCount > 0) {
        all = isCopied ? all : copied(all);
        Selections.copy(call.evaluate(input, missing, missingCount), missing, missingCount, all);
      }
      for (int i = 0; i < missingCount; i++) {
        isKnown[missing[i]] = true;
      }
      values = all;
      unknownCount -= missingCount;
      return all;
    }

    private Vector copied(Vector first) {
      Vector copy = scratch.cleared(extent);
      for (int row = 0; row < extent; row++) {
        if (isKnown[row]) {
          copy.copyFrom(first, row, row);
        }
      }
      isCopied = true;
      return copy;
    }
  }
}
