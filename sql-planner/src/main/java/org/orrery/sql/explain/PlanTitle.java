package org.orrery.sql.explain;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.CurrentRow;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.storage.api.schema.TableSchema;

/**
 * An operator's name: as one line of text, and as PostgreSQL's properties.
 *
 * @param text such as {@code Hash Left Join}
 * @param facts such as {@code Node Type} and {@code Join Type}
 */
record PlanTitle(String text, Map<String, Object> facts) {

  private static final String NODE_TYPE = "Node Type";

  /** A title that is its node type. */
  private static PlanTitle of(String type) {
    return of(type, type);
  }

  /** A title and its facts, in pairs after the node type. */
  private static PlanTitle of(String text, String type, String... facts) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put(NODE_TYPE, type);
    for (int i = 0; i < facts.length; i += 2) {
      all.put(facts[i], facts[i + 1]);
    }
    return new PlanTitle(text, all);
  }

  /** The title of an operator over a catalog's relations. */
  static PlanTitle of(
      PhysicalPlan plan, Catalog catalog, ChosenIndexes indexes, boolean isVerbose) {
    return switch (plan) {
      case PhysicalPlan.Values values ->
          values.rows().size() > 1
              ? of("Values Scan on \"*VALUES*\"", "Values Scan")
              : of("Result");
      case PhysicalPlan.TableScan scan -> scan(scan, catalog, indexes.of(scan), isVerbose);
      case PhysicalPlan.SystemScan scan when scan.source() instanceof CurrentRow ->
          of("Tid Scan on " + scan.name(), "Tid Scan", "Relation Name", scan.name());
      case PhysicalPlan.SystemScan scan ->
          of("Seq Scan on " + scan.name(), "Seq Scan", "Relation Name", scan.name());
      case PhysicalPlan.FunctionScan scan -> {
        String function = scan.calls().getFirst().function().name();
        yield of("Function Scan on " + function, "Function Scan", "Function Name", function);
      }
      case PhysicalPlan.Filter _, PhysicalPlan.Project _, PhysicalPlan.KeyedRows _ -> of("Result");
      case PhysicalPlan.ProjectSet _ -> of("ProjectSet");
      case PhysicalPlan.HashAggregate aggregate ->
          aggregate.keys().isEmpty()
              ? of("Aggregate", "Aggregate", "Strategy", "Plain")
              : of("HashAggregate", "Aggregate", "Strategy", "Hashed");
      case PhysicalPlan.Sort _ -> of("Sort");
      case PhysicalPlan.Limit _ -> of("Limit");
      case PhysicalPlan.DistinctOn _ -> of("Unique");
      case PhysicalPlan.LockRows _ -> of("LockRows");
      case PhysicalPlan.Window _ -> of("WindowAgg");
      case PhysicalPlan.HashJoin join ->
          of("Hash" + join(join.kind()), "Hash Join", "Join Type", word(join.kind()));
      case PhysicalPlan.NestedLoop join ->
          of(
              "Nested Loop" + (join.kind() == PhysicalPlan.JoinKind.INNER ? "" : join(join.kind())),
              "Nested Loop",
              "Join Type",
              word(join.kind()));
      case PhysicalPlan.Append _ -> of("Append");
      case PhysicalPlan.SetOperation operation -> {
        String command =
            (operation.isExcept() ? "Except" : "Intersect") + (operation.isAll() ? " All" : "");
        yield of("HashSetOp " + command, "SetOp", "Strategy", "Hashed", "Command", command);
      }
      case PhysicalPlan.Spool spool ->
          of("CTE Scan " + spool.number(), "CTE Scan", "CTE Name", "" + spool.number());
      case PhysicalPlan.RecursiveUnion _ -> of("Recursive Union");
      case PhysicalPlan.WorkTable _ -> of("WorkTable Scan");
      case PhysicalPlan.WithRows _, PhysicalPlan.WithInits _, PhysicalPlan.WithWrites _ ->
          of("Result");
      case Modify modify -> modify(modify, catalog, isVerbose);
      case GapFill _ -> custom("GapFill", "");
    };
  }

  /** This title of a scan with its alias, which the text shows if it is not the relation's name. */
  PlanTitle as(@Nullable String alias, @Nullable String relation) {
    if (alias == null) {
      return this;
    }
    facts.put("Alias", alias);
    return alias.equals(relation)
        ? this
        : new PlanTitle(text + " " + Deparser.identifier(alias), facts);
  }

  private static PlanTitle custom(String provider, String on) {
    return of(
        "Custom Scan (" + provider + ")" + on, "Custom Scan", "Custom Plan Provider", provider);
  }

  private static PlanTitle scan(
      PhysicalPlan.TableScan scan,
      Catalog catalog,
      ChosenIndexes.@Nullable Use use,
      boolean isVerbose) {
    String relation = relation(scan.table(), catalog, isVerbose);
    PlanTitle title;
    if (scan.table().partitioning() != null && scan.chunks() == null) {
      title = custom("ChunkAppend", " on " + relation);
    } else if (use == null) {
      title = of("Seq Scan on " + relation, "Seq Scan");
    } else {
      String index = use.path().index().name();
      title =
          of(
              "Index Scan %susing %s on %s"
                  .formatted(use.isBackward() ? "Backward " : "", index, relation),
              "Index Scan",
              "Scan Direction",
              use.isBackward() ? "Backward" : "Forward",
              "Index Name",
              index);
    }
    return title.on(scan.table(), catalog, isVerbose);
  }

  private PlanTitle on(TableSchema table, Catalog catalog, boolean isVerbose) {
    return on(relation(table, catalog, false), isVerbose ? schema(table, catalog) : null);
  }

  /** This title with the facts of its relation. */
  private PlanTitle on(String relation, @Nullable String schema) {
    facts.put("Relation Name", relation);
    if (schema != null) {
      facts.put("Schema", schema);
    }
    return this;
  }

  /** A chunk that is read as a part of its hypertable. */
  static PlanTitle chunk(ChunkRelation chunk, boolean isColumnstore, boolean isVerbose) {
    String name = isVerbose ? chunk.qualifiedName() : chunk.name();
    PlanTitle title =
        isColumnstore
            ? custom("ColumnarScan", " on " + name)
            : of("Seq Scan on " + name, "Seq Scan");
    return title.on(chunk.name(), isVerbose ? chunk.schemaName() : null);
  }

  private static PlanTitle modify(Modify modify, Catalog catalog, boolean isVerbose) {
    String kind =
        switch (modify.kind()) {
          case INSERT -> "Insert";
          case UPDATE -> "Update";
          case DELETE -> "Delete";
          case MERGE -> "Merge";
        };
    String relation = relation(modify.target().schema(), catalog, isVerbose);
    return of(kind + " on " + relation, "ModifyTable", "Operation", kind)
        .on(modify.target().schema(), catalog, isVerbose);
  }

  static String relation(TableSchema table, Catalog catalog, boolean isVerbose) {
    if (!(catalog.relation(table.tableOid()) instanceof TableEntry entry)) {
      return table.qualifiedName();
    }
    String schema = isVerbose ? schema(table, catalog) : null;
    return schema == null ? entry.name() : schema + "." + entry.name();
  }

  private static @Nullable String schema(TableSchema table, Catalog catalog) {
    SchemaEntry schema =
        catalog.relation(table.tableOid()) instanceof TableEntry entry
            ? catalog.schema(entry.schemaOid())
            : null;
    return schema == null ? null : schema.name();
  }

  private static String word(PhysicalPlan.JoinKind kind) {
    return Arrays.stream(kind.name().split("_"))
        .map(name -> name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(" "));
  }

  private static String join(PhysicalPlan.JoinKind kind) {
    return kind == PhysicalPlan.JoinKind.INNER ? " Join" : " " + word(kind) + " Join";
  }
}
