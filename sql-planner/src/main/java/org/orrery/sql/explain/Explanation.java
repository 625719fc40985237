package org.orrery.sql.explain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.PlanMeasures.Firings;
import org.orrery.sql.exec.PlanMeasures.Trigger;
import org.orrery.sql.exec.plan.PhysicalPlan;

/** The result of EXPLAIN for a plan. */
public final class Explanation {

  private static final int DETAIL_INDENT = 6;
  private static final double NANOS_PER_MILLI = 1e6;

  private final ExplainOptions options;
  private final PlanFigures figures;
  private final Map<Trigger, Firings> triggers;
  private final List<String> lines = new ArrayList<>();

  private Explanation(
      ExplainOptions options, PlanFigures figures, @Nullable PlanMeasures measures) {
    this.triggers = measures == null ? Map.of() : measures.triggers();
    this.options = options;
    this.figures = figures;
  }

  /**
   * How long the statement took.
   *
   * @param executionNanos null when it has not run
   */
  public record Times(long planningNanos, @Nullable Long executionNanos) {}

  /**
   * The answer's rows: lines of text, or one row in another format.
   *
   * @param context an execution of the plan, with its measures if it has run
   * @param rowEstimates rows that a node is expected to give
   */
  public static List<String> of(
      PhysicalPlan plan,
      Catalog catalog,
      ExecutionContext context,
      ToDoubleFunction<PhysicalPlan> rowEstimates,
      ExplainOptions options,
      Times times) {
    PlanNode root = PlanDescriber.describe(plan, catalog, context, options.isVerbose());
    var figures = new PlanFigures(options, rowEstimates, context.measures());
    var explanation = new Explanation(options, figures, context.measures());
    return options.format() == ExplainOptions.Format.TEXT
        ? explanation.text(root, times)
        : List.of(explanation.structure(root, times));
  }

  private List<String> text(PlanNode root, Times times) {
    add(root, 0, "");
    if (options.hasSummary()) {
      lines.add("Planning Time: " + millis(times.planningNanos()) + " ms");
    }
    Object target = root.facts().get("Relation Name");
    boolean namesRelations =
        triggers.keySet().stream().anyMatch(each -> !each.relation().equals(target));
    triggers.forEach((trigger, firings) -> lines.add(text(trigger, firings, namesRelations)));
    if (options.hasSummary() && times.executionNanos() != null) {
      lines.add("Execution Time: " + millis(times.executionNanos()) + " ms");
    }
    return lines;
  }

  private String text(Trigger trigger, Firings firings, boolean namesRelation) {
    return "Trigger"
        + (options.isVerbose() || trigger.constraint() == null ? " " + trigger.name() : "")
        + (trigger.constraint() == null ? "" : " for constraint " + trigger.constraint())
        + (namesRelation ? " on " + trigger.relation() : "")
        + (options.hasTiming() ? ": time=" + millis(firings.nanos()) : ":")
        + " calls="
        + firings.calls();
  }

  private static Number millis(long nanos) {
    return PlanFigures.decimal(nanos / NANOS_PER_MILLI, 3);
  }

  private void add(PlanNode node, int indent, String arrow) {
    lines.add(" ".repeat(indent) + arrow + node.title() + figures.text(node));
    int inner = arrow.isEmpty() ? indent + 2 : indent + DETAIL_INDENT;
    String margin = " ".repeat(inner);
    node.details()
        .forEach(
            (name, value) -> {
              lines.add(margin + name + ": " + text(value));
              long removed = name.equals("Filter") ? figures.removed(node) : 0;
              if (removed > 0) {
                lines.add(margin + "Rows Removed by Filter: " + removed);
              }
            });
    for (Map<String, Object> work : figures.nodes(node)) {
      lines.add(
          margin
              + work.entrySet().stream()
                  .map(figure -> figure.getKey() + ": " + figure.getValue())
                  .collect(Collectors.joining("  ")));
    }
    long blocks = figures.hasBlocks() && node.chunk() == null ? figures.blocks(node.plan()) : 0;
    if (blocks > 0) {
      lines.add(margin + "Buffers: shared hit=" + blocks);
    }
    for (PlanNode input : node.inputs()) {
      if (input.subplan() == null) {
        add(input, inner, "->  ");
      } else {
        lines.add(margin + input.subplan());
        add(input, inner + 2, "->  ");
      }
    }
  }

  private static String text(Object value) {
    return value instanceof List<?> list
        ? String.join(", ", list.stream().map(Object::toString).toList())
        : value.toString();
  }

  private String structure(PlanNode root, Times times) {
    Map<String, Object> query = new LinkedHashMap<>();
    query.put("Plan", structure(root, ""));
    if (options.hasSummary()) {
      query.put("Planning Time", millis(times.planningNanos()));
    }
    if (options.isAnalyze()) {
      var fired = new ArrayList<Object>();
      triggers.forEach((trigger, firings) -> fired.add(structure(trigger, firings)));
      query.put("Triggers", fired);
    }
    if (options.hasSummary() && times.executionNanos() != null) {
      query.put("Execution Time", millis(times.executionNanos()));
    }
    return StructuredText.write(query, options.format());
  }

  private Map<String, Object> structure(Trigger trigger, Firings firings) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("Trigger Name", trigger.name());
    if (trigger.constraint() != null) {
      all.put("Constraint Name", trigger.constraint());
    }
    all.put("Relation", trigger.relation());
    if (options.hasTiming()) {
      all.put("Time", millis(firings.nanos()));
    }
    all.put("Calls", firings.calls());
    return all;
  }

  private Map<String, Object> structure(PlanNode node, String relationship) {
    Map<String, Object> all = new LinkedHashMap<>(node.facts());
    if (!relationship.isEmpty()) {
      all.put("Parent Relationship", relationship);
    }
    if (node.subplan() != null) {
      all.put("Subplan Name", node.subplan());
    }
    all.put("Parallel Aware", false);
    all.put("Async Capable", false);
    all.putAll(figures.estimates(node));
    all.putAll(figures.actuals(node));
    all.putAll(node.details());
    if (figures.hasBlocks() && node.chunk() == null) {
      all.put("Shared Hit Blocks", figures.blocks(node.plan()));
    }
    if (options.isAnalyze() && node.details().containsKey("Filter")) {
      all.put("Rows Removed by Filter", figures.removed(node));
    }
    if (!figures.nodes(node).isEmpty()) {
      all.put("Nodes", figures.nodes(node));
    }
    List<Object> inputs = new ArrayList<>();
    int sideCount = 0;
    for (PlanNode input : node.inputs()) {
      String subplan = input.subplan();
      if (subplan != null) {
        inputs.add(
            structure(input, subplan.startsWith(PlanNames.INIT) ? PlanNames.INIT : "SubPlan"));
        continue;
      }
      boolean isSecond = sideCount++ == 1 && node.facts().containsKey("Join Type");
      inputs.add(structure(input, isSecond ? "Inner" : input.chunk() != null ? "Member" : "Outer"));
    }
    if (!inputs.isEmpty()) {
      all.put("Plans", inputs);
    }
    return all;
  }
}
