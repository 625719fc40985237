package org.orrery.sql.bind.write;

import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.JobTables;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.dump.DumpedCatalog;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.text.UpdatableViews;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.session.Variables;
import org.orrery.storage.api.lock.LockMode;

/**
 * Finds the table that a statement writes by a name, and refuses relations that it cannot write.
 */
final class TargetLookup {

  private TargetLookup() {}

  /**
   * The table of a name.
   *
   * @param privilege what the statement needs on it in any case; null for MERGE
   * @param verb {@code insert into}, {@code update}, … for errors
   */
  static WriteTarget find(
      Analysis analysis, QualifiedName name, @Nullable Privilege privilege, String verb) {
    Variables variables = analysis.variables();
    if (variables != null && name.parts().size() == 1 && variables.rows(name.name()) != null) {
      throw OrreryException.notSupported(
          "relation \"%s\" cannot be the target of a modifying statement", name.name());
    }
    Relation found = new RelationBinder(analysis).find(name);
    Relation relation =
        found.oid() == JobTables.FORMER_JOB
            ? Objects.requireNonNull(analysis.catalog.relation(JobTables.JOB))
            : found;
    if (privilege != null) {
      analysis.accesses.needs(relation, privilege);
    }
    analysis.depend(relation, LockMode.ROW_EXCLUSIVE);
    return switch (relation) {
      case TableEntry table when analysis.catalog.materializedView(table.oid()) != null ->
          throw privilege == null
              ? notMerged(table, "materialized views")
              : OrreryException.of(
                  SqlState.WRONG_OBJECT_TYPE,
                  "cannot change materialized view \"%s\"",
                  table.name());
      case ViewEntry view when privilege == null -> throw notMerged(view, "views");
      case SequenceEntry sequence when privilege == null -> throw notMerged(sequence, "sequences");
      case TableEntry table
          when privilege == null && ForeignTableEntry.isOne(analysis.catalog, table) ->
          throw notMerged(table, "foreign tables");
      case TableEntry table -> new WriteTarget(analysis, table, table);
      case ChunkRelation chunk -> new WriteTarget(analysis, chunk.guarded(), chunk);
      case ViewEntry view when hasInstead(analysis, view, verb) ->
          new WriteTarget(analysis, UpdatableViews.asTable(view), view);
      case ViewEntry view -> ofView(analysis, view, privilege, verb);
      case SequenceEntry sequence ->
          throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "cannot change sequence \"%s\"", sequence.name());
      case SystemRelation system when system.isView() ->
          throw notWritable(system.name(), verb, name);
      case SystemRelation system -> {
        TableEntry loaded =
            privilege == Privilege.INSERT ? DumpedCatalog.loadedTo(analysis.catalog, system) : null;
        if (loaded == null) {
          throw ofSystem(analysis, system);
        }
        yield new WriteTarget(analysis, loaded, loaded);
      }
    };
  }

  private static OrreryException notMerged(Relation relation, String kinds) {
    return OrreryException.notSupported("cannot execute MERGE on relation \"%s\"", relation.name())
        .withDetail("This operation is not supported for " + kinds + ".");
  }

  private static OrreryException ofSystem(Analysis analysis, SystemRelation relation) {
    RoleEntry role = analysis.catalog.role(analysis.reader().roleOid());
    return OrreryException.of(
        SqlState.INSUFFICIENT_PRIVILEGE,
        role == null || role.isSuperuser()
            ? "permission denied: \"%s\" is a system catalog"
            : "permission denied for table %s",
        relation.name());
  }

  /** Whether triggers write instead of a statement. */
  static boolean hasInstead(Analysis analysis, ViewEntry view, String verb) {
    return view.oid() == analysis.viewWrittenByRules
        || Stream.of(TriggerEntry.Event.values())
            .filter(event -> verb.startsWith(event.name().toLowerCase(Locale.ROOT)))
            .anyMatch(event -> UpdatableViews.isWrittenByTriggers(analysis.catalog, view, event));
  }

  private static WriteTarget ofView(
      Analysis analysis, ViewEntry view, @Nullable Privilege privilege, String verb) {
    ViewTarget behind = ViewTarget.of(analysis, view, verb);
    Relation base = behind.table();
    if (privilege != null) {
      behind.needs(privilege);
    }
    analysis.depend(base, LockMode.ROW_EXCLUSIVE);
    WriteTarget target =
        switch (base) {
          case TableEntry table when analysis.catalog.materializedView(table.oid()) == null ->
              new WriteTarget(analysis, table, table);
          case ChunkRelation chunk -> new WriteTarget(analysis, chunk.guarded(), chunk);
          case ViewEntry inner -> new WriteTarget(analysis, UpdatableViews.asTable(inner), inner);
          default ->
              throw OrreryException.of(
                  SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                  "cannot %s view \"%s\"",
                  verb,
                  view.name());
        };
    target.writeThrough(behind);
    return target;
  }

  private static OrreryException notWritable(String view, String verb, QualifiedName name) {
    return OrreryException.of(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "cannot %s view \"%s\"", verb, view)
        .withHint("Views cannot be written; write the tables behind \"" + name.name() + "\".");
  }
}
