package org.orrery.sql.pgcatalog.relation;

import java.util.HashMap;
import java.util.Map;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.Resources;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;

/** {@code pg_operator} and {@code pg_cast}: what the registry has. */
final class OperatorRows {

  private static final String[] NO_FACTS = {"", "f", "f", "0", "0"};

  /**
   * By OID: whether an operator can merge and hash, and its two estimators. Others have nothing of
   * it.
   */
  private final Map<Integer, String[]> facts = new HashMap<>();

  void addTo(Fillers to) {
    for (String[] row : Resources.rows("operator_facts.tsv")) {
      facts.put(Integer.parseInt(row[0]), row);
    }
    to.pg("pg_operator", this::operators);
    to.pg("pg_cast", OperatorRows::casts);
  }

  private void operators(Catalog catalog, RowWriter rows) {
    for (OperatorDef operator : catalog.functions().allOperators()) {
      AvailableExtension extension = AvailableExtension.ofBuiltIn(operator.oid());
      if (!AvailableExtension.isCreated(catalog, extension)) {
        continue;
      }
      SqlType left = operator.left();
      OperatorDef.Made made = operator.made();
      SchemaEntry schema =
          made == null
              ? AvailableExtension.schemaOfMember(catalog, operator.oid())
              : catalog.schema(operator.schema());
      String[] fact = facts.getOrDefault(operator.oid(), NO_FACTS);
      rows.row()
          .set("oid", operator.oid())
          .set("oprname", operator.name())
          .set("oprnamespace", schema == null ? SystemSchemas.PG_CATALOG : schema.oid())
          .set(
              "oprowner",
              made == null
                  ? ExtensionEntry.ownerOfBuiltIn(
                      catalog, SystemClasses.PG_OPERATOR, operator.oid())
                  : made.owner())
          .set("oprkind", left == null ? 'l' : 'b')
          .set("oprcanmerge", made != null ? flag(made.canMerge()) : fact[1])
          .set("oprcanhash", made != null ? flag(made.canHash()) : fact[2])
          .set("oprleft", left == null ? 0 : left.oid())
          .set("oprright", operator.right().oid())
          .set("oprresult", operator.isShell() ? 0 : operator.function().returnType().oid())
          .set("oprcom", existing(catalog, operator.commutator()))
          .set("oprnegate", existing(catalog, operator.negator()))
          .set("oprcode", operator.function().oid())
          .set("oprrest", made == null ? Integer.parseInt(fact[3]) : made.restriction())
          .set("oprjoin", made == null ? Integer.parseInt(fact[4]) : made.join());
    }
  }

  private static String flag(boolean isSet) {
    return isSet ? "t" : "f";
  }

  private static int existing(Catalog catalog, int operator) {
    return catalog.functions().operator(operator) == null ? 0 : operator;
  }

  private static void casts(Catalog catalog, RowWriter rows) {
    for (CastDef cast : catalog.functions().allCasts()) {
      if (!AvailableExtension.isCreated(catalog, AvailableExtension.ofBuiltIn(cast.oid()))) {
        continue;
      }
      FunctionDef function = cast.function();
      rows.row()
          .set("oid", cast.oid())
          .set("castsource", cast.source().oid())
          .set("casttarget", cast.target().oid())
          .set("castfunc", function == null ? 0 : function.oid())
          .set("castcontext", cast.context().code())
          .set("castmethod", cast.method().code());
    }
    // The cast of a user's range to its multirange has no OID but its function's.
    for (RoutineEntry routine : catalog.routines()) {
      if (routine.isRangeConstructor() && routine.source().equals("multirange_constructor1")) {
        rows.row()
            .set("oid", routine.oid())
            .set("castsource", routine.inputTypes().getFirst().oid())
            .set("casttarget", routine.returnType().oid())
            .set("castfunc", routine.oid())
            .set("castcontext", CastDef.Context.EXPLICIT.code())
            .set("castmethod", CastDef.Method.FUNCTION.code());
      }
    }
  }
}
