package org.orrery.sql.pgcatalog.relation;

import java.util.List;
import org.orrery.data.type.PolymorphicTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AggregateParts;
import org.orrery.sql.catalog.BuiltInBodies;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.RoutineEntry.Parameter;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.role.SecuredObject;

/** Users' routines in {@code pg_proc}. */
final class RoutineRows {

  private RoutineRows() {}

  /** What an aggregate is made of, in {@code pg_aggregate}. */
  static void add(RoutineEntry routine, AggregateParts aggregate, RowWriter rows) {
    rows.row()
        .set("aggfnoid", routine.oid())
        .set("aggkind", aggregate.kind())
        .set("aggnumdirectargs", Math.max(0, aggregate.directCount()))
        .set("aggserialfn", aggregate.serialOid())
        .set("aggdeserialfn", aggregate.deserialOid())
        .set("aggtransfn", aggregate.transitionOid())
        .set("aggfinalfn", aggregate.finalOid())
        .set("aggcombinefn", aggregate.combineOid())
        .set("aggfinalextra", aggregate.isFinalExtra())
        .set("aggfinalmodify", aggregate.finalModify())
        .set("aggmfinalmodify", 'r')
        .set("aggsortop", aggregate.sortOperatorOid())
        .set("aggtranstype", aggregate.stateType().oid())
        .set("aggtransspace", aggregate.stateBytes())
        .set("agginitval", aggregate.initialValue());
    AggregateParts.Moving moving = aggregate.moving();
    if (moving != null) {
      rows.set("aggmtransfn", moving.transitionOid())
          .set("aggminvtransfn", moving.inverseOid())
          .set("aggmfinalfn", moving.finalOid())
          .set("aggmfinalextra", moving.isFinalExtra())
          .set("aggmfinalmodify", moving.finalModify())
          .set("aggmtranstype", moving.stateTypeOid())
          .set("aggmtransspace", moving.stateBytes())
          .set("aggminitval", moving.initialValue());
    }
  }

  static void add(Catalog catalog, RoutineEntry routine, RowWriter rows) {
    List<Parameter> inputs = routine.inputs();
    rows.row()
        .set("oid", routine.oid())
        .set("proname", routine.name())
        .set("pronamespace", routine.schemaOid())
        .set("proowner", routine.ownerOid())
        .set("proacl", AclColumns.of(catalog, SecuredObject.of(routine)))
        .set("prolang", LanguageEntry.of(catalog, routine).oid())
        .set("procost", routine.cost())
        .set("prorows", routine.rows())
        .set("prokind", routine.kind())
        .set("prosecdef", routine.isSecurityDefiner())
        .set("proleakproof", routine.isLeakproof())
        .set("proisstrict", routine.isStrict())
        .set("proretset", routine.returnsSet())
        .set("provolatile", routine.volatility().code())
        .set("proparallel", routine.parallel())
        .set("pronargs", inputs.size())
        .set("pronargdefaults", inputs.stream().filter(p -> p.defaultSql() != null).count())
        .set("prorettype", routine.returnType().oid())
        .set("proargtypes", inputs.stream().map(Parameter::type).map(SqlType::oid).toList())
        .set("prosrc", routine.source())
        .set("probin", BuiltInBodies.library(catalog.functions(), routine));
    if (!inputs.isEmpty() && inputs.getLast().mode() == 'v') {
      rows.set("provariadic", PolymorphicTypes.variadicElement(inputs.getLast().type()).oid());
    }
    List<Parameter> all = routine.parameters();
    if (all.stream().anyMatch(parameter -> parameter.mode() != 'i')) {
      rows.set("proallargtypes", all.stream().map(Parameter::type).map(SqlType::oid).toList())
          .set("proargmodes", all.stream().map(Parameter::mode).toList());
    }
    if (all.stream().anyMatch(parameter -> !parameter.name().isEmpty())) {
      rows.set("proargnames", all.stream().map(Parameter::name).toList());
    }
    List<String> defaults =
        inputs.stream().map(Parameter::defaultSql).filter(sql -> sql != null).toList();
    if (!defaults.isEmpty()) {
      rows.set("proargdefaults", String.join(", ", defaults));
    }
    if (!routine.settings().isEmpty()) {
      rows.set(
          "proconfig",
          routine.settings().stream().map(each -> each.name() + "=" + each.value()).toList());
    }
    if (routine.body() != null) {
      rows.set("prosqlbody", routine.body());
    }
  }
}
