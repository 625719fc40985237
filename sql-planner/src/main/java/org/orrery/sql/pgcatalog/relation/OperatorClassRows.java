package org.orrery.sql.pgcatalog.relation;

import org.orrery.data.type.Oids;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.OperatorGroupEntry;
import org.orrery.sql.catalog.OperatorGroupEntry.Member;
import org.orrery.sql.catalog.OperatorGroupEntry.OperatorClass;
import org.orrery.sql.catalog.OperatorGroupEntry.OperatorFamily;
import org.orrery.sql.pgcatalog.RowWriter;

/** The rows of the operator classes and families that users have made. */
final class OperatorClassRows {

  private OperatorClassRows() {}

  static void families(Catalog catalog, RowWriter rows) {
    catalog.all(OperatorFamily.class).stream()
        .filter(each -> !Oids.isBuiltIn(each.oid()))
        .forEach(each -> row(catalog, each, "opf", rows));
  }

  static void classes(Catalog catalog, RowWriter rows) {
    for (OperatorClass each : catalog.all(OperatorClass.class)) {
      row(catalog, each, "opc", rows);
      rows.set("opcfamily", each.familyOid())
          .set("opcintype", each.typeOid())
          .set("opcdefault", each.isDefault())
          .set("opckeytype", each.storageOid());
    }
  }

  private static void row(
      Catalog catalog, OperatorGroupEntry group, String prefix, RowWriter rows) {
    rows.row()
        .set("oid", group.oid())
        .set(prefix + "method", AccessMethodEntry.oidOf(catalog, group.method()))
        .set(prefix + "name", group.name())
        .set(prefix + "namespace", group.schemaOid())
        .set(prefix + "owner", group.ownerOid());
  }

  /** Rows of {@code pg_amop}, or else of {@code pg_amproc}. */
  static void members(Catalog catalog, boolean areOperators, RowWriter rows) {
    String prefix = areOperators ? "amop" : "amproc";
    for (OperatorGroupEntry group : OperatorClasses.made(catalog)) {
      int method = AccessMethodEntry.oidOf(catalog, group.method());
      for (Member member : group.members()) {
        if (member.isOperator() != areOperators) {
          continue;
        }
        rows.row()
            .set("oid", member.oid())
            .set(prefix + "family", group.familyOid())
            .set(prefix + "lefttype", member.leftOid())
            .set(prefix + "righttype", member.rightOid());
        if (areOperators) {
          rows.set("amopstrategy", member.number())
              .set("amoppurpose", member.sortFamilyOid() == 0 ? 's' : 'o')
              .set("amopopr", member.objectOid())
              .set("amopmethod", method)
              .set("amopsortfamily", member.sortFamilyOid());
        } else {
          rows.set("amprocnum", member.number()).set("amproc", member.objectOid());
        }
      }
    }
  }
}
