package org.orrery.sql.pgcatalog.relation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RuleEntry;
import org.orrery.sql.catalog.TextReferences;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.RuleText;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.ViewText;

/** {@code pg_rewrite} and {@code pg_rules}. The rule of a view has the view's OID. */
final class RewriteRows {

  /** How PostgreSQL writes an absent part of a tree. */
  private static final String NO_NODE = "<>";

  private RewriteRows() {}

  static void addTo(Fillers to) {
    to.pg("pg_rewrite", RewriteRows::all);
    to.session("pg_catalog.pg_rules", RewriteRows::shown);
  }

  private static void all(Catalog catalog, RowWriter rows) {
    for (Relation relation : catalog.relations()) {
      String sql = ViewText.stored(catalog, relation.oid());
      // A view of the system has no query, but tools know a view by its rule.
      boolean hasRule = sql != null || ClassRows.kind(catalog, relation) == 'v';
      if (hasRule && rows.wants("ev_class", relation.oid())) {
        rows.row()
            .set("oid", relation.oid())
            .set("rulename", RuleEntry.OF_VIEW)
            .set("ev_class", relation.oid())
            .set("ev_type", '1')
            .set("ev_enabled", 'O')
            .set("is_instead", true)
            .set("ev_qual", NO_NODE)
            .set("ev_action", sql == null ? tree(List.of()) : targets(catalog, sql));
      }
    }
    for (RuleEntry rule : catalog.all(RuleEntry.class)) {
      char type =
          rule.event() == TriggerEntry.Event.UPDATE
              ? '2'
              : rule.event() == TriggerEntry.Event.INSERT ? '3' : '4';
      rows.row()
          .set("oid", rule.oid())
          .set("rulename", rule.name())
          .set("ev_class", rule.tableOid())
          .set("ev_type", type)
          .set("ev_enabled", rule.enabled())
          .set("is_instead", rule.isInstead())
          .set("ev_qual", rule.condition() == null ? NO_NODE : rule.condition())
          .set("ev_action", tree(List.of()));
    }
  }

  /**
   * The part of PostgreSQL's query tree that says which columns a view passes on. PostgREST and
   * other tools read it to find the keys behind a view.
   */
  private static String targets(Catalog catalog, String sql) {
    var entries = new ArrayList<String>();
    for (Optional<ObjectAddress> source : TextReferences.sources(catalog, ViewText.parse(sql))) {
      entries.add(
          "{TARGETENTRY :resno %d :resorigtbl %s :resorigcol %d :resjunk false}"
              .formatted(
                  entries.size() + 1,
                  Integer.toUnsignedString(source.map(ObjectAddress::oid).orElse(0)),
                  source.map(ObjectAddress::part).orElse(0)));
    }
    return tree(entries);
  }

  private static String tree(List<String> targets) {
    return "({QUERY :targetList %s :override 0})"
        .formatted(targets.isEmpty() ? NO_NODE : "(" + String.join(" ", targets) + ")");
  }

  private static void shown(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    for (RuleEntry rule : catalog.all(RuleEntry.class)) {
      Relation relation = Objects.requireNonNull(catalog.relation(rule.tableOid()));
      if (rows.wants("tablename", catalog, relation)) {
        rows.row()
            .set("schemaname", SqlNames.schema(catalog, relation.schemaOid()))
            .set("tablename", relation.name())
            .set("rulename", rule.name())
            .set("definition", RuleText.of(context, rule.oid(), false));
      }
    }
  }
}
