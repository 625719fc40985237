package org.orrery.sql.contrib;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.exec.plan.TableTarget.Check.Rows;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.text.Quoting;
import org.orrery.sql.pgcatalog.RowsOf;

/**
 * {@code connectby}: walks a tree that a table keeps as keys and their parents, depth first. The
 * arguments are the table, its columns of keys and parents, maybe what siblings are sorted by, the
 * first key, the greatest depth (0 for any), and maybe the delimiter of a column of branches.
 *
 * @param columns the result's columns, as the calling query lists them
 */
record ConnectBy(boolean isSorted, boolean hasBranches, List<SqlType.Attribute> columns)
    implements SetFunction {
  /** The key, its parent and its level. */
  private static final int COLUMNS_MIN = 3;

  @Override
  public SetFunction forRow(List<SqlType.Attribute> listed) {
    return new ConnectBy(isSorted, hasBranches, listed);
  }

  /** A key that the walk has reached; its branch has the keys from the first one down to it. */
  private record Node(String key, @Nullable String parent, int level, String branch) {}

  @Override
  public Rows call(EvaluationContext context, @Nullable Object[] arguments, SqlType[] types) {
    checkColumns();
    int startAt = isSorted ? 4 : 3;
    String start = Kernels.text(arguments[startAt]);
    long depth = (Long) Objects.requireNonNull(arguments[startAt + 1]);
    String delimiter = hasBranches ? Kernels.text(arguments[startAt + 2]) : "~";
    var rows = new RowsOf(columns.stream().map(each -> each.type().base()).toList());
    var waiting = new ArrayDeque<>(List.of(new Node(start, null, 0, start)));
    for (int serial = 1; !waiting.isEmpty(); serial++) {
      Node node = waiting.pop();
      rows.add(row(context, node, serial));
      if (depth <= 0 || node.level < depth) {
        children(context, arguments, node, delimiter).reversed().forEach(waiting::push);
      }
    }
    return rows.rows();
  }

  private List<Node> children(
      EvaluationContext context, @Nullable Object[] arguments, Node node, String delimiter) {
    String sql =
        "SELECT %2$s, %3$s FROM %1$s WHERE %3$s = %4$s AND %2$s IS NOT NULL AND %2$s <> %3$s%5$s"
            .formatted(
                Kernels.text(arguments[0]),
                Kernels.text(arguments[1]),
                Kernels.text(arguments[2]),
                Quoting.literal(node.key),
                isSorted ? " ORDER BY " + Kernels.text(arguments[3]) : "");
    var query = new GivenQuery(context, sql);
    List<SqlType> types = query.types();
    var children = new ArrayList<Node>();
    query.read(
        row -> {
          checkSource(types);
          String key = String.valueOf(row[0]);
          if ((delimiter + node.branch + delimiter).contains(delimiter + key + delimiter)) {
            throw OrreryException.of(SqlState.INVALID_RECURSION, "infinite recursion detected");
          }
          children.add(new Node(key, row[1], node.level + 1, node.branch + delimiter + key));
        });
    return children;
  }

  private Vector[] row(EvaluationContext context, Node node, int serial) {
    var texts = new ArrayList<@Nullable String>();
    Collections.addAll(texts, node.key, node.parent, Integer.toString(node.level));
    if (hasBranches) {
      texts.add(node.branch);
    }
    texts.add(Integer.toString(serial));
    var values = new Vector[columns.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = ValueTexts.parse(context, columns.get(i), texts.get(i));
    }
    return values;
  }

  private void checkColumns() {
    if (columns.size() != COLUMNS_MIN + (hasBranches ? 1 : 0) + (isSorted ? 1 : 0)) {
      throw invalid("Query-specified return tuple has wrong number of columns.");
    } else if (columns.get(0).type() != columns.get(1).type()) {
      throw invalid("First two columns must be the same type.");
    } else if (columns.get(2).type() != BuiltinTypes.INT4) {
      throw invalid("Third column must be type integer.");
    } else if (hasBranches && columns.get(COLUMNS_MIN).type() != BuiltinTypes.TEXT) {
      throw invalid("Fourth column must be type text.");
    } else if (isSorted && columns.getLast().type() != BuiltinTypes.INT4) {
      throw invalid("Last column must be type integer.");
    }
  }

  private void checkSource(List<SqlType> types) {
    for (int i = 0; i < 2; i++) {
      if (types.get(i).base() != columns.get(i).type().base()) {
        String field = i == 0 ? "key" : "parent key";
        throw invalid(
            "SQL %s field type %s does not match return %s field type %s."
                .formatted(
                    field,
                    TypeNames.format(columns.get(i).type(), -1),
                    field,
                    TypeNames.format(types.get(i), -1)));
      }
    }
  }

  private static OrreryException invalid(String detail) {
    return OrreryException.of(SqlState.DATATYPE_MISMATCH, "invalid return type").withDetail(detail);
  }
}
