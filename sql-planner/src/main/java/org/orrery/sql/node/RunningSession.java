package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.MachineFiles;
import org.orrery.base.setting.SessionSettings;
import org.orrery.base.setting.SettingSource;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.SqlType;
import org.orrery.sql.cagg.InvalidationLog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.command.CommandRunner;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.command.maintenance.TruncateCommand;
import org.orrery.sql.dump.DumpLoading;
import org.orrery.sql.dump.DumpedCatalog;
import org.orrery.sql.dump.LoadedChanges;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.SpillFiles;
import org.orrery.sql.function.RandomNumbers;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.largeobject.LargeObjects;
import org.orrery.sql.node.transaction.PlanLocks;
import org.orrery.sql.node.transaction.PlanLocks.Run;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.parser.Dialect;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.pgcatalog.SessionStatement;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.reference.ReferentialIntegrity;
import org.orrery.sql.role.Acting;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.routine.CallCommand;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.routine.event.EventTriggers;
import org.orrery.sql.routine.plpgsql.PlpgsqlBody;
import org.orrery.sql.routine.trigger.TriggerConditions;
import org.orrery.sql.session.Given;
import org.orrery.sql.session.JobControl;
import org.orrery.sql.session.PlanBasis;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.PlanningContext;
import org.orrery.sql.session.RerunPoint;
import org.orrery.sql.session.RoleSwitch;
import org.orrery.sql.session.SavedCatalog;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementPlanner;
import org.orrery.sql.session.StatementRunner;
import org.orrery.sql.session.TemporaryTables;
import org.orrery.sql.session.Variables;
import org.orrery.sql.statistics.FileUse;
import org.orrery.sql.statistics.SessionProgress;
import org.orrery.sql.statistics.TransactionCounters;
import org.orrery.sql.table.AlteredTables;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.lock.SessionLocks;

/** The session as commands and functions see it. */
final class RunningSession implements SessionAccess {

  private final OwnPlans ownPlans = new OwnPlans();
  private final PlanLocks planLocks;
  private final PlanBases planBases;
  private final SqlSession session;
  private final SessionTransaction transaction;
  private final ReferentialIntegrity integrity;
  private final InvalidationLog invalidations;
  private final StatementRunner runner;
  private final Routines routines;
  private final EventTriggers eventTriggers = new EventTriggers(this);
  private final TriggerConditions conditions = new TriggerConditions(this);
  private final SessionFormats formats;
  private final SessionIdentity identity;
  private final SearchPaths searchPaths;
  private final TemporaryTables temporaryTables = new TemporaryTables(this);
  private final RandomNumbers randomNumbers;
  private final SpillFiles files;
  private final SessionProgress progress = new SessionProgress();
  private @Nullable StatementContext statement;
  private Given given = Given.NOTHING;

  RunningSession(SqlSession session, SessionTransaction transaction) {
    this.session = session;
    this.transaction = transaction;
    this.identity =
        new SessionIdentity(
            session.settings(), transaction.catalog(), session.client().processId());
    this.searchPaths = new SearchPaths(identity);
    this.planLocks = new PlanLocks(this, transaction);
    this.integrity =
        new ReferentialIntegrity(this, transaction.deferred(), session.node().announcedRows());
    this.invalidations = new InvalidationLog(this, transaction.changedRanges());
    this.runner = new RoutineStatements(session, transaction);
    this.routines = new Routines(this, PlpgsqlBody::of);
    this.formats =
        new SessionFormats(
            session.settings(),
            new CatalogNames(
                this::catalog,
                this::searchPath,
                this::permissions,
                () -> settings().isOn("quote_all_identifiers")));
    this.planBases = new PlanBases(session.settings(), formats);
    this.randomNumbers = new RandomNumbers(session.node().rng());
    this.files = session.node().memory().files().part();
    session.settings().guardIdentity((name, value) -> RoleSwitch.check(this, name, value));
    session.settings().askRights(identity::maySet);
  }

  SessionIdentity identity() {
    return identity;
  }

  /** What {@code random()} gives. */
  RandomNumbers randomNumbers() {
    return randomNumbers;
  }

  /** A statement begins. */
  void newStatement(long statementMicros) {
    session.portals().settleTypes(transaction);
    renew(statementMicros);
  }

  private void renew(long statementMicros) {
    identity.updateSuperuser();
    long transactionMicros = transaction.startMicros();
    FormatSettings format = formats.at(transactionMicros);
    statement =
        statement == null
            ? StatementContext.first(session, format, transactionMicros, statementMicros)
            : statement.next(format, transactionMicros, statementMicros);
  }

  @Override
  public @Nullable Acting acting() {
    return identity.acting();
  }

  @Override
  public <T> T actingAs(int roleOid, Acting.Reason reason, Supplier<T> work) {
    Acting before = identity.acting();
    boolean isMaintenance = reason == Acting.Reason.MAINTENANCE;
    Runnable settingsBack = isMaintenance ? settings().keep() : () -> {};
    int portalMark = session.portals().mark();
    identity.act(Acting.within(before, roleOid, reason));
    try {
      return work.get();
    } finally {
      identity.act(before);
      session.portals().leaveFrom(portalMark);
      settingsBack.run();
      if (isMaintenance) {
        refresh();
      }
    }
  }

  /** Settings may have changed within the statement. */
  void refresh() {
    renew(session.statementMicros());
    session.activityReport().settingsChanged();
  }

  /** The running statement. */
  StatementContext statement() {
    return Objects.requireNonNull(statement, "no statement runs");
  }

  /** An execution with parameters. */
  ExecutionContext execution(List<@Nullable Object> parameters) {
    return execution(parameters, snapshot());
  }

  @Override
  public ExecutionContext execution(List<@Nullable Object> parameters, Snapshot snapshot) {
    return execution(parameters, transaction(), snapshot);
  }

  @Override
  public ExecutionContext executionOfValues(List<@Nullable Object> parameters) {
    return execution(parameters, null, new Snapshot(0, 0));
  }

  private ExecutionContext execution(
      List<@Nullable Object> values, @Nullable Transaction in, Snapshot snapshot) {
    return new ExecutionContext(
        statement(),
        tables(),
        in,
        snapshot,
        values.toArray(),
        session.node().scheduler(),
        memory());
  }

  /** The memory of one more query, as the session's settings limit it. */
  QueryMemory memory() {
    long fileKilobytes = settings().number("temp_file_limit");
    files.limit(fileKilobytes < 0 ? fileKilobytes : fileKilobytes << 10);
    boolean isChosen = settings().value("work_mem").source() != SettingSource.DEFAULT;
    long workBytes = isChosen ? settings().number("work_mem") << 10 : Long.MAX_VALUE;
    return session.node().memory().query(workBytes, settings().real("hash_mem_multiplier"), files);
  }

  /** What the session's temporary files that are gone have been used for. */
  FileUse fileUse() {
    return files.use();
  }

  @Override
  public SessionProgress progress() {
    return progress;
  }

  /** How the session's statements are read. */
  Dialect dialect() {
    return planBases.settings().dialect();
  }

  /**
   * Takes the parameters of a utility statement: queries that are part of it, which say nothing of
   * parameters, have these.
   *
   * @return the parameters of the statement around it
   */
  Given give(Given parameters) {
    Given around = given;
    given = parameters;
    return around;
  }

  /** The parameters of the running utility statement, whose query is planned. */
  List<@Nullable Object> given() {
    return given.values().get();
  }

  @Override
  public TemporaryTables temporaryTables() {
    return temporaryTables;
  }

  @Override
  public <T> T part(Class<T> type) {
    if (type.isInstance(eventTriggers)) {
      return type.cast(eventTriggers);
    }
    if (type == LargeObjects.class) {
      return type.cast(session.largeObjects());
    }
    if (type.isInstance(invalidations)) {
      return type.cast(invalidations);
    }
    return type.cast(
        type == Routines.class
            ? routines
            : type == TriggerConditions.class ? conditions : integrity);
  }

  @Override
  public void finishLoading() {
    if (DumpedCatalog.isLoading(catalog())) {
      boolean _ = new DumpLoading(planning().evaluation()).endUnasked();
    }
  }

  @Override
  public JobControl jobs() {
    return session.node().jobs();
  }

  @Override
  public void run(Statement command) {
    if (command instanceof UtilityStatement.Call call) {
      new CallCommand(this).run(call);
    } else {
      String _ = new CommandRunner(this).run(command, true);
    }
  }

  ReferentialIntegrity integrity() {
    return integrity;
  }

  /** What must be done and hold before the transaction commits. */
  void beforeCommit() {
    do {
      integrity.checkDeferred();
    } while (session.portals().keepHeld());
    temporaryTables.beforeCommit(
        table -> new Drops(this).dropSilently(ObjectAddress.of(table)),
        table -> new TruncateCommand(this).empty(table));
    invalidations.write();
    JobStore.announceWrites(this, counters()::hasWritten);
  }

  @Override
  public void logChangesBeforeRefresh(int sourceOid) {
    invalidations.writeBeforeRefresh(sourceOid);
  }

  @Override
  public boolean mayCommit() {
    return !transaction.isBlock() && !routines.isAtomic() && !transaction.hasInner();
  }

  @Override
  public boolean isAlone() {
    return !transaction.outlastsStatement()
        && !transaction.hasEarlierStatements()
        && !routines.isRunning();
  }

  @Override
  public void refuseHandlers(String command) {
    if (!transaction.isBlock() && !routines.isAtomic() && transaction.hasInner()) {
      refuseBlock(command);
    }
  }

  @Override
  public void refuseBlock(String command) {
    if (transaction.isBlock() || transaction.hasInner() || routines.isAtomic()) {
      throw notAlone(command);
    }
  }

  @Override
  public OrreryException notAlone(String command) {
    return OrreryException.of(
        SqlState.ACTIVE_SQL_TRANSACTION,
        routines.isAtomic() && !transaction.isBlock() && !transaction.hasInner()
            ? "%s cannot be executed from a function"
            : "%s cannot run inside a transaction block",
        command);
  }

  @Override
  public StatementRunner runner() {
    return runner;
  }

  Routines routines() {
    return routines;
  }

  @Override
  public void nextTransaction() {
    nextTransaction(true);
  }

  /** Ends the implicit transaction one way or the other and starts another. */
  void nextTransaction(boolean isCommitted) {
    if (isCommitted) {
      transaction.commit(this::beforeCommit);
    } else {
      transaction.rollback();
    }
    transaction.races().forgetWritten();
    session.beginNextTransaction();
    transaction.modes().markRun();
    refresh();
  }

  @Override
  public CatalogValue catalog() {
    return transaction.catalog().current();
  }

  @Override
  public SearchPath searchPath() {
    return searchPaths.current(catalog(), planBasis(), temporaryTables.schema());
  }

  @Override
  public SessionLocks locks() {
    return session.locks();
  }

  @Override
  public PlannedStatement plan(
      PreparableStatement query, List<@Nullable SqlType> parameterTypes, RowReader reader) {
    List<@Nullable SqlType> types = typesOr(parameterTypes);
    if (reader.equals(RowReader.SERVER)) {
      // Indexes are made of materialized views before these have rows.
      return planLocks.locked(
          () -> planner().plan(query, types, planning().as(reader).ofCatalog()), Run.ANY);
    }
    Variables names = parameterTypes.isEmpty() ? given.names() : null;
    return locked(() -> planner().plan(query, types, planning().as(reader).with(names)));
  }

  @Override
  public PlannedStatement planOwn(String sql, List<SqlType> parameterTypes) {
    return ownPlans.of(this, sql, parameterTypes);
  }

  @Override
  public PlannedStatement planStored(
      PreparableStatement query, List<@Nullable SqlType> types, RowReader reader) {
    return locked(() -> planner().plan(query, types, planning().as(reader).ofCatalog()));
  }

  @Override
  public PlannedStatement planCursor(
      PreparableStatement query, List<@Nullable SqlType> parameterTypes) {
    List<@Nullable SqlType> types = typesOr(parameterTypes);
    return locked(() -> planner().plan(query, types, planning().with(given.names()).forCursor()));
  }

  @Override
  public PlannedStatement planView(SelectStatement query) {
    Supplier<PlanningContext> in =
        () -> planning().as(RowReader.SERVER).with(given.names()).forDefinition();
    return planLocks.locked(() -> planner().plan(query, typesOr(List.of()), in.get()), Run.ANY);
  }

  private List<@Nullable SqlType> typesOr(List<@Nullable SqlType> parameterTypes) {
    return parameterTypes.isEmpty() ? new ArrayList<>(given.types()) : parameterTypes;
  }

  /** A plan whose relations are locked and have not changed since it was made. */
  PlannedStatement locked(Supplier<PlannedStatement> plans) {
    return planLocks.populated(plans, Run.ANY);
  }

  PlanLocks planLocks() {
    return planLocks;
  }

  @Override
  public TableAccess tables() {
    return session.node().tables();
  }

  @Override
  public MachineFiles machineFiles() {
    return session.node().machineFiles();
  }

  @Override
  public Transaction transaction() {
    return transaction.storage();
  }

  @Override
  public long writerId() {
    return transaction.numbers().id();
  }

  @Override
  public Snapshot snapshot() {
    return transaction.snapshot();
  }

  @Override
  public String exportSnapshot() {
    return transaction.exportSnapshot();
  }

  @Override
  public List<SessionStatement> statements() {
    return session.shownStatements();
  }

  @Override
  public SessionSettings settings() {
    return session.settings();
  }

  @Override
  public RoleEntry currentRole() {
    return identity.currentRole();
  }

  @Override
  public Permissions permissions() {
    return identity.rights().permissions();
  }

  @Override
  public PlannedStatement authorize(PlannedStatement plan) {
    identity.rights().check(plan.privileges());
    session.repetition().check(plan);
    LoadedChanges.before(this, plan);
    return plan;
  }

  @Override
  public @Nullable RoleEntry sessionRole() {
    return catalog().role(settings().identity(RoleSwitch.SESSION));
  }

  @Override
  public @Nullable RoleEntry loginRole() {
    return catalog().role(session.userOid());
  }

  @Override
  public CatalogValue catalogOf(DatabaseEntry database) {
    return session.node().catalog().current(database);
  }

  @Override
  public StatementPlanner planner() {
    return session.node().planner();
  }

  @Override
  public PlanningContext planning() {
    return new PlanningContext(catalog(), searchPath(), reader(), statement());
  }

  @Override
  public RerunPoint rerunPoint() {
    return transaction.rerunPoint();
  }

  TransactionCounters counters() {
    return transaction.counters();
  }

  private RowReader reader() {
    return new RowReader(
        identity.readerOid(),
        !planBases.settings().hasRowSecurity(),
        planBases.settings().isReplica());
  }

  @Override
  public PlanBasis planBasis() {
    return planBases.current(identity.currentOid());
  }

  @Override
  public ExecutionContext execution() {
    return execution(given());
  }

  @Override
  public void apply(CatalogChange change) {
    session.portals().beforeCatalogChange();
    eventTriggers.applying(change);
    transaction.apply(change);
    transaction().settleSchemas(schema -> AlteredTables.settled(this, schema));
  }

  @Override
  public boolean settle(Relation relation) {
    return transaction.catalog().isChanged() && AlteredTables.settle(this, relation);
  }

  @Override
  public @Nullable SavedCatalog savedCatalog() {
    return transaction.savedCatalog();
  }

  @Override
  public void afterCommit(Runnable action) {
    transaction.afterCommit(action);
  }

  /** Whether the transaction may write nothing. */
  boolean isReadOnly() {
    return transaction.modes().isReadOnly();
  }

  @Override
  public void checkWritable(String command) {
    if (transaction.modes().isReadOnly()) {
      throw OrreryException.of(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "cannot execute %s in a read-only transaction",
          command);
    }
  }

  @Override
  public void beforeRun(PlannedStatement plan) {
    if (transaction.modes().isReadOnly() && !plan.changesOnlyTemporary(catalog())) {
      if (plan.isWriting()) {
        checkWritable(plan.kind().command());
      }
      RowLock lock = plan.rowLock();
      if (lock != null) {
        checkWritable("SELECT " + lock.sql());
      }
    }
    if (plan.isWriting()) {
      session.portals().beforeWrite();
    }
  }

  @Override
  public long whileRunning(PlannedStatement query, LongSupplier rows) {
    List<PlannedStatement> running = session.portals().running();
    running.add(query);
    try {
      return rows.getAsLong();
    } finally {
      running.removeLast();
    }
  }

  @Override
  public void beforeChunksChange(int tableOid) {
    session.portals().beforeChunksChange(tableOid);
  }

  @Override
  public int processId() {
    return session.client().processId();
  }

  @Override
  public String temporarySchemaName() {
    return identity.temporarySchema();
  }
}
