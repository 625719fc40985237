package org.orrery.sql.explain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.form.FormatSettings;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.deparse.Deparser;

/**
 * What EXPLAIN calls the relations, columns and subqueries of one plan. A plan has no aliases, so
 * further scans of a relation are numbered, as PostgreSQL numbers them: {@code t}, {@code t_1}.
 */
final class PlanNames {
  /** What a subquery is called that runs before the plan. */
  static final String INIT = "InitPlan";

  private final Catalog catalog;
  private final ExprText expressions;
  private final Substitutes substitutes;
  private final IdentityHashMap<PhysicalPlan, String> aliases = new IdentityHashMap<>();
  private final Set<String> takenAliases = new HashSet<>();
  private final IdentityHashMap<PhysicalPlan, String> subplans = new IdentityHashMap<>();

  /** By correlation, the texts of the values that {@link Expr.Outer} reads. */
  private final Map<Integer, Supplier<List<String>>> outerRows = new HashMap<>();

  /** The input of the first spool of each number, which is the one that is shown. */
  private final Map<Integer, PhysicalPlan> results = new HashMap<>();

  /** Each node asks for the names of all below it. */
  private final IdentityHashMap<PhysicalPlan, List<String>> bare = new IdentityHashMap<>();

  private final IdentityHashMap<PhysicalPlan, List<String>> qualified = new IdentityHashMap<>();

  PlanNames(PhysicalPlan root, Catalog catalog, FormatSettings format, Substitutes substitutes) {
    this.substitutes = substitutes;
    this.catalog = catalog;
    this.expressions = new ExprText(catalog.functions(), format, this);
    note(root);
  }

  private void note(PhysicalPlan plan) {
    PhysicalPlan instead = substitutes.instead(plan);
    if (instead != null) {
      note(instead);
      if (plan instanceof PhysicalPlan.HashJoin join
          && join.ifFew() instanceof FewOuterRows.Paired few) {
        // The nodes above read the looked-up table's columns through the join.
        qualified.put(
            few.isOfLeft() ? join.right() : join.left(), columns(few.loop().right(), true));
      }
      return;
    }
    noteOwn(plan);
    if (substitutes.beside(plan) instanceof PhysicalPlan.NestedLoop loop) {
      noteOwn(loop);
    }
  }

  private void noteOwn(PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.Spool spool
        && results.putIfAbsent(spool.number(), spool.input()) != null) {
      return;
    }
    String relation = relation(plan);
    if (relation != null && !aliases.containsKey(plan)) {
      String alias = relation;
      for (int i = 1; !takenAliases.add(alias); i++) {
        alias = relation + "_" + i;
      }
      aliases.put(plan, alias);
    }
    if (plan instanceof PhysicalPlan.NestedLoop join) {
      outerRows.put(join.correlation(), () -> columns(join.left(), true));
    }
    Plans.inputs(plan).forEach(this::note);
    for (Expr.Subquery subquery : subqueries(plan)) {
      if (!(plan instanceof PhysicalPlan.WithInits)) {
        subplans.putIfAbsent(subquery.plan(), "SubPlan " + (subplans.size() + 1));
      }
      // RETURNING and checks read the written row, not the input.
      if (!(plan instanceof Modify)) {
        outerRows.put(subquery.correlation(), () -> texts(subquery.captures(), read(plan, true)));
      }
      note(subquery.plan());
    }
  }

  /** The subqueries in a node's expressions. Those in a scan's bounds are in a filter above. */
  static List<Expr.Subquery> subqueries(PhysicalPlan plan) {
    var found = new ArrayList<Expr.Subquery>();
    if (!(plan instanceof PhysicalPlan.TableScan)) {
      for (Expr expression : Plans.expressions(plan)) {
        Exprs.visit(
            expression,
            each -> {
              if (each instanceof Expr.Subquery subquery) {
                found.add(subquery);
              }
            });
      }
    }
    return found;
  }

  /** The name of what a node scans; null for other nodes. */
  @Nullable String relation(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> PlanTitle.relation(scan.table(), catalog, false);
      case PhysicalPlan.SystemScan scan -> scan.name();
      case PhysicalPlan.FunctionScan scan -> scan.calls().getFirst().function().name();
      case PhysicalPlan.Values values when values.rows().size() > 1 -> "*VALUES*";
      default -> null;
    };
  }

  /** What tells a scan from the plan's other scans; null for other nodes. */
  @Nullable String alias(PhysicalPlan plan) {
    return aliases.get(plan);
  }

  /** Whether columns need the names of their relations to be told apart. */
  boolean hasSeveralRelations() {
    return aliases.size() > 1;
  }

  /** Such as {@code SubPlan 2}. */
  String subplan(Expr.Subquery subquery) {
    return subplans.getOrDefault(subquery.plan(), "SubPlan");
  }

  /** Such as {@code InitPlan 1}. */
  static String init(int place) {
    return INIT + " " + (place + 1);
  }

  /** The text of a value of a row around. */
  String outer(Expr.Outer column) {
    return name(outerRows.getOrDefault(column.correlation(), List::of).get(), column.index());
  }

  /** The text of an expression over columns with these names. */
  String text(Expr expression, List<String> names) {
    return expressions.of(expression, names);
  }

  private List<String> texts(List<? extends Expr> some, List<String> names) {
    return some.stream().map(each -> text(each, names)).toList();
  }

  /** The names of the columns that a node's own expressions read. */
  List<String> read(PhysicalPlan plan, boolean isQualified) {
    var all = new ArrayList<String>();
    Plans.inputs(plan).forEach(input -> all.addAll(columns(input, isQualified)));
    return all;
  }

  /** The names of all output columns of a node; {@code $0} and so on where they are unknown. */
  List<String> columns(PhysicalPlan plan, boolean isQualified) {
    IdentityHashMap<PhysicalPlan, List<String>> known = isQualified ? qualified : bare;
    List<String> names = known.get(plan);
    if (names == null) {
      List<String> found = find(plan, isQualified);
      names = IntStream.range(0, plan.types().size()).mapToObj(i -> name(found, i)).toList();
      known.put(plan, names);
    }
    return names;
  }

  private List<String> find(PhysicalPlan plan, boolean isQualified) {
    String alias = isQualified ? alias(plan) : null;
    String prefix = alias == null ? "" : Deparser.identifier(alias) + ".";
    if (relation(plan) != null) {
      List<String> names = Each.mapped(scanned(plan), each -> prefix + Deparser.identifier(each));
      return plan instanceof PhysicalPlan.TableScan scan ? withKept(names, scan, prefix) : names;
    }
    List<String> read = plan instanceof PhysicalPlan.Spool ? List.of() : read(plan, isQualified);
    var all = new ArrayList<>(read);
    switch (plan) {
      case PhysicalPlan.Values values when values.rows().size() == 1 ->
          all.addAll(texts(values.rows().row(0, Expr.Constant::new), read));
      case PhysicalPlan.Project project -> {
        return texts(project.expressions(), read);
      }
      case PhysicalPlan.ProjectSet set -> all.addAll(texts(set.calls(), read));
      case PhysicalPlan.HashAggregate aggregate -> {
        all = new ArrayList<>(keys(aggregate.keys(), read));
        all.addAll(aggregate.calls().stream().map(call -> callText(call, read)).toList());
      }
      case PhysicalPlan.Window window ->
          all.addAll(window.calls().stream().map(call -> callText(call, read)).toList());
      case PhysicalPlan.HashJoin join when isOfRightOnly(join.kind()) -> {
        return columns(join.right(), isQualified);
      }
      case PhysicalPlan.NestedLoop join when isOfRightOnly(join.kind()) -> {
        return columns(join.right(), isQualified);
      }
      case PhysicalPlan.Spool spool -> {
        return columns(results.getOrDefault(spool.number(), spool.input()), isQualified);
      }
      case PhysicalPlan.WithRows _, PhysicalPlan.WithWrites _ -> {
        return columns(Plans.inputs(plan).getLast(), isQualified);
      }
      case Modify _, PhysicalPlan.RecursiveUnion _, GapFill _ -> all.clear();
      default -> {
        // It gives columns that it reads, from the first on.
      }
    }
    return all;
  }

  /** A scan's names, with the expressions of indexes in the place of the columns that keep them. */
  private List<String> withKept(List<String> names, PhysicalPlan.TableScan scan, String prefix) {
    var all = new ArrayList<>(names);
    for (KeptExpression kept : scan.indexes().kept()) {
      int place = scan.columns().indexOf(kept.column());
      if (place >= 0) {
        List<String> stored =
            Each.mapped(scan.table().columns(), each -> prefix + Deparser.identifier(each.name()));
        all.set(place, text(kept.value(), stored));
      }
    }
    return all;
  }

  private static boolean isOfRightOnly(PhysicalPlan.JoinKind kind) {
    return kind.keepsRight() && !kind.givesPairs();
  }

  /** The columns that a scan gives, as far as they are known. */
  private List<String> scanned(PhysicalPlan plan) {
    var names = new ArrayList<String>();
    switch (plan) {
      case PhysicalPlan.TableScan scan -> {
        scan.columns().forEach(each -> names.add(scan.table().columns().get(each).name()));
        names.addAll(List.of("chunk_id", "row_id"));
      }
      case PhysicalPlan.SystemScan scan -> {
        Relation relation = systemRelation(scan.name());
        if (relation != null) {
          scan.columns().forEach(each -> names.add(relation.columns().get(each).name()));
        }
      }
      case PhysicalPlan.FunctionScan scan -> {
        for (Expr.Call call : scan.calls()) {
          FunctionDef function = call.function();
          function.outputs().forEach(each -> names.add(each.name()));
          if (function.outputs().isEmpty()) {
            names.add(function.name());
          }
        }
        names.add("ordinality");
      }
      default ->
          IntStream.rangeClosed(1, plan.types().size()).forEach(i -> names.add("column" + i));
    }
    return names;
  }

  private @Nullable Relation systemRelation(String name) {
    Relation relation = catalog.relation(SystemSchemas.PG_CATALOG, name);
    return relation == null ? catalog.relation(SystemSchemas.INFORMATION_SCHEMA, name) : relation;
  }

  private static String callText(WindowCall call, List<String> names) {
    return call.function().name()
        + "("
        + String.join(", ", keys(call.arguments(), names))
        + ") OVER (?)";
  }

  private static String callText(AggregateCall call, List<String> names) {
    String arguments =
        call.arguments().isEmpty() ? "*" : String.join(", ", keys(call.arguments(), names));
    String order = String.join(", ", sortKeys(call.order(), names));
    return "%s(%s%s%s)%s"
        .formatted(
            call.function().name(),
            call.isDistinct() ? "DISTINCT " : "",
            arguments,
            order.isEmpty() ? "" : " ORDER BY " + order,
            call.filter() < 0 ? "" : " FILTER (WHERE " + name(names, call.filter()) + ")");
  }

  static List<String> keys(List<Integer> keys, List<String> names) {
    return keys.stream().map(key -> name(names, key)).toList();
  }

  static List<String> sortKeys(List<SortKey> keys, List<String> names) {
    return keys.stream().map(key -> name(names, key.column()) + direction(key)).toList();
  }

  private static String direction(SortKey key) {
    if (key.isDescending()) {
      return key.nullsFirst() ? " DESC" : " DESC NULLS LAST";
    }
    return key.nullsFirst() ? " NULLS FIRST" : "";
  }

  static String name(List<String> names, int index) {
    return index < names.size() ? names.get(index) : "$" + index;
  }
}
