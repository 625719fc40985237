package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.UtilityStatement.SetConstraints;
import org.orrery.sql.reference.ReferentialIntegrity;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;

/** SET CONSTRAINTS. */
public final class SetConstraintsCommand {

  private final SessionAccess session;

  public SetConstraintsCommand(SessionAccess session) {
    this.session = session;
  }

  public String run(SetConstraints set, boolean isBlock) {
    if (!isBlock && !Routines.of(session).isRunning()) {
      session.notice(
          Notice.warning(
              SqlState.NO_ACTIVE_SQL_TRANSACTION,
              "SET CONSTRAINTS can only be used in transaction blocks"));
    }
    if (set.names().isEmpty()) {
      ReferentialIntegrity.of(session).setAll(set.deferred());
    } else {
      var constraints = new ArrayList<Integer>();
      set.names().forEach(name -> constraints.addAll(find(name, set.deferred())));
      ReferentialIntegrity.of(session).set(constraints, set.deferred());
    }
    return "SET CONSTRAINTS";
  }

  /** The constraints of a name in the first schema that has such. */
  private List<Integer> find(QualifiedName name, boolean isDeferred) {
    for (int schema : Names.searched(session, name)) {
      var found = new ArrayList<Integer>();
      for (Relation relation : session.catalog().relations()) {
        if (relation.schemaOid() == schema
            && relation instanceof TableEntry table
            && ForeignKeyCommands.namesOf(session.catalog(), table).contains(name.name())) {
          addWithParts(deferrable(table, name.name(), isDeferred), found);
        }
      }
      if (!found.isEmpty()) {
        return found;
      }
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_OBJECT, "constraint \"%s\" does not exist", name.name());
  }

  private void addWithParts(int oid, List<Integer> found) {
    found.add(oid);
    session.catalog().children(oid).forEach(part -> addWithParts(part.oid(), found));
  }

  /**
   * OID of a foreign key, a constraint trigger, or the index of another constraint; 0 for one that
   * is always immediate.
   */
  private int deferrable(TableEntry table, String name, boolean isDeferred) {
    for (IndexEntry index : session.catalog().indexes(table.oid())) {
      RowExclusion exclusion = index.exclusion();
      if (index.name().equals(name) && exclusion != null && exclusion.isDeferrable()) {
        return index.oid();
      }
    }
    for (TriggerEntry trigger : session.catalog().triggers(table.oid())) {
      TriggerEntry.Constraint own = trigger.constraint();
      if (own != null && own.isDeferrable() && name.equals(trigger.constraintName())) {
        return trigger.oid();
      }
    }
    ForeignKeyEntry key = new ForeignKeyCommands(session).find(table, name);
    if (isDeferred && (key == null || !key.isDeferrable())) {
      throw notDeferrable(name);
    }
    return key == null ? 0 : key.oid();
  }

  private static OrreryException notDeferrable(String name) {
    return OrreryException.of(
        SqlState.WRONG_OBJECT_TYPE, "constraint \"%s\" is not deferrable", name);
  }
}
