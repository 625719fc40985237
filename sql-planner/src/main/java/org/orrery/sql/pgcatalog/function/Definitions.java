package org.orrery.sql.pgcatalog.function;

import static org.orrery.sql.function.kernel.Kernels.boolAt;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.ChunkCatalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.parser.deparse.Layout;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.KeyTrigger;
import org.orrery.sql.pgcatalog.Publications;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.ExpressionText;
import org.orrery.sql.pgcatalog.text.ForeignKeyText;
import org.orrery.sql.pgcatalog.text.IndexText;
import org.orrery.sql.pgcatalog.text.RuleText;
import org.orrery.sql.pgcatalog.text.ShownConstants;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.StatisticsObjects;
import org.orrery.sql.pgcatalog.text.StoredText;
import org.orrery.sql.pgcatalog.text.TriggerText;
import org.orrery.sql.pgcatalog.text.UpdatableViews;
import org.orrery.sql.pgcatalog.text.ViewText;

/** Functions that give the SQL text of an object. */
final class Definitions {

  private Definitions() {}

  static void addTo(Contributions to) {
    to.text(
        "format_type(oid,int4)",
        (context, a, row) ->
            a[0].isNull(row)
                ? null
                : type(
                    context, (int) longAt(a, 0, row), a[1].isNull(row) ? null : intAt(a, 1, row)));
    to.sql(
        "pg_get_expr(pg_node_tree,oid)", (context, a, row) -> expression(context, a, row, false));
    to.sql(
        "pg_get_expr(pg_node_tree,oid,bool)",
        (context, a, row) -> expression(context, a, row, boolAt(a, 2, row)));
    to.sql(
        "pg_get_constraintdef(oid)", (context, a, row) -> constraint(context, oid(a, row), false));
    to.sql(
        "pg_get_constraintdef(oid,bool)",
        (context, a, row) -> constraint(context, oid(a, row), boolAt(a, 1, row)));
    to.sql("pg_get_indexdef(oid)", (context, a, row) -> index(context, oid(a, row), 0, false));
    to.sql(
        "pg_get_indexdef(oid,int4,bool)",
        (context, a, row) -> index(context, oid(a, row), intAt(a, 1, row), boolAt(a, 2, row)));
    addViews(to);
    to.text("pg_get_userbyid(oid)", (context, a, row) -> role(context, oid(a, row)));
    to.text(
        "pg_get_serial_sequence(text,text)",
        (context, a, row) -> sequence(context, textAt(a, 0, row), textAt(a, 1, row)));
    to.answer(
        "pg_relation_is_publishable(regclass)",
        (context, a, row) -> {
          Catalog catalog = SessionInfo.of(context).catalog();
          Relation relation = catalog.relation(oid(a, row));
          return (relation == null && catalog.index(oid(a, row)) == null)
              ? null
              : relation != null && Publications.unfit(catalog, relation) == null;
        });
    to.count(
        "pg_relation_is_updatable(regclass,bool)",
        (context, a, row) ->
            updatable(SessionInfo.of(context).catalog(), oid(a, row), boolAt(a, 1, row)));
    to.answer(
        "pg_column_is_updatable(regclass,int2,bool)",
        (context, a, row) -> {
          Catalog catalog = SessionInfo.of(context).catalog();
          int column = Kernels.intAt(a, 1, row);
          return column > 0
              && UpdatableViews.isUpdatable(
                  catalog,
                  catalog.relation(oid(a, row)),
                  each -> each == column,
                  boolAt(a, 2, row));
        });
    to.text(
        "pg_tablespace_location(oid)",
        (context, a, row) -> {
          TablespaceEntry found =
              TablespaceEntry.find(SessionInfo.of(context).catalog(), oid(a, row));
          return found == null ? "" : found.location();
        });
    to.sql("pg_get_triggerdef(oid)", (context, a, row) -> trigger(context, oid(a, row), false));
    to.sql(
        "pg_get_triggerdef(oid,bool)",
        (context, a, row) -> trigger(context, oid(a, row), boolAt(a, 1, row)));
    to.sql("pg_get_ruledef(oid)", (context, a, row) -> RuleText.of(context, oid(a, row), false));
    to.sql(
        "pg_get_ruledef(oid,bool)",
        (context, a, row) -> RuleText.of(context, oid(a, row), boolAt(a, 1, row)));
    addStatistics(to);
  }

  private static void addViews(Contributions to) {
    for (String rest : List.of("", ",bool", ",int4")) {
      to.sql(
          "pg_get_viewdef(oid" + rest + ")",
          (context, a, row) -> ViewText.definition(context, oid(a, row), layout(rest, a, row)));
    }
    for (String rest : List.of("", ",bool")) {
      to.sql(
          "pg_get_viewdef(text" + rest + ")",
          (context, a, row) ->
              ViewText.definition(
                  context, Lookups.relation(context, textAt(a, 0, row)), layout(rest, a, row)));
    }
  }

  /** The layout that the second argument of {@code pg_get_viewdef} asks for. */
  private static Layout layout(String rest, Vector[] arguments, int row) {
    return rest.equals(",int4")
        ? new Layout(true, true, intAt(arguments, 1, row))
        : Layout.of(!rest.isEmpty() && boolAt(arguments, 1, row));
  }

  private static void addStatistics(Contributions to) {
    to.sql(
        "pg_get_statisticsobjdef(oid)",
        (context, a, row) -> StatisticsObjects.statement(context, oid(a, row)));
    to.sql(
        "pg_get_statisticsobjdef_columns(oid)",
        (context, a, row) -> {
          List<String> parts = StatisticsObjects.parts(context, oid(a, row), true);
          return parts == null ? null : String.join(", ", parts);
        });
    to.scalar(
        "pg_get_statisticsobjdef_expressions(oid)",
        Kernels.rows(
            (context, a, row, result) -> {
              List<String> parts = StatisticsObjects.parts(context, oid(a, row), false);
              RowWriter.put(
                  BuiltinTypes.TEXT_ARRAY,
                  parts == null || parts.isEmpty() ? null : parts,
                  result,
                  row);
            }));
  }

  private static @Nullable String trigger(EvaluationContext context, int oid, boolean isPretty) {
    SessionInfo session = SessionInfo.of(context);
    ChunkRelation chunk = session.catalog().chunkOfConstraint(oid);
    Catalog catalog =
        chunk == null ? session.catalog() : new ChunkCatalog(session.catalog(), List.of(chunk));
    for (TriggerEntry trigger : catalog.triggers()) {
      if (trigger.oid() == oid) {
        return ShownConstants.in(
            TriggerText.statement(catalog, trigger, session.searchPath(), !isPretty),
            context.format());
      }
    }
    KeyTrigger ofKey = KeyTrigger.find(catalog, oid);
    return ofKey == null
        ? null
        : TriggerText.statement(catalog, ofKey.entry(catalog), session.searchPath(), !isPretty);
  }

  private static String type(EvaluationContext context, int oid, @Nullable Integer typmod) {
    SessionInfo session = SessionInfo.of(context);
    SqlType type = session.catalog().type(oid);
    boolean isBuiltIn =
        type != null
            && !type.isDefined()
            && SqlNames.schemaOf(session.catalog(), type) == SystemSchemas.PG_CATALOG;
    if (type == null || isBuiltIn) {
      return TypeNames.formatType(oid, typmod);
    }
    SqlType element = type.isArray() ? type.element() : null;
    if (element != null && element.isUsersBase()) {
      return type(context, element.oid(), typmod) + "[]";
    }
    return SqlNames.type(session.catalog(), session.searchPath(), type)
        + (typmod == null ? "" : TypeNames.modifierOfUsers(type, typmod));
  }

  /** Bits of what may be done to a relation, with triggers of views when they are to count. */
  private static long updatable(Catalog catalog, int oid, boolean withTriggers) {
    long bits = 0;
    for (Event event : UpdatableViews.writes(catalog, catalog.relation(oid), withTriggers)) {
      bits |= event == Event.UPDATE ? 4 : event == Event.INSERT ? 8 : 16;
    }
    return bits;
  }

  private static int oid(Vector[] arguments, int row) {
    return (int) longAt(arguments, 0, row);
  }

  private static @Nullable String expression(
      EvaluationContext context, Vector[] arguments, int row, boolean isPretty) {
    int table = (int) longAt(arguments, 1, row);
    Catalog catalog = SessionInfo.of(context).catalog();
    if (table != 0 && catalog.relation(table) == null) {
      return null;
    }
    String sql = textAt(arguments, 0, row);
    InheritanceEntry partition = catalog.inheritance(table);
    if (partition != null && partition.bound() != null && partition.bound().sql().equals(sql)) {
      return ShownConstants.bound(catalog, partition, context.format());
    }
    String shown = StoredText.shown(context, ExpressionText.definition(sql, isPretty));
    // Without a table, only the condition of a domain has a column.
    return table == 0 && sql.contains("VALUE") ? StoredText.ofDomain(shown) : shown;
  }

  private static @Nullable String constraint(EvaluationContext context, int oid, boolean isPretty) {
    Catalog all = SessionInfo.of(context).catalog();
    ChunkRelation chunk = all.chunkOfConstraint(oid);
    Catalog catalog = chunk == null ? all : new ChunkCatalog(all, List.of(chunk));
    CatalogEntry holder = catalog.constraintHolder(oid);
    if (holder instanceof IndexEntry index) {
      return StoredText.shown(context, IndexText.constraint(catalog, index, isPretty));
    }
    if (holder instanceof ForeignKeyEntry key) {
      return ForeignKeyText.of(catalog, SessionInfo.of(context).searchPath(), key);
    }
    if (holder instanceof TableEntry table) {
      for (TableEntry.CheckEntry check : table.checks()) {
        if (check.oid() == oid) {
          return condition(context, check, isPretty, false);
        }
      }
    }
    for (TriggerEntry trigger : catalog.triggers()) {
      TriggerEntry.Constraint own = trigger.constraint();
      if (own != null && trigger.oid() == oid) {
        return "TRIGGER"
            + (own.isDeferrable() ? " DEFERRABLE" : "")
            + (own.isDeferred() ? " INITIALLY DEFERRED" : "");
      }
    }
    for (TypeEntry type : catalog.definedTypes()) {
      if (type.definition() instanceof TypeEntry.Domain domain) {
        for (TableEntry.CheckEntry check : domain.checks()) {
          if (check.oid() == oid) {
            return condition(context, check, isPretty, true);
          }
        }
      }
    }
    return null;
  }

  private static String condition(
      EvaluationContext context,
      TableEntry.CheckEntry check,
      boolean isPretty,
      boolean isOfDomain) {
    String sql = check.conditionSql();
    String shown = StoredText.shown(context, ExpressionText.definition(sql, isPretty));
    return "CHECK ("
        + (isOfDomain ? StoredText.ofDomain(shown) : shown)
        + ")"
        + (check.isInheritable() ? "" : " NO INHERIT")
        + (check.isValidated() ? "" : " NOT VALID");
  }

  private static @Nullable String index(
      EvaluationContext context, int oid, int column, boolean isPretty) {
    SessionInfo session = SessionInfo.of(context);
    IndexEntry index = session.catalog().index(oid);
    if (index == null) {
      return null;
    }
    if (column == 0) {
      return StoredText.shown(
          context, IndexText.statement(session.catalog(), index, session.searchPath(), isPretty));
    }
    if (column > index.keys().size() && column <= index.keys().size() + index.included().size()) {
      return IndexText.column(
          session.catalog(), index, index.included().get(column - index.keys().size() - 1));
    }
    return column < 0 || column > index.keys().size()
        ? ""
        : StoredText.shown(
            context,
            IndexText.key(session.catalog(), index, index.keys().get(column - 1), isPretty));
  }

  private static String role(EvaluationContext context, int oid) {
    return SqlNames.role(SessionInfo.of(context).catalog(), oid);
  }

  /** The sequence that a column owns; NULL when it owns none. */
  private static @Nullable String sequence(EvaluationContext context, String table, String column) {
    Relation relation =
        SessionInfo.of(context).catalog().relation(Lookups.relation(context, table));
    if (relation != null && relation.columns().stream().noneMatch(c -> c.name().equals(column))) {
      throw ColumnErrors.undefined(column, relation.name());
    }
    if (relation == null) {
      return null;
    }
    Catalog catalog = SessionInfo.of(context).catalog();
    for (SequenceEntry sequence : catalog.ownedSequences(relation.oid())) {
      if (relation.columns().stream()
          .anyMatch(c -> c.name().equals(column) && c.number() == sequence.column())) {
        return SqlNames.qualified(catalog, sequence.schemaOid(), sequence.name());
      }
    }
    return null;
  }
}
