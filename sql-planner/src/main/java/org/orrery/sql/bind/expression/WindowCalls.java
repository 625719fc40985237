package org.orrery.sql.bind.expression;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.WindowRel;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Collations;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.CanonicalValue;

/**
 * The window calls of one SELECT. What they read (arguments, keys, filters) is kept in one list of
 * expressions, which grouping rewrites; calls name them by their index there.
 */
public final class WindowCalls {

  private final Analysis analysis;
  private final List<RexNode> inputs = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private int[] columns = new int[0];

  /**
   * The inputs that are volatile keys, and the columns that {@link #build} has given all inputs.
   */
  private final List<Integer> volatileKeys = new ArrayList<>();

  private int[] places = new int[0];

  public WindowCalls(Analysis analysis) {
    this.analysis = analysis;
  }

  /** What a window's rows are sorted by. */
  record Order(int input, SortDirections.Direction direction) {}

  /** PARTITION BY and ORDER BY; calls that share them are computed together. */
  record Spec(List<Integer> partition, List<Order> order) {}

  /** A call; {@code filter} is -1 for none, {@code limits} are as of {@link WindowCall}. */
  record Call(
      FunctionDef function,
      SqlType type,
      List<Integer> arguments,
      int filter,
      Spec spec,
      List<Integer> limits,
      WindowFrame<RexNode> frame) {}

  /** Expressions over the rows that windows see, which may be replaced. */
  public List<RexNode> inputs() {
    return inputs;
  }

  public boolean isEmpty() {
    return calls.isEmpty();
  }

  /** Index of an expression that a call reads. */
  int input(RexNode expression) {
    int index = RexUtil.isDeterministic(expression) ? inputs.indexOf(expression) : -1;
    if (index < 0) {
      index = inputs.size();
      inputs.add(expression);
    }
    return index;
  }

  /** Index of a key of a window. As in PostgreSQL, equal keys are one, even volatile ones. */
  int key(RexNode expression) {
    int index = volatileKey(expression);
    if (index < 0) {
      RexNode value = Collations.volatileUnder(expression);
      if (value != null) {
        key(value);
      }
      index = input(expression);
      if (!RexUtil.isDeterministic(expression)) {
        volatileKeys.add(index);
      }
    }
    return index;
  }

  private int volatileKey(RexNode expression) {
    return volatileKeys.stream()
        .filter(key -> inputs.get(key).equals(expression))
        .findFirst()
        .orElse(-1);
  }

  /**
   * An entry of the select list over the node of {@link #build}: a volatile key is not computed
   * again. Nor is a key of partitions, so that a condition on it can go below the window.
   */
  public RexNode shown(RelNode rel, RexNode expression) {
    int key =
        RexUtil.isDeterministic(expression) ? partitionKey(expression) : volatileKey(expression);
    return key < 0 ? expression : analysis.rex.makeInputRef(rel, places[key]);
  }

  /** Leaves out keys whose equal values may differ: a condition could keep half a partition. */
  private int partitionKey(RexNode expression) {
    int key = expression instanceof RexCall ? inputs.indexOf(expression) : -1;
    if (key < 0 || CanonicalValue.isLoose(PgRelType.typeOf(expression.getType()))) {
      return -1;
    }
    return calls.stream().anyMatch(call -> call.spec().partition().contains(key)) ? key : -1;
  }

  /** Adds a call; equal ones are computed once. */
  Placeholder add(Call call, int position) {
    int index = calls.indexOf(call);
    if (index < 0) {
      index = calls.size();
      calls.add(call);
    }
    return new Placeholder(Placeholder.WINDOWS + index, analysis.relType(call.type()), position);
  }

  /** The calls' nodes over a node, whose columns stay in their places. */
  public RelNode build(RelNode input, Set<CorrelationId> correlations) {
    var expressions = new ArrayList<RexNode>();
    var names = new ArrayList<>(input.getRowType().getFieldNames());
    for (int i = 0; i < names.size(); i++) {
      expressions.add(analysis.rex.makeInputRef(input, i));
    }
    places = new int[inputs.size()];
    Map<Integer, Integer> derived = derivedFromVolatile();
    for (int i = 0; i < places.length; i++) {
      if (inputs.get(i) instanceof RexInputRef reference) {
        places[i] = reference.getIndex();
      } else if (!derived.containsKey(i)) {
        places[i] = expressions.size();
        names.add("$w" + expressions.size());
        expressions.add(inputs.get(i));
      }
    }
    RelNode rel = withDerived(Relations.project(input, expressions, names, correlations), derived);
    Map<Spec, List<Integer>> windows = new LinkedHashMap<>();
    for (int i = 0; i < calls.size(); i++) {
      windows.computeIfAbsent(calls.get(i).spec(), _ -> new ArrayList<>()).add(i);
    }
    columns = new int[calls.size()];
    for (Spec spec : inTurn(windows.keySet())) {
      rel = window(rel, spec, Objects.requireNonNull(windows.get(spec)));
    }
    return rel;
  }

  /** For sort keys and ends of frames that are computed from a volatile input: that input. */
  private Map<Integer, Integer> derivedFromVolatile() {
    var sources = new LinkedHashMap<Integer, Integer>();
    for (int key : volatileKeys) {
      RexNode value = Collations.volatileUnder(inputs.get(key));
      if (value != null && volatileKey(value) >= 0) {
        sources.put(key, volatileKey(value));
      }
    }
    for (Call call : calls) {
      for (int limit : call.limits()) {
        int key = call.spec().order().getFirst().input();
        if (limit != key && Volatility.isVolatile(inputs.get(key))) {
          sources.put(limit, key);
        }
      }
    }
    return sources;
  }

  /** Adds inputs over the columns of their volatile sources, which are so computed once. */
  private RelNode withDerived(RelNode rows, Map<Integer, Integer> sources) {
    var expressions = new ArrayList<RexNode>(analysis.rex.identityProjects(rows.getRowType()));
    var names = new ArrayList<>(rows.getRowType().getFieldNames());
    sources.forEach(
        (input, source) -> {
          places[input] = expressions.size();
          names.add("$w" + expressions.size());
          expressions.add(
              replaced(inputs.get(input), inputs.get(source), expressions.get(places[source])));
        });
    return Relations.project(rows, expressions, names);
  }

  private static RexNode replaced(RexNode expression, RexNode part, RexNode column) {
    if (expression.equals(part)) {
      return column;
    }
    return expression instanceof RexCall call
        ? call.clone(
            call.getType(),
            call.getOperands().stream().map(each -> replaced(each, part, column)).toList())
        : expression;
  }

  /**
   * Windows in the order in which PostgreSQL computes them: those with later keys first, and a
   * window after those whose keys begin with its own. It shows in a result without ORDER BY, and in
   * {@code row_number() OVER ()}.
   */
  private static List<Spec> inTurn(Set<Spec> written) {
    var met = new ArrayList<Integer>();
    for (Spec spec : written) {
      spec.order().forEach(key -> met.add(key.input()));
      met.addAll(spec.partition());
    }
    Comparator<Spec> byKeys = Comparator.comparing(spec -> ranks(spec, met), Arrays::compare);
    return written.stream().sorted(byKeys.reversed()).toList();
  }

  /** For each key of a window: when it was first met, then its direction, then its NULLs. */
  private static int[] ranks(Spec spec, List<Integer> met) {
    return IntStream.concat(
            spec.partition().stream().mapToInt(key -> 4 * met.indexOf(key)),
            spec.order().stream()
                .mapToInt(
                    key ->
                        4 * met.indexOf(key.input())
                            + (key.direction().isDescending() ? 2 : 0)
                            + (key.direction().nullsFirst() ? 1 : 0)))
        .toArray();
  }

  private RelNode window(RelNode input, Spec spec, List<Integer> members) {
    var names = new ArrayList<>(input.getRowType().getFieldNames());
    var types = new ArrayList<RelDataType>();
    input.getRowType().getFieldList().forEach(field -> types.add(field.getType()));
    var nodes = new ArrayList<WindowRel.Call>();
    for (int member : members) {
      Call call = calls.get(member);
      columns[member] = types.size();
      names.add("$w" + types.size());
      types.add(analysis.relType(call.type()));
      nodes.add(
          new WindowRel.Call(
              call.function(),
              analysis.relType(call.type()),
              Each.mapped(call.arguments(), argument -> places[argument]),
              call.filter() < 0 ? -1 : places[call.filter()],
              Each.mapped(call.limits(), limit -> places[limit]),
              call.frame()));
    }
    return new WindowRel(
        input,
        spec.partition().stream().map(key -> places[key]).distinct().toList(),
        collation(spec),
        nodes,
        Rels.rowType(analysis.types, names, types));
  }

  private RelCollation collation(Spec spec) {
    var fields = new LinkedHashMap<Integer, RelFieldCollation>();
    for (Order order : spec.order()) {
      int column = places[order.input()];
      // A column sorted by before decides nothing more.
      fields.putIfAbsent(
          column,
          new RelFieldCollation(
              column,
              order.direction().isDescending()
                  ? RelFieldCollation.Direction.DESCENDING
                  : RelFieldCollation.Direction.ASCENDING,
              order.direction().nullsFirst()
                  ? RelFieldCollation.NullDirection.FIRST
                  : RelFieldCollation.NullDirection.LAST));
    }
    return RelCollations.of(List.copyOf(fields.values()));
  }

  /** What a call is over the node that {@link #build} made. */
  public RexNode output(RelNode rel, Placeholder placeholder) {
    return analysis.rex.makeInputRef(rel, columns[placeholder.getIndex() - Placeholder.WINDOWS]);
  }
}
