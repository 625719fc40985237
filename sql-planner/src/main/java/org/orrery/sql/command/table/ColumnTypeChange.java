package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.form.Typmods;
import org.orrery.data.time.IntervalTypmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ChunkIndexes;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ExtendedStatistics;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.OidNames;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.StoredTexts;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.AlterTableCommand.AlterColumnType;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SequenceOptions;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.NamesInQuery;
import org.orrery.sql.pgcatalog.text.ColumnReferences;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.reference.ReferentialIntegrity;
import org.orrery.sql.routine.event.EventTriggers;
import org.orrery.sql.session.PlanningContext;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementPlanner.IndexExpression;
import org.orrery.sql.session.StatementPlanner.TypeReference;
import org.orrery.sql.session.StatementPlanner.WrittenExpressions;
import org.orrery.sql.session.TypeFinder;
import org.orrery.sql.table.ChunkLayout;
import org.orrery.sql.table.NewColumns;
import org.orrery.sql.table.RetypedField;
import org.orrery.sql.table.RowChecks;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.timeseries.hypertable.TimeDimension;
import org.orrery.storage.api.DuplicateKey;

/**
 * The ALTER COLUMN … TYPE actions of one statement. A change that keeps the stored values is a
 * change of the catalog; any other puts the table's rows, converted, into a new storage, once for
 * all columns.
 */
final class ColumnTypeChange {

  /** A column before and after; {@code using} is null where the old value is cast. */
  private record Change(ColumnEntry before, ColumnEntry after, @Nullable Expression using) {}

  private final Alteration alteration;
  private final SessionAccess session;

  ColumnTypeChange(Alteration alteration) {
    this.alteration = alteration;
    this.session = alteration.session();
  }

  /** Whether the USING of another column reads a column, which must stay until then. */
  static boolean convertsFrom(List<AlterTableCommand> commands, String column) {
    boolean isRead = false;
    for (AlterTableCommand command : commands) {
      if (command instanceof AlterColumnType change) {
        if (change.column().equals(column)) {
          return false;
        }
        isRead |= change.using() != null && ColumnReferences.of(change.using()).contains(column);
      }
    }
    return isRead;
  }

  /** Changes the columns in the table and in its children. */
  void run(List<AlterColumnType> commands) {
    List<TableEntry> tree = alteration.tree();
    Set<String> seen = new HashSet<>();
    for (AlterColumnType command : commands) {
      refuseInherited(tree, command.column());
      if (!seen.add(command.column())) {
        throw OrreryException.notSupported(
            "cannot alter type of column \"%s\" twice", command.column());
      }
    }
    var changes = new ArrayList<List<Change>>();
    for (TableEntry table : tree) {
      changes.add(commands.stream().map(command -> change(table, command)).toList());
    }
    if (alteration.skipsChildren()) {
      throw Alteration.invalid(
          "type of inherited column \""
              + commands.getFirst().column()
              + "\" must be changed in child tables too");
    }
    for (int i = 0; i < tree.size(); i++) {
      try {
        TableEntry table = alteration.current(tree.get(i));
        List<IndexEntry> invalid = builtAnew(table, changes.get(i));
        apply(table, changes.get(i));
        invalid.forEach(index -> new IndexCommands(session).repair(table, index.oid(), false));
      } catch (OrreryException e) {
        // The expressions that fail here come from the catalog.
        throw e.at(OrreryException.NO_POSITION);
      }
    }
  }

  /** The invalid indexes that become valid: all if values change, else those of the columns. */
  private List<IndexEntry> builtAnew(TableEntry table, List<Change> changes) {
    return session.catalog().invalidIndexes(table.oid()).stream()
        .filter(
            index ->
                changes.stream()
                    .anyMatch(each -> !keepsValues(each) || reads(table, index, each.before())))
        .toList();
  }

  /** A column changes only together with all columns that it is inherited from. */
  private void refuseInherited(List<TableEntry> tree, String name) {
    Set<Integer> oids = tree.stream().map(TableEntry::oid).collect(Collectors.toSet());
    for (TableEntry table : tree) {
      for (TableEntry parent : TableTree.parents(session.catalog(), table)) {
        if (!oids.contains(parent.oid()) && parent.column(name) != null) {
          String of = table.equals(tree.getFirst()) ? "" : " of relation \"" + table.name() + "\"";
          throw Alteration.invalid("cannot alter inherited column \"" + name + "\"" + of);
        }
      }
    }
  }

  private Change change(TableEntry table, AlterColumnType alter) {
    Expression using = alter.using();
    SqlType given =
        using == null ? null : session.planner().transformType(table, using, session.planning());
    ColumnEntry column = ColumnCommands.column(table, alter.column());
    if (using != null && column.isGenerated()) {
      throw OrreryException.of(
              SqlState.INVALID_COLUMN_DEFINITION,
              "cannot specify USING when altering type of generated column")
          .withDetail("Column \"" + column.name() + "\" is a generated column.");
    }
    PartitionBounds.requireFree(session.catalog(), table, column, "alter");
    TypeReference type = type(alter);
    NewColumns.checkType(column.name(), type.type());
    if (table.hypertable() != null) {
      refuse(table, table.hypertable(), column, type.type());
    }
    int collation = collation(alter, type.type());
    if (ForeignTableEntry.isOne(session.catalog(), table)) {
      // It has no rows to convert.
      using = new Expression.NullLiteral(OrreryException.NO_POSITION);
    } else if (given != BuiltinTypes.UNKNOWN
        && !session
            .planner()
            .isAssignable(given == null ? column.type() : given, type.type(), session.planning())) {
      throw notCastable(column, type, using != null);
    }
    return new Change(
        column,
        column
            .withType(type.type(), type.typmod())
            .withCollation(collation)
            .withDimensions(alter.type().arrayBounds().size()),
        using);
  }

  private int collation(AlterColumnType alter, SqlType type) {
    return OrreryException.withoutPosition(
        () ->
            ColumnCollations.declared(
                session.catalog(), session.searchPath(), type, alter.collation()));
  }

  private TypeReference type(AlterColumnType alter) {
    try {
      TypeReference type = session.planner().type(alter.type(), session.planning());
      TypeFinder.use(session, type.type());
      return type;
    } catch (OrreryException e) {
      throw e.at(OrreryException.NO_POSITION);
    }
  }

  private static OrreryException notCastable(
      ColumnEntry column, TypeReference type, boolean hasUsing) {
    OrreryException error =
        notCastable(hasUsing ? "result of USING clause for column" : "column", column, type.type());
    if (column.isGenerated()) {
      return error;
    }
    return error.withHint(
        hasUsing
            ? "You might need to add an explicit cast."
            : "You might need to specify \"USING %s::%s\"."
                .formatted(
                    Deparser.identifier(column.name()),
                    TypeNames.format(type.type(), type.typmod())));
  }

  private static OrreryException notCastable(String what, ColumnEntry column, SqlType type) {
    return OrreryException.of(
        SqlState.DATATYPE_MISMATCH,
        "%s \"%s\" cannot be cast automatically to type %s",
        what,
        column.name(),
        TypeNames.format(type, Typmods.NONE));
  }

  private void apply(TableEntry table, List<Change> changes) {
    boolean keepsRows =
        changes.stream().allMatch(each -> keepsValues(each) && keepsDerived(table, each));
    var change = new CatalogChange(session.catalog());
    TableEntry changed = table.nextVersion();
    for (Change each : changes) {
      field(table, each.before()).refuseDependents();
      requireDefaultFits(table, each.after());
      changed = changed.withColumn(keepsRows ? each.after() : each.after().withMissing(null));
      SequenceEntry identity = new SequenceCommands(session).lockedIdentity(table, each.before());
      if (identity != null) {
        SqlType type = TableDefinition.declared(session.catalog(), each.after());
        change.put(new SequenceCommands(session).with(identity, type, SequenceOptions.NONE, false));
      }
    }
    ColumnCommands.requireRowTypeUnused(session.catalog(), table);
    StoredTexts texts = withOperatorsAnew(changes);
    changed = (TableEntry) texts.edited(changed);
    List<IndexEntry> indexes = new ArrayList<>();
    for (IndexEntry index : session.catalog().allIndexes(table.oid())) {
      boolean isConcerned = changes.stream().anyMatch(each -> reads(table, index, each.before()));
      indexes.add(isConcerned ? retyped(changed, (IndexEntry) texts.edited(index)) : index);
    }
    TableEntry after =
        session.planner().typed(changed, WrittenExpressions.NONE, session.planning());
    if (keepsRows) {
      // The values are the same, but expressions have gained or lost casts.
      indexes.stream()
          .filter(index -> !index.isPlain() && !index.equals(session.catalog().index(index.oid())))
          .forEach(change::put);
      session.apply(change.put(after));
    } else {
      EventTriggers.of(session).rewriting(table, EventTriggers.TYPE_CHANGED);
      indexes.forEach(index -> change.put(new StoredKeyChoice(session).keyedAnew(after, index)));
      rewrite(table, after, changes, change);
    }
    StorageSettingsEntry settings = session.catalog().storageSettings(table.oid());
    if (settings != null) {
      List<Integer> numbers = changes.stream().map(each -> each.after().number()).toList();
      List<ExtendedStatistics> statistics =
          ((StorageSettingsEntry) texts.edited(settings))
              .statistics().stream()
                  .map(
                      each ->
                          Collections.disjoint(each.read(), numbers) ? each : retyped(after, each))
                  .toList();
      session.put(
          settings.withStatistics(statistics).withAnalysis(settings.analysis().without(numbers)));
    }
    for (Change each : changes) {
      new ColumnStorage(session).change(after, each.after(), said -> said.stored("", ""));
      alteration.add(
          Alteration.Pass.OTHER_CONSTRAINTS,
          () -> {
            new ForeignKeyCommands(session).recheck(after, each.after());
            field(after, each.after()).recheckOthers();
          });
    }
  }

  /** Unties the operators in texts from the extensions whose types the columns give up. */
  private StoredTexts withOperatorsAnew(List<Change> changes) {
    Set<List<String>> qualifiers = new HashSet<>();
    for (Change each : changes) {
      AvailableExtension extension = AvailableExtension.ofType(each.before().type().oid());
      if (extension != null && each.before().type() != each.after().type()) {
        qualifiers.add(List.of(OidNames.PREFIX + extension.sqlName()));
      }
    }
    var names =
        new NamesInQuery() {
          @Override
          public OperatorName operator(OperatorName written) {
            return qualifiers.contains(written.schema())
                ? new OperatorName(List.of(), written.symbol())
                : written;
          }
        };
    return new StoredTexts(session.catalog(), _ -> names);
  }

  private void requireDefaultFits(TableEntry table, ColumnEntry column) {
    List<ColumnEntry> columns =
        table.columns().stream()
            .map(each -> each.number() == column.number() ? column : each.asGenerated(null))
            .toList();
    // Without the table's OID, so that its indexes are left out.
    var alone =
        new TableEntry(
            0,
            table.schemaOid(),
            table.name(),
            table.ownerOid(),
            0,
            1,
            columns,
            table.lastColumnNumber(),
            List.of(),
            null);
    try {
      session.planner().tableExpressions(alone, session.planning());
    } catch (OrreryException e) {
      throw e.state() == SqlState.DATATYPE_MISMATCH
          ? notCastable(
              (column.isGenerated() ? "generation expression" : "default") + " for column",
              column,
              column.type())
          : e;
    }
  }

  private void rewrite(
      TableEntry before, TableEntry changed, List<Change> changes, CatalogChange change) {
    long storage = session.tables().catalog().allocateOids(1);
    TableEntry after = changed.withStorage(storage);
    PhysicalPlan rows = rows(before, after, changes);
    ChunkLayout chunks = ChunkLayout.of(session, before);
    if (before.hypertable() != null && TableRows.exist(session, before)) {
      // Older snapshots fail, so that no dump lacks the rows.
      session.transaction().bequeath(before.storageId(), storage, false);
    }
    session.apply(change.put(after).createStorage(storage).dropStorage(before.storageId()));
    boolean becomesDays =
        changes.stream()
            .anyMatch(
                each ->
                    isTimeOf(before, each.before()) && each.after().type() == BuiltinTypes.DATE);
    if (!becomesDays || chunks.holdsWholeDays()) {
      chunks.restore(session, after);
    }
    var checks = new RowChecks(session);
    try {
      // Generated columns keep their values, which are converted like all others.
      TableTarget target = TableRows.target(session, after, _ -> false);
      TableRows.refill(session, before, target, rows, changes.stream().allMatch(this::keepsValues));
    } catch (OrreryException e) {
      if (e.getCause() instanceof DuplicateKey duplicate) {
        throw notUnique(e, duplicate);
      }
      ErrorSubject subject = e.state() == SqlState.NOT_NULL_VIOLATION ? e.subject() : null;
      String column = subject == null ? null : subject.column();
      throw column == null ? e : checks.nulls(after, ColumnCommands.column(after, column));
    }
    changes.forEach(each -> checks.domain(after, each.after()));
    after.checks().stream()
        .filter(TableEntry.CheckEntry::isValidated)
        .filter(
            check ->
                changes.stream().anyMatch(each -> reads(after, check.conditionSql(), each.after())))
        .forEach(check -> checks.check(after, check));
    checkUnenforcedKeys(after, changes);
  }

  /** Storage took the rows without asking deferrable keys, chunks' own keys and EXCLUDE. */
  private void checkUnenforcedKeys(TableEntry table, List<Change> changes) {
    var indexes = new ArrayList<>(session.catalog().indexes(table.oid()));
    indexes.addAll(ChunkIndexes.checkedOfChunks(session.catalog(), table.oid()));
    for (IndexEntry index : indexes) {
      if (index.exclusion() != null
          && changes.stream().anyMatch(each -> reads(table, index, each.after()))) {
        ReferentialIntegrity.of(session).validate(index);
      }
    }
  }

  /** Words a duplicate among the converted rows as a failure to build the index. */
  private OrreryException notUnique(OrreryException error, DuplicateKey duplicate) {
    IndexEntry index = session.catalog().index(duplicate.indexOid());
    if (index == null) {
      return error;
    }
    String detail = error.detail();
    OrreryException worded =
        OrreryException.of(
                SqlState.UNIQUE_VIOLATION, "could not create unique index \"%s\"", index.name())
            .withDetail(
                detail == null
                    ? "Duplicate keys exist."
                    : detail.replaceFirst("already exists\\.$", "is duplicated."));
    ErrorSubject subject = error.subject();
    return subject == null ? worded : worded.about(subject);
  }

  private static boolean isTimeOf(TableEntry table, ColumnEntry column) {
    TableEntry.Hypertable hypertable = table.hypertable();
    return hypertable != null && hypertable.timeColumn() == column.number();
  }

  /** Whether an index is defined anew, and so checked again, when a column changes its type. */
  private static boolean reads(TableEntry table, IndexEntry index, ColumnEntry column) {
    return index.columns().contains(column.number())
        || Stream.concat(
                index.keys().stream().map(IndexEntry.Key::expressionSql),
                Stream.ofNullable(index.predicateSql()))
            .filter(Objects::nonNull)
            .anyMatch(sql -> reads(table, sql, column));
  }

  /** Whether an expression reads a column. A name that is no column's is the whole row. */
  private static boolean reads(TableEntry table, String sql, ColumnEntry column) {
    Expression expression = ExpressionSql.parse(sql);
    return ColumnReferences.hasStar(expression)
        || ColumnReferences.of(expression).stream()
            .anyMatch(name -> name.equals(column.name()) || table.column(name) == null);
  }

  /** An index as it is over the changed table, whose types it must be able to order. */
  private IndexEntry retyped(TableEntry after, IndexEntry index) {
    var keys = new ArrayList<IndexEntry.Key>();
    for (IndexEntry.Key key : index.keys()) {
      IndexExpression typed =
          key.expressionSql() == null ? null : retyped(after, key.expressionSql(), false);
      SqlType type = typed == null ? after.column(key.column()).type() : typed.type();
      IndexEntry.Key changed = typed == null ? key : key.withExpression(typed.sql(), type);
      if (!SortKeys.isCollatable(type) && !key.isBySortKey()) {
        changed = changed.withoutCollation();
      }
      keys.add(IndexDefinition.withClassFor(session.catalog(), index, changed, type));
    }
    String predicate = index.predicateSql();
    return index.withKeys(keys, predicate == null ? null : retyped(after, predicate, true).sql());
  }

  private ExtendedStatistics retyped(TableEntry after, ExtendedStatistics statistics) {
    return statistics.withExpressions(
        sql ->
            session
                .planner()
                .statisticsExpression(
                    after, ExpressionSql.parse(sql), session.planning().ofCatalog()));
  }

  private IndexExpression retyped(TableEntry after, String sql, boolean isPredicate) {
    return session
        .planner()
        .indexExpression(
            after, ExpressionSql.parse(sql), isPredicate, session.planning().ofCatalog());
  }

  private RetypedField field(TableEntry table, ColumnEntry column) {
    return new RetypedField(
        session, ObjectAddress.column(table.oid(), column.number()), column.name());
  }

  /** A time column may become one of another type of time; converted chunks keep their types. */
  private void refuse(
      TableEntry table, TableEntry.Hypertable hypertable, ColumnEntry column, SqlType type) {
    if (session.catalog().compressedChunks().stream()
        .anyMatch(chunk -> chunk.tableOid() == table.oid())) {
      throw OrreryException.notSupported(
          "operation not supported on hypertables that have columnstore enabled");
    }
    for (TableEntry.Dimension dimension : hypertable.dimensions()) {
      if (dimension.column() != column.number()) {
        continue;
      }
      if (dimension.isSpace() || dimension.function() != null) {
        throw OrreryException.of(
            SqlState.TS_OPERATION_NOT_SUPPORTED,
            "cannot change the type of a %s",
            dimension.isSpace()
                ? "hash-partitioned column"
                : "column with a custom partitioning function");
      }
      // Only the ranges of the first dimension are converted between days and microseconds.
      boolean keepsRanges =
          isTimeOf(table, column)
              || (column.type() == BuiltinTypes.DATE) == (type == BuiltinTypes.DATE);
      if (!keepsRanges || !TimeDimension.isConvertible(column.type(), type, dimension.interval())) {
        throw OrreryException.notSupported(
            "cannot change data type of hypertable column \"%s\" from %s to %s",
            column.name(),
            TypeNames.format(column.type(), Typmods.NONE),
            TypeNames.format(type, Typmods.NONE));
      }
    }
  }

  /** Whether all stored values are values of the new type as they are. */
  private boolean keepsValues(Change change) {
    ColumnEntry before = change.before();
    ColumnEntry after = change.after();
    if (!isOwnValue(change.using(), after)
        || (after.domainOid() != 0 && after.domainOid() != before.domainOid())) {
      return false;
    }
    Set<SqlType> texts = Set.of(BuiltinTypes.TEXT, BuiltinTypes.VARCHAR, BuiltinTypes.CITEXT);
    boolean isAlike =
        before.type().equals(after.type())
            || (texts.contains(before.type()) && texts.contains(after.type()))
            || isSameTimeInUtc(before, after);
    return isAlike && isWider(after.type(), after.typmod(), before.typmod());
  }

  /** Whether what the table has computed or checked by the former type holds for the new one. */
  private boolean keepsDerived(TableEntry table, Change change) {
    ColumnEntry before = change.before();
    ColumnEntry after = change.after();
    boolean changesZone = before.type() != after.type() && isSameTimeInUtc(before, after);
    boolean changesOrder =
        before.collationOid() != after.collationOid()
            || (before.type() == BuiltinTypes.CITEXT) != (after.type() == BuiltinTypes.CITEXT);
    if (!changesZone && !changesOrder) {
      return !isKeyLosingWidth(table, before, after);
    }
    var indexes = new ArrayList<>(session.catalog().allIndexes(table.oid()));
    indexes.addAll(ChunkIndexes.checkedOfChunks(session.catalog(), table.oid()));
    return (changesOrder || before.missingText() == null)
        && table.checks().stream().noneMatch(check -> reads(table, check.conditionSql(), before))
        && indexes.stream()
            .noneMatch(index -> reads(table, index, before) && (changesOrder || !index.isPlain()));
  }

  /** Padded texts of one width are equal by their bytes; without it, a unique index needs keys. */
  private boolean isKeyLosingWidth(TableEntry table, ColumnEntry before, ColumnEntry after) {
    return after.type() == BuiltinTypes.BPCHAR
        && after.typmod() != before.typmod()
        && session.catalog().allIndexes(table.oid()).stream()
            .anyMatch(index -> index.isUnique() && index.columns().contains(after.number()));
  }

  /**
   * Whether a column only gains or loses its time zone, in a session where both types mean the same
   * instants.
   */
  private boolean isSameTimeInUtc(ColumnEntry before, ColumnEntry after) {
    Set<SqlType> times = Set.of(BuiltinTypes.TIMESTAMP, BuiltinTypes.TIMESTAMPTZ);
    ZoneOffsets zone = session.planning().evaluation().format().timeZone();
    return times.contains(before.type())
        && times.contains(after.type())
        && zone.isFixed()
        && zone.offsetSeconds(0) == 0;
  }

  /** Whether a modifier leaves all values of a type as they are that a former one allowed. */
  private static boolean isWider(SqlType type, int typmod, int former) {
    if (typmod == former || typmod == Typmods.NONE) {
      return true;
    }
    if (type.isDefined()) {
      return false;
    }
    return switch (type.name()) {
      case "varchar", "varbit" -> former != Typmods.NONE && former <= typmod;
      case "numeric" ->
          former != Typmods.NONE
              && Typmods.numericScale(former) == Typmods.numericScale(typmod)
              && Typmods.numericPrecision(former) <= Typmods.numericPrecision(typmod);
      case "time", "timetz", "timestamp", "timestamptz" ->
          typmod >= (former == Typmods.NONE ? Typmods.TIME_PRECISION_MAX : former);
      case "interval" ->
          former != Typmods.NONE
              && IntervalTypmods.range(former) == IntervalTypmods.range(typmod)
              && IntervalTypmods.precision(former) <= IntervalTypmods.precision(typmod);
      default -> false;
    };
  }

  /** Whether USING says no more than its absence does: the column, maybe cast to its new type. */
  private boolean isOwnValue(@Nullable Expression using, ColumnEntry column) {
    if (using instanceof Expression.TypeCast cast) {
      TypeReference type = session.planner().type(cast.type(), session.planning());
      return type.type().equals(column.type())
          && type.typmod() == column.typmod()
          && isOwnValue(cast.operand(), column);
    }
    return using == null
        || (using instanceof Expression.ColumnRef reference
            && !reference.star()
            && reference.names().equals(List.of(column.name())));
  }

  /** The table's rows with the columns' values converted as an INSERT converts them. */
  private PhysicalPlan rows(TableEntry before, TableEntry after, List<Change> changes) {
    var names = new ArrayList<String>();
    before.columns().forEach(each -> names.add(Deparser.identifier(each.name())));
    var values = new ArrayList<>(names);
    for (Change each : changes) {
      if (each.using() != null) {
        values.set(
            names.indexOf(Deparser.identifier(each.before().name())),
            Deparser.expression(each.using()));
      }
    }
    // The table of the new type under a name of its own, for the planner alone.
    int oid = (int) session.tables().catalog().allocateOids(1);
    TableEntry renamed =
        new TableEntry(
            oid,
            after.schemaOid(),
            "pg_temp_" + Integer.toUnsignedString(oid),
            after.ownerOid(),
            after.storageId(),
            after.version(),
            after.columns().stream()
                .map(each -> each.withNotNull(false).asGenerated(null))
                .toList(),
            after.lastColumnNumber(),
            List.of(),
            null);
    var checks = new RowChecks(session);
    String sql =
        "INSERT INTO "
            + checks.name(renamed)
            + " ("
            + String.join(", ", names)
            + ") SELECT "
            + String.join(", ", values)
            + " FROM "
            + checks.own(before);
    var catalog = new CatalogChange(session.catalog()).put(renamed).appliedTo(session.catalog());
    PlanningContext context = session.planning().with(catalog).as(RowReader.SERVER);
    if (PgParser.parse(sql).getFirst().statement() instanceof PreparableStatement insert
        && session.authorizeCalls(session.planner().plan(insert, List.of(), context)).plan()
            instanceof Modify modify) {
      return modify.input();
    }
    throw Invariant.broken("not an INSERT: " + sql);
  }
}
