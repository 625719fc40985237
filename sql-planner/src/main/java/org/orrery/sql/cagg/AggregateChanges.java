package org.orrery.sql.cagg;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.SystemTable;
import org.orrery.sql.table.NewColumns;
import org.orrery.sql.timeseries.chunk.ChunkRemoval;
import org.orrery.sql.timeseries.hypertable.InternalTime;
import org.orrery.sql.timeseries.hypertable.TimeDimension;
import org.orrery.sql.timeseries.hypertable.TimescaleOptions;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.lock.LockMode;

/** Changes of continuous aggregates after their creation. */
public final class AggregateChanges {

  private final SessionAccess session;

  public AggregateChanges(SessionAccess session) {
    this.session = session;
  }

  /** Whether a relation is a continuous aggregate. */
  public static boolean isAggregate(CatalogValue catalog, Relation relation) {
    return catalog.continuousAggregate(relation.oid()) != null;
  }

  /** {@code 0A000}: a command for views was given a continuous aggregate. */
  public static OrreryException viewCommand(String command) {
    String verb = command.split(" ", 2)[0];
    return OrreryException.notSupported(
            "cannot %s continuous aggregate using %s", verb.toLowerCase(Locale.ROOT), command)
        .withHint(
            "Use %s MATERIALIZED VIEW to %s a continuous aggregate."
                .formatted(verb, verb.toLowerCase(Locale.ROOT)));
  }

  /** The chunks that go with a continuous aggregate's hypertable; none for other objects. */
  public static List<String> chunksOf(SessionAccess session, CatalogEntry dropped) {
    CatalogValue catalog = session.catalog();
    var chunks = new ArrayList<String>();
    if (dropped instanceof TableEntry table && catalog.aggregateKeptIn(table.oid()) != null) {
      for (ChunkInfo info : session.tables().chunks(table.storageId(), session.snapshot())) {
        ChunkRelation chunk = catalog.chunk(info);
        if (chunk != null) {
          chunks.add("table " + chunk.qualifiedName());
        }
      }
    }
    return chunks;
  }

  /**
   * Refuses what would take the hypertable or the helping views of an aggregate away from it, and
   * to alter aggregates as the views that they are.
   *
   * @throws OrreryException {@code 0A000}
   */
  public void checkAlteration(AlterStatement statement) {
    QualifiedName asView = viewOf(statement);
    Relation view = asView == null ? null : Names.find(session, asView);
    if (view != null && isAggregate(session.catalog(), view)) {
      session.permissions().requireOwner(view);
      throw viewCommand("ALTER VIEW");
    }
    QualifiedName name =
        switch (statement) {
          case AlterStatement.AlterTable alter
              when !Each.all(alter.commands(), AggregateChanges::isOfStorage) ->
              alter.name();
          case AlterStatement.RenameMember rename when isOfRelations(rename.kind()) ->
              rename.name();

          default -> null;
        };
    Relation relation = name == null ? null : Names.find(session, name);
    boolean isPart =
        relation != null
            && session.catalog().continuousAggregates().stream()
                .anyMatch(
                    each ->
                        each.tableOid() == relation.oid()
                            || each.partialViewOid() == relation.oid()
                            || each.directViewOid() == relation.oid());
    if (isPart && statement instanceof AlterStatement.RenameMember) {
      throw OrreryException.notSupported(
              "renaming columns on materialization tables is not supported")
          .withHint(
              "Column names on materialization tables can be modified by renaming the column on the"
                  + " continuous aggregate.");
    }
    if (isPart) {
      throw OrreryException.notSupported("operation not supported on materialization tables")
          .withHint("Alter the continuous aggregate instead.");
    }
  }

  /** What ALTER VIEW is about; null for another statement. */
  private static @Nullable QualifiedName viewOf(AlterStatement statement) {
    return switch (statement) {
      case AlterStatement.AlterTable alter when alter.kind() == ObjectKind.VIEW -> alter.name();
      case AlterStatement.RenameObject rename when rename.kind() == ObjectKind.VIEW ->
          rename.object().name();
      case AlterStatement.RenameMember rename when rename.kind() == ObjectKind.VIEW ->
          rename.name();
      case AlterStatement.SetSchema set when set.kind() == ObjectKind.VIEW -> set.object().name();
      default -> null;
    };
  }

  private static boolean isOfRelations(ObjectKind kind) {
    return kind == ObjectKind.TABLE || kind == ObjectKind.VIEW;
  }

  private static boolean isOfStorage(AlterTableCommand command) {
    return switch (command) {
      case AlterTableCommand.RelationOptions _,
          AlterTableCommand.ColumnOptions _,
          AlterTableCommand.ColumnStatistics _,
          AlterTableCommand.ColumnStorage _,
          AlterTableCommand.ClusterOn _,
          AlterTableCommand.OwnerTo _,
          AlterTableCommand.ReplicaIdentity _,
          AlterTableCommand.SetLogged _,
          AlterTableCommand.SetTablespace _,
          AlterTableCommand.TriggerState _ ->
          true;
      default -> false;
    };
  }

  /**
   * ALTER MATERIALIZED VIEW … SET for all options but the columnstore's.
   *
   * @return the columnstore's options, which are left to do
   */
  public List<Option> set(ViewEntry view, List<Option> options) {
    var left = new ArrayList<Option>();
    for (Option option : options) {
      if (!TimescaleOptions.isOurs(option)) {
        throw OrreryException.notSupported(
            "only timescaledb parameters allowed in WITH clause for continuous aggregate");
      }
      String name = AggregateOptions.name(option);
      switch (name) {
        case "materialized_only" -> setMaterializedOnly(view, TimescaleOptions.flag(option));
        case "chunk_interval" -> setChunkInterval(view, TimescaleOptions.text(option));
        case "create_group_indexes" ->
            throw OrreryException.notSupported(
                "cannot alter create_group_indexes option for continuous aggregates");
        case "continuous" ->
            throw OrreryException.notSupported("cannot disable continuous aggregates");
        case "finalized" ->
            throw OrreryException.notSupported(
                "cannot alter %s option for continuous aggregates", name);
        default -> {
          if (!AggregateOptions.isColumnstore(name)) {
            throw AggregateOptions.unknown(name);
          }
          left.add(new Option("timescaledb", name, option.value(), option.position()));
        }
      }
    }
    return left;
  }

  private void setMaterializedOnly(ViewEntry view, boolean only) {
    ContinuousAggregate aggregate = ContinuousAggregate.of(session, view.oid());
    ContinuousAggregateEntry entry = aggregate.entry().withMaterializedOnly(only);
    String sql =
        AggregateSql.view(
            aggregate.qualifiedQuery(session),
            aggregate.table(),
            aggregate.id(),
            view.columns().stream().map(ColumnEntry::name).toList(),
            aggregate.bucket().name(),
            only);
    String stored =
        session.planner().storedQuery(ViewText.parse(sql), session.planning().ofCatalog());
    session.apply(
        new CatalogChange(session.catalog())
            .put(entry)
            .put(aggregate.view().with(view.columns(), stored)));
    if (only && !aggregate.entry().isMaterializedOnly()) {
      // Aggregates above may have stored what the view showed live of the ranges yet to compute.
      SqlType time = aggregate.time();
      for (SystemTable.Row row :
          StateTable.invalidations(session).about(aggregate.id(), session.transaction().newest())) {
        Range range = StateTable.range(row);
        lost(
            aggregate.table(),
            InternalTime.physical(time, range.low()),
            InternalTime.physical(time, range.high()));
      }
    }
  }

  private void setChunkInterval(ViewEntry view, String text) {
    ContinuousAggregate aggregate = ContinuousAggregate.of(session, view.oid());
    TableEntry table = aggregate.table();
    TableEntry.Hypertable hypertable = table.hypertable();
    if (hypertable != null) {
      long interval =
          TimeDimension.interval(session.planning().evaluation(), aggregate.bucket().type(), text);
      session.put(table.withHypertable(hypertable.withInterval(interval)).nextVersion());
    }
  }

  /** The hypertable that keeps an aggregate's rows, locked. */
  public TableEntry table(ViewEntry view, LockMode mode) {
    session.lock(ContinuousAggregate.of(session, view.oid()).table(), mode);
    return ContinuousAggregate.of(session, view.oid()).table();
  }

  /** The columns that tell an aggregate's rows apart: the bucket, then the other keys. */
  public List<ColumnEntry> groupColumns(ViewEntry view) {
    ContinuousAggregate aggregate = ContinuousAggregate.of(session, view.oid());
    var columns = new ArrayList<ColumnEntry>();
    columns.add(aggregate.bucket());
    for (int target : aggregate.query().groupTargets()) {
      ColumnEntry column = aggregate.table().columns().get(target);
      if (AggregateCreation.isIndexable(column.type())) {
        columns.add(column);
      }
    }
    return columns;
  }

  /** RENAME COLUMN: the column of the hypertable and of all views. */
  public void renameColumn(ViewEntry view, String name, String newName) {
    ContinuousAggregate aggregate = ContinuousAggregate.of(session, view.oid());
    TableEntry table = aggregate.table();
    ColumnEntry column = table.column(name);
    if (column == null || view.columns().stream().noneMatch(each -> each.name().equals(name))) {
      throw ColumnErrors.undefined(name);
    }
    NewColumns.checkName(newName);
    if (table.column(newName) != null) {
      throw ColumnErrors.exists(newName, view.name());
    }
    TableEntry renamed = table.withColumn(column.withName(newName)).nextVersion();
    var change = new CatalogChange(session.catalog()).put(renamed);
    UnaryOperator<ColumnEntry> rename =
        each -> each.name().equals(name) ? each.withName(newName) : each;
    for (CatalogEntry part : aggregate.entry().parts(session.catalog())) {
      if (part instanceof ViewEntry each) {
        change.put(each.with(each.columns().stream().map(rename).toList(), each.sql()));
      }
    }
    session.apply(change);
  }

  /** The aggregate is empty now: everything is to be computed again. */
  public void truncated(TableEntry table) {
    Snapshot newest = session.transaction().newest();
    AggregateCreation.forget(session, table, newest);
    int id = ContinuousAggregate.idOf(table);
    StateTable.watermarks(session).add(id, AggregateSql.first(Tracking.timeColumn(table).type()));
    StateTable.invalidations(session).add(id, InternalTime.MIN, InternalTime.MAX);
  }

  /** Makes plain views and a plain hypertable of an aggregate, and of those on top of it. */
  public void takeApart(ContinuousAggregateEntry entry) {
    ContinuousAggregate aggregate = ContinuousAggregate.of(session, entry.oid());
    session.lock(aggregate.view(), LockMode.ACCESS_EXCLUSIVE);
    session.lock(aggregate.table(), LockMode.ACCESS_EXCLUSIVE);
    List.copyOf(session.catalog().aggregatesOver(entry.tableOid())).forEach(this::takeApart);
    new JobStore(session).deleteOf(aggregate.id());
    dropped(aggregate.table());
    session.apply(new CatalogChange(session.catalog()).remove(entry));
    session.notice(
        Notice.warning(
                SqlState.WARNING,
                "continuous aggregate \"" + aggregate.view().name() + "\" is taken apart")
            .withHint("Only a dump of the whole database restores it."));
  }

  /** A hypertable goes, maybe with an aggregate whose rows it keeps. */
  public void dropped(TableEntry table) {
    ContinuousAggregateEntry aggregate = session.catalog().aggregateKeptIn(table.oid());
    if (aggregate != null
        && session.catalog().relation(aggregate.sourceOid()) instanceof TableEntry source
        && staysWithoutAggregates(source)) {
      AggregateCreation.forgetWriters(session, source, session.transaction().newest());
    }
    Snapshot newest = session.transaction().newest();
    AggregateCreation.forget(session, table, newest);
    AggregateCreation.forgetWriters(session, table, newest);
  }

  /**
   * Whether the aggregate that goes is a source's last, and nobody creates another before this
   * transaction ends. Waiting for the source could deadlock, since the aggregate is locked already.
   * A threshold that stays does no harm: the next first aggregate replaces it.
   */
  private boolean staysWithoutAggregates(TableEntry source) {
    return session.catalog().aggregatesOver(source.oid()).size() == 1
        && session.lock(source, LockMode.SHARE_UPDATE_EXCLUSIVE, false)
        && session.catalog().aggregatesOver(source.oid()).size() == 1;
  }

  /**
   * All rows of a hypertable between two times go or change.
   *
   * @param low the first time, in the time column's unit; {@code Long.MIN_VALUE} for no limit
   * @param high the last; {@code Long.MAX_VALUE} for no limit
   */
  public void lost(TableEntry table, long low, long high) {
    ChunkRemoval.lost(session, table, low, high);
  }
}
