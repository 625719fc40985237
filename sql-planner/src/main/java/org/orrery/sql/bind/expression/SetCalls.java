package org.orrery.sql.bind.expression;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.apache.calcite.rex.RexNode;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.Placeholder;

/**
 * The set-returning calls of one select list. A call comes after the calls that its arguments need.
 */
public final class SetCalls {
  /** The calls by their numbers. Calls that are no longer needed keep their places. */
  private final List<RexNode> calls = new ArrayList<>();

  private final SortedSet<Integer> wanted = new TreeSet<>();

  /**
   * Adds a call. Unless it must run apart, an equal one takes its place: calls beside each other
   * run in step, so both have the same rows.
   */
  Placeholder add(RexNode call, boolean isApart, int position) {
    int number = isApart ? -1 : calls.indexOf(call);
    if (number < 0) {
      number = calls.size();
      calls.add(call);
      wanted.add(number);
    }
    return new Placeholder(
        Placeholder.SETS + number, call.getType(), position, Composites.shape(call, null));
  }

  /** Which calls expressions need, also for the arguments of other calls. */
  public List<Integer> neededBy(List<RexNode> expressions) {
    var needed = new TreeSet<Integer>();
    var left = new ArrayDeque<>(expressions);
    while (!left.isEmpty()) {
      for (Placeholder column : Placeholder.setsIn(left.remove())) {
        int number = column.getIndex() - Placeholder.SETS;
        if (needed.add(number)) {
          left.add(calls.get(number));
        }
      }
    }
    return List.copyOf(needed);
  }

  /** Forgets all calls but some. */
  public void retain(List<Integer> numbers) {
    wanted.retainAll(numbers);
  }

  public boolean isEmpty() {
    return wanted.isEmpty();
  }

  /** The numbers of the calls that are still to be computed. */
  public List<Integer> numbers() {
    return List.copyOf(wanted);
  }

  public RexNode call(int number) {
    return calls.get(number);
  }

  public void replaceAll(UnaryOperator<RexNode> rewrite) {
    wanted.forEach(number -> calls.set(number, rewrite.apply(calls.get(number))));
  }
}
