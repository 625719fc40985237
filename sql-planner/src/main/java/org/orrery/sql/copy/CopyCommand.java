package org.orrery.sql.copy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.form.FormatSettings;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.pgwire.spi.ResultSink;
import org.orrery.pgwire.spi.ResultSink.CopyInput;
import org.orrery.pgwire.spi.ResultSink.CopyOutput;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.dump.DumpLoading;
import org.orrery.sql.dump.DumpedCatalog;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.UtilityStatement.Copy;
import org.orrery.sql.pgcatalog.text.UpdatableViews;
import org.orrery.sql.policy.RowPolicies;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.privilege.RequiredPrivileges;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.RerunOperator;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.statistics.CommandProgress.Command;
import org.orrery.sql.statistics.CopyCounts;
import org.orrery.storage.api.lock.LockMode;

/** One COPY. */
public final class CopyCommand {

  private final SessionAccess session;
  private final Function<PreparableStatement, PlannedStatement> planner;
  private final CopyCounts counts = new CopyCounts();

  public CopyCommand(
      SessionAccess session, Function<PreparableStatement, PlannedStatement> planner) {
    this.session = session;
    this.planner = planner;
  }

  /** Runs a COPY to its end; its tag. */
  public String run(Copy copy, ResultSink receiver) {
    String file = copy.file();
    if (copy.program() || file != null) {
      ServerFile.check(session, copy);
    }
    if (copy.program()) {
      throw OrreryException.notSupported("COPY with PROGRAM is not supported").at(copy.position());
    }
    CopyOptions options = CopyOptions.read(copy.options(), copy.from());
    long rows;
    Relation named = copy.table() == null ? null : Names.find(session, copy.table());
    Command command = copy.from() ? Command.COPY_FROM : Command.COPY_TO;
    try (var _ = session.progress().begin(command, named == null ? 0 : named.oid(), counts)) {
      if (file == null) {
        rows =
            copy.from()
                ? from(copy, options, receiver::copyIn)
                : to(copy, options, receiver::copyOut);
      } else {
        rows = withFile(copy, options, file);
      }
    }
    return "COPY " + rows;
  }

  private long withFile(Copy copy, CopyOptions options, String name) {
    try (var file = new ServerFile(session, name, counts)) {
      return copy.from()
          ? from(copy, options, (_, _, _) -> file.read())
          : to(copy, options, (_, _) -> file.write());
    }
  }

  /** Begins the data of a COPY FROM when everything else is known. */
  @FunctionalInterface
  private interface Source {
    /** See {@link ResultSink#copyIn(boolean, int, Supplier)}. */
    CopyInput begin(boolean isBinary, int columnCount, Supplier<byte @Nullable []> recipe);

    default CopyInput begin(boolean isBinary, int columnCount) {
      return begin(isBinary, columnCount, () -> null);
    }
  }

  /** Begins the data of a COPY TO when everything else is known. */
  @FunctionalInterface
  private interface Target {
    CopyOutput begin(boolean isBinary, int columnCount);
  }

  private FormatSettings format() {
    return session.planning().evaluation().format();
  }

  private long write(Copy copy, Relation found, CopyOptions options, Source source) {
    QualifiedName name = Objects.requireNonNull(copy.table());
    Relation relation = found;
    if (relation instanceof TableEntry named) {
      session.lockAll(
          in ->
              TableTree.all(in, named.oid()).stream()
                  .filter(each -> !TableTree.isLockedLate(in, named, each))
                  .toList(),
          LockMode.ROW_EXCLUSIVE);
      TableTree.all(session.catalog(), named.oid()).forEach(session::settle);
      relation = Names.relation(session, name);
    } else if (relation instanceof ChunkRelation && session.settle(relation)) {
      relation = Names.relation(session, name);
    }
    requireTakesRows(relation, source);
    TableEntry table =
        switch (relation) {
          case ChunkRelation chunk -> chunk.guarded();
          case SystemRelation system -> loadedTo(system);
          case ViewEntry view -> UpdatableViews.asTable(view);
          default -> Names.table(session, name);
        };
    String shown = relation.name();
    // Former releases' dumps name more columns than there are otherwise.
    List<ColumnEntry> wanted =
        copy.columns().isEmpty() && relation instanceof SystemRelation
            ? table.columns().subList(0, relation.columns().size())
            : columns(copy, table, shown);
    session
        .permissions()
        .check(
            RequiredPrivileges.of(
                relation.oid(),
                Privilege.INSERT,
                wanted.stream().map(ColumnEntry::number).toList()));
    if (RowPolicies.of(session.catalog(), table, session.planning().reader()) != null) {
      throw OrreryException.notSupported("COPY FROM not supported with row-level security")
          .withHint("Use INSERT statements instead.");
    }
    checkNames(options, wanted.stream().map(ColumnEntry::name).toList(), relation);
    var encoding = new CopyEncoding(session, options, copy.file() == null);
    var columns = new ArrayList<CopyColumn>();
    for (ColumnEntry column : wanted) {
      columns.add(new CopyColumn(column.name(), column.type(), column.typmod(), format()));
    }
    Expr where = condition(copy, relation, table);
    boolean isBinary = options.format() == CopyOptions.Format.BINARY;
    CopyFrom writer;
    try {
      writer = new CopyFrom(session, relation, table, columns, where, counts);
    } catch (OrreryException e) {
      // Scripts have their data behind the statement, which psql skips only once they have begun.
      CopyInput _ = source.begin(isBinary, columns.size());
      throw e;
    }
    Supplier<byte @Nullable []> recipe = () -> writer.recipe(options, format()).encode();
    CopyInput data =
        encoding.decoded(new CountedInput(source.begin(isBinary, columns.size(), recipe), counts));
    return writer.run(CopyReader.of(shown, columns, data, options), data, recipe);
  }

  /** COPY FROM. Rows for the extension's catalog are part of the load of a dump. */
  private long from(Copy copy, CopyOptions options, Source source) {
    Relation relation =
        Names.relation(session, Objects.requireNonNull(copy.table()), LockMode.ROW_EXCLUSIVE);
    if (!TemporaryObjects.isTemporary(session.catalog(), relation.schemaOid())) {
      session.checkWritable("COPY FROM");
    }
    boolean isOfCatalog = DumpedCatalog.isDumped(relation);
    if (isOfCatalog || DumpedCatalog.isLoading(session.catalog())) {
      new DumpLoading(session.planning().evaluation()).join(isOfCatalog);
    }
    long count = write(copy, relation, options, source);
    if (isOfCatalog && count > 0) {
      new DumpLoading(session.planning().evaluation()).requireRoomIn(relation);
    }
    return count;
  }

  private @Nullable Expr condition(Copy copy, Relation relation, TableEntry table) {
    if (copy.where() == null) {
      return null;
    }
    Relation read = relation instanceof SystemRelation ? table : relation;
    Expr where = session.planner().copyCondition(read, copy.where(), session.planning());
    requireReadable(relation, Exprs.inputs(where));
    return where;
  }

  /** A role that chooses rows by a column's values must be allowed to read the column. */
  private void requireReadable(Relation relation, Collection<Integer> places) {
    List<Integer> columns =
        places.stream().map(place -> relation.columns().get(place).number()).toList();
    if (!columns.isEmpty()) {
      session.permissions().check(RequiredPrivileges.of(relation.oid(), Privilege.SELECT, columns));
    }
  }

  /** Rows of the extension's catalog come from dumps; they are kept until all are there. */
  private TableEntry loadedTo(SystemRelation relation) {
    TableEntry table = DumpedCatalog.loadedTo(session.catalog(), relation);
    if (table == null) {
      throw OrreryException.of(
              SqlState.INSUFFICIENT_PRIVILEGE,
              "permission denied: \"%s\" is a system catalog",
              relation.name())
          .withHint("Have a superuser load dumps with hypertables.");
    }
    return table;
  }

  private static List<ColumnEntry> columns(Copy copy, Relation table, String shown) {
    if (copy.columns().isEmpty()) {
      return table.columns().stream().filter(column -> !column.isGenerated()).toList();
    }
    var columns = new ArrayList<ColumnEntry>();
    Set<String> seen = new HashSet<>();
    for (String name : copy.columns()) {
      ColumnEntry column =
          table.columns().stream()
              .filter(each -> each.name().equals(name))
              .findFirst()
              .orElseThrow(() -> ColumnErrors.undefined(name, shown));
      if (column.isGenerated()) {
        throw OrreryException.of(
                SqlState.INVALID_COLUMN_REFERENCE, "column \"%s\" is a generated column", name)
            .withDetail("Generated columns cannot be used in COPY.");
      }
      if (!seen.add(name)) {
        throw OrreryException.of(
            SqlState.DUPLICATE_COLUMN, "column \"%s\" specified more than once", name);
      }
      columns.add(column);
    }
    return columns;
  }

  /** Refuses options that name a column which is not copied. */
  private static void checkNames(
      CopyOptions options, List<String> copied, @Nullable Relation table) {
    options
        .namedColumns()
        .forEach(
            (option, names) -> {
              for (String name : names) {
                if (!copied.contains(name)) {
                  throw notCopied(option, name, table);
                }
              }
            });
  }

  private static OrreryException notCopied(String option, String name, @Nullable Relation table) {
    if (table != null && table.columns().stream().anyMatch(each -> each.name().equals(name))) {
      return OrreryException.of(
          SqlState.INVALID_COLUMN_REFERENCE,
          "%s column \"%s\" not referenced by COPY",
          option,
          name);
    }
    return OrreryException.of(
        SqlState.UNDEFINED_COLUMN,
        "column \"%s\"%s does not exist",
        name,
        table == null ? "" : " of relation \"" + table.name() + "\"");
  }

  /** Refuses a relation that takes no rows, as PostgreSQL does once the data have begun. */
  private void requireTakesRows(Relation relation, Source source) {
    requireLocal(relation, source);
    String kind =
        switch (relation) {
          case ViewEntry view ->
              UpdatableViews.isWrittenByTriggers(session.catalog(), view, TriggerEntry.Event.INSERT)
                  ? null
                  : "view";
          case SequenceEntry _ -> "sequence";
          default ->
              session.catalog().materializedView(relation.oid()) == null
                  ? null
                  : "materialized view";
        };
    if (kind != null) {
      CopyInput _ = source.begin(false, relation.columns().size());
      OrreryException error =
          OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "cannot copy to %s \"%s\"", kind, relation.name());
      throw relation instanceof ViewEntry
          ? error.withHint("To enable copying to a view, provide an INSTEAD OF INSERT trigger.")
          : error;
    }
  }

  private long to(Copy copy, CopyOptions options, Target target) {
    PlannedStatement plan = planner.apply(source(copy));
    session.authorize(plan);
    List<ResultColumn> columns = plan.columns();
    if (columns == null) {
      throw OrreryException.notSupported("COPY query must have a RETURNING clause");
    }
    if (!plan.parameterTypes().isEmpty()) {
      throw OrreryException.of(
          SqlState.UNDEFINED_PARAMETER, "there is no parameter $%d", plan.parameterTypes().size());
    }
    checkNames(
        options,
        columns.stream().map(ResultColumn::name).toList(),
        copy.table() == null ? null : Names.relation(session, copy.table()));
    var encoding = new CopyEncoding(session, options, copy.file() == null);
    session.beforeRun(plan);
    boolean isBinary = options.format() == CopyOptions.Format.BINARY;
    var writer =
        new CopyTo(
            options,
            columns,
            format(),
            encoding.encoded(target.begin(isBinary, columns.size())),
            counts);
    writer.start();
    long count = isHypertable(copy) ? 0 : session.whileRunning(plan, () -> write(plan, writer));
    writer.finish();
    return count;
  }

  private long write(PlannedStatement plan, CopyTo writer) {
    long count = 0;
    var execution = session.execution();
    try (Operator rows = new RerunOperator(plan, execution, false)) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        execution.checkCancelled();
        writer.write(batch);
        count += batch.size();
      }
    }
    return count;
  }

  /** A hypertable itself has no rows; its chunks have. */
  private boolean isHypertable(Copy copy) {
    boolean isHypertable =
        copy.table() != null
            && Names.relation(session, copy.table()) instanceof TableEntry table
            && table.hypertable() != null;
    if (!isHypertable) {
      return false;
    }
    session.notice(
        Notice.notice("hypertable data are in the chunks, no data will be copied")
            .withDetail(
                "Data for hypertables are stored in the chunks of a hypertable so COPY TO of a"
                    + " hypertable will not copy any data.")
            .withHint(
                "Use \"COPY (SELECT * FROM <hypertable>) TO ...\" to copy all data in hypertable,"
                    + " or copy each chunk individually."));
    return true;
  }

  private PreparableStatement source(Copy copy) {
    if (copy.query() instanceof MergeStatement) {
      throw OrreryException.notSupported("MERGE not supported in COPY");
    }
    if (copy.query() instanceof SelectStatement select
        && select.body() instanceof QueryBody.Select body
        && body.into() != null) {
      throw OrreryException.notSupported("COPY (SELECT INTO) is not supported");
    }
    if (copy.query() != null) {
      return copy.query();
    }
    QualifiedName name = Objects.requireNonNull(copy.table());
    Relation relation = Names.relation(session, name, LockMode.ACCESS_SHARE);
    if (relation instanceof ViewEntry) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "cannot copy from view \"%s\"", relation.name())
          .withHint("Try the COPY (SELECT ...) TO variant.");
    }
    if (relation instanceof SequenceEntry) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "cannot copy from sequence \"%s\"", relation.name());
    }
    if (ForeignTableEntry.isOne(session.catalog(), relation)) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "cannot copy from foreign table \"%s\"", relation.name())
          .withHint("Try the COPY (SELECT ...) TO variant.");
    }
    var targets = new ArrayList<TargetItem>();
    for (ColumnEntry column : columns(copy, relation, relation.name())) {
      var reference = new Expression.ColumnRef(List.of(column.name()), false, copy.position());
      targets.add(new TargetItem(reference, null, copy.position()));
    }
    if (relation instanceof TableEntry table && TableTree.isPartitioned(session.catalog(), table)) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "cannot copy from partitioned table \"%s\"",
              relation.name())
          .withHint("Try the COPY (SELECT ...) TO variant.");
    }
    var from = new TableRef.Relation(name, true, null, null, copy.position());
    return SelectStatement.of(QueryBody.Select.of(targets, List.of(from), null, copy.position()));
  }

  /** No row may go to a foreign table, nor to a table with a foreign partition. */
  private void requireLocal(Relation relation, Source source) {
    Catalog catalog = session.catalog();
    List<? extends Relation> written =
        relation instanceof TableEntry table && TableTree.isPartitioned(catalog, table)
            ? TableTree.all(catalog, table)
            : List.of(relation);
    for (Relation each : written) {
      if (ForeignTableEntry.isOne(catalog, each)) {
        CopyInput _ = source.begin(false, relation.columns().size());
        ForeignTableEntry.requireLocal(catalog, each);
      }
    }
  }
}
