package org.orrery.sql.pgcatalog.relation;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowSecurityEntry;
import org.orrery.sql.catalog.RowSecurityEntry.Policy;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.ViewText;

/** {@code pg_policy} and the view of it. */
final class PolicyRows {

  private PolicyRows() {}

  static void addTo(Fillers to) {
    to.session("pg_catalog.pg_policy", PolicyRows::policies);
    to.session("pg_catalog.pg_policies", PolicyRows::shownPolicies);
  }

  private static void policies(EvaluationContext context, RowWriter rows) {
    for (RowSecurityEntry security : SessionInfo.of(context).catalog().rowSecurities()) {
      for (Policy policy : security.policies()) {
        if (!rows.wants("polrelid", security.oid()) || !rows.wants("polname", policy.name())) {
          continue;
        }
        rows.row()
            .set("oid", policy.oid())
            .set("polname", policy.name())
            .set("polrelid", security.oid())
            .set("polcmd", policy.command().code())
            .set("polpermissive", policy.isPermissive())
            .set("polroles", policy.roles());
        condition(context, rows, "polqual", policy.usingQuery());
        condition(context, rows, "polwithcheck", policy.checkQuery());
      }
    }
  }

  private static void shownPolicies(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    for (RowSecurityEntry security : catalog.rowSecurities()) {
      Relation table = catalog.relation(security.oid());
      for (Policy policy : security.policies()) {
        if (table != null
            && rows.wants("tablename", catalog, table)
            && rows.wants("policyname", policy.name())) {
          rows.row()
              .set("schemaname", SqlNames.schema(catalog, table.schemaOid()))
              .set("tablename", table.name())
              .set("policyname", policy.name())
              .set("permissive", policy.isPermissive() ? "PERMISSIVE" : "RESTRICTIVE")
              .set(
                  "roles",
                  policy.roles().stream()
                      .map(role -> role == 0 ? "public" : SqlNames.role(catalog, role))
                      .sorted()
                      .toList())
              .set("cmd", policy.command().name().toUpperCase(Locale.ROOT));
          condition(context, rows, "qual", policy.usingQuery());
          condition(context, rows, "with_check", policy.checkQuery());
        }
      }
    }
  }

  private static void condition(
      EvaluationContext context, RowWriter rows, String column, @Nullable String query) {
    if (query != null && rows.reads(column)) {
      rows.set(column, ViewText.condition(context, query));
    }
  }
}
