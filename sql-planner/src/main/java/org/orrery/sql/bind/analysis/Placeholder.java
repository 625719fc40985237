package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexVisitorImpl;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.FunctionDef.OutputColumn;

/**
 * Stands for a call that a node below the expression will compute, until that node exists: a
 * parameter with a number no statement has.
 */
public final class Placeholder extends RexDynamicParam {

  /** First number of set-returning calls. */
  public static final int SETS = 1 << 27;

  /** First number of aggregate calls. */
  public static final int AGGREGATES = 1 << 28;

  /** First number of GROUPING calls. */
  public static final int GROUPINGS = 1 << 29;

  /** First number of window calls. */
  public static final int WINDOWS = 1 << 30;

  private final int position;

  /** The fields of the records that the call gives; none when they are not known. */
  private final List<OutputColumn> fields;

  public Placeholder(int index, RelDataType type, int position) {
    this(index, type, position, List.of());
  }

  public Placeholder(int index, RelDataType type, int position, List<OutputColumn> fields) {
    super(type, index);
    this.fields = fields;
    this.position = position;
  }

  public int position() {
    return position;
  }

  List<OutputColumn> fields() {
    return fields;
  }

  public boolean isAggregate() {
    return getIndex() >= AGGREGATES && !isWindow();
  }

  public boolean isWindow() {
    return getIndex() >= WINDOWS;
  }

  public boolean isSet() {
    return getIndex() < AGGREGATES;
  }

  /** The first aggregate or set-returning call inside an expression, or null. */
  public static @Nullable Placeholder findIn(RexNode expression, boolean isAggregate) {
    return findIn(expression, isAggregate ? Placeholder::isAggregate : Placeholder::isSet);
  }

  /** The columns of set-returning calls inside an expression. */
  public static List<Placeholder> setsIn(RexNode expression) {
    var found = new ArrayList<Placeholder>();
    Placeholder _ = findIn(expression, each -> each.isSet() && !found.add(each));
    return found;
  }

  /** The first window call inside an expression, or null. */
  public static @Nullable Placeholder findWindowIn(RexNode expression) {
    return findIn(expression, Placeholder::isWindow);
  }

  private static @Nullable Placeholder findIn(RexNode expression, Predicate<Placeholder> test) {
    var found = new Placeholder[1];
    expression.accept(
        new RexVisitorImpl<Void>(true) {
          @Override
          public @Nullable Void visitDynamicParam(RexDynamicParam reference) {
            if (reference instanceof Placeholder placeholder
                && test.test(placeholder)
                && found[0] == null) {
              found[0] = placeholder;
            }
            return null;
          }
        });
    return found[0];
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }
}
