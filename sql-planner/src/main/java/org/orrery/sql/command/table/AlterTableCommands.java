package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.Objects;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.sql.cagg.AggregateChanges;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.command.object.ForeignTableCommands;
import org.orrery.sql.command.object.RuleCommands;
import org.orrery.sql.command.role.Ownership;
import org.orrery.sql.command.role.PolicyCommands;
import org.orrery.sql.command.routine.TriggerCommands;
import org.orrery.sql.command.table.Alteration.Pass;
import org.orrery.sql.dump.DumpCleaning;
import org.orrery.sql.dump.DumpedCatalog;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.Constraint;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.chunk.ChunkEdits;
import org.orrery.sql.timeseries.columnstore.ColumnstoreOptions;
import org.orrery.storage.api.lock.LockMode;

/** ALTER TABLE, VIEW, INDEX and SEQUENCE with a list of actions. */
public final class AlterTableCommands {

  private final SessionAccess session;

  public AlterTableCommands(SessionAccess session) {
    this.session = session;
  }

  /** Runs the statement and returns its tag. */
  public String alter(AlterStatement.AlterTable alter) {
    if (alter.commands().getFirst() instanceof AlterTableCommand.DetachPartition detach
        && detach.concurrently()
        && session.mayCommit()
        && Names.find(session, alter.name()) instanceof TableEntry parent
        && session.permissions().mayLock(parent)) {
      session.awaitHolders(parent, LockMode.ACCESS_EXCLUSIVE);
    }
    if (Each.all(alter.commands(), AlterTableCommands::switchesAllTriggers)
        && Names.find(session, alter.name()) instanceof SystemRelation system
        && DumpedCatalog.isDumped(system)) {
      // pg_dump --disable-triggers does this to the extension's catalog, which has no triggers.
      session.permissions().requireOwner(system);
      return "ALTER " + alter.kind().sql();
    }
    NamedRelation target =
        NamedRelation.altered(
            session,
            alter.name(),
            alter.kind(),
            alter.ifExists(),
            AlterActions.lock(alter.commands()));
    if (target != null) {
      alter.commands().forEach(each -> AlterActions.require(target.kind(), target.name(), each));
      switch (target.relation()) {
        case TableEntry table -> alter(table, alter);
        case ViewEntry view -> alter.commands().forEach(each -> alterView(view.oid(), each, alter));
        case SequenceEntry sequence -> alter.commands().forEach(each -> alter(sequence, each));
        case ChunkRelation _ when new DumpCleaning(session).strips(alter) -> {
          // The chunk has them from its hypertable, of which the dump says the same.
        }
        case ChunkRelation chunk -> new ChunkCommands(session).alter(chunk, alter);
        case SystemRelation system -> throw Names.ofSystem(system);
        case null -> alter.commands().forEach(each -> alterIndex(alter.name(), each));
      }
    }
    return "ALTER " + alter.kind().sql();
  }

  private static boolean switchesAllTriggers(AlterTableCommand command) {
    return command instanceof AlterTableCommand.TriggerState state && state.name() == null;
  }

  /** Refuses to change a hypertable without its chunks. */
  static void refuseOnly(TableEntry table) {
    if (table.hypertable() != null) {
      throw OrreryException.notSupported("ONLY option not supported on hypertable operations");
    }
  }

  private void alterView(int oid, AlterTableCommand command, AlterStatement.AlterTable alter) {
    var view = (ViewEntry) Objects.requireNonNull(session.catalog().relation(oid));
    if (AggregateChanges.isAggregate(session.catalog(), view)) {
      throw AggregateChanges.viewCommand("ALTER " + alter.kind().sql());
    }
    switch (command) {
      case AlterTableCommand.RelationOptions options -> ViewOptions.alter(session, view, options);
      case AlterTableCommand.ColumnDefault change -> ViewOptions.alter(session, view, change);
      case AlterTableCommand.OwnerTo owner -> new Ownership(session).give(view, owner.owner());
      default -> throw alter.unsupported("this form of ALTER VIEW");
    }
  }

  private void alter(SequenceEntry sequence, AlterTableCommand command) {
    if (command instanceof AlterTableCommand.SetLogged change) {
      new StorageCommands(session).setLogged(sequence, change.logged());
    } else if (command instanceof AlterTableCommand.OwnerTo owner) {
      new Ownership(session).give(sequence, owner.owner());
    }
  }

  private void alterIndex(QualifiedName name, AlterTableCommand command) {
    IndexEntry index = Objects.requireNonNull(new ChunkEdits(session).findIndex(name));
    if (command instanceof AlterTableCommand.AttachPartition attach) {
      if (attach.bound() != null) {
        throw OrreryException.of(
            SqlState.INVALID_OBJECT_DEFINITION, "\"%s\" is not a partitioned table", index.name());
      }
      new InheritedKeys(session).attach(index, attach.partition());
    } else {
      new StorageCommands(session).alter(index, command);
    }
  }

  private static boolean isAboutPartition(AlterTableCommand command) {
    return command instanceof AlterTableCommand.AttachPartition
        || command instanceof AlterTableCommand.DetachPartition;
  }

  private void alter(TableEntry table, AlterStatement.AlterTable alter) {
    boolean isOnly =
        alter.only() && !(table.hypertable() != null && new DumpCleaning(session).strips(alter));
    if (isOnly) {
      refuseOnly(table);
    }
    if (Each.all(alter.commands(), AlterTableCommands::isAboutPartition)) {
      PendingWork.requireOnlyReads(session, table, "ALTER TABLE");
    } else {
      PendingWork.requireNone(session, table, "ALTER TABLE");
    }
    boolean isUnlogged = RelationStorageEntry.of(session.catalog(), table.oid()).isUnlogged();
    if (alter.commands().stream()
            .filter(AlterTableCommand.SetLogged.class::isInstance)
            .dropWhile(each -> ((AlterTableCommand.SetLogged) each).logged() != isUnlogged)
            .count()
        > 1) {
      throw OrreryException.notSupported("cannot change persistence setting twice");
    }
    if (alter.commands().stream()
            .filter(AlterTableCommand.SetAccessMethod.class::isInstance)
            .count()
        > 1) {
      throw OrreryException.notSupported("cannot have multiple SET ACCESS METHOD subcommands");
    }
    var alteration =
        new Alteration(session, table.oid(), isOnly, AlterActions.lock(alter.commands()));
    var types = new ArrayList<AlterTableCommand.AlterColumnType>();
    for (AlterTableCommand command : alter.commands()) {
      TypedTables.requireFree(session.catalog(), table, command);
      if (ForeignTableEntry.isOne(session.catalog(), table)) {
        ForeignTableCommands.check(table, command);
      }
      if (command instanceof AlterTableCommand.AlterColumnType change) {
        types.add(change);
      } else if (command instanceof AlterTableCommand.DropColumn drop) {
        boolean isConverted = ColumnTypeChange.convertsFrom(alter.commands(), drop.column());
        alteration.add(
            AlterActions.pass(drop), () -> new ColumnCommands(alteration).drop(drop, isConverted));
      } else if (command instanceof AlterTableCommand.AddConstraint add) {
        alteration.add(Pass.CONSTRAINTS, () -> addConstraint(alteration, add.constraint()));
      } else {
        alteration.add(AlterActions.pass(command), () -> run(alteration, command));
      }
    }
    if (!types.isEmpty()) {
      alteration.add(Pass.TYPES, () -> new ColumnTypeChange(alteration).run(types));
    }
    alteration.run();
  }

  private void addConstraint(Alteration alteration, Constraint constraint) {
    TableEntry table = alteration.table();
    var definition = new TableDefinition(session, table.schemaOid(), table.name());
    definition.add(constraint, null);
    alteration.addConstraints(definition);
  }

  private void run(Alteration alteration, AlterTableCommand command) {
    TableEntry table = alteration.table();
    var columns = new ColumnCommands(alteration);
    var identities = new IdentityCommands(session);
    var inheritance = new InheritanceCommands(session);
    switch (command) {
      case AlterTableCommand.AddColumn add -> columns.add(add);
      case AlterTableCommand.ColumnDefault change -> columns.setDefault(change);
      case AlterTableCommand.ColumnNotNull change when change.notNull() ->
          columns.setNotNull(change.column());
      case AlterTableCommand.ColumnNotNull change -> columns.dropNotNull(change.column());
      case AlterTableCommand.DropExpression drop -> columns.dropExpression(drop);
      case AlterTableCommand.AddIdentity add ->
          identities.add(table, ColumnCommands.column(table, add.column()), add);
      case AlterTableCommand.AlterIdentity alter ->
          identities.alter(table, ColumnCommands.column(table, alter.column()), alter);
      case AlterTableCommand.DropIdentity drop ->
          identities.drop(table, ColumnCommands.column(table, drop.column()), drop);
      case AlterTableCommand.ColumnStorage storage when storage.compression() ->
          new StorageCommands(session).accept(table, command);
      case AlterTableCommand.ColumnStatistics _, AlterTableCommand.ColumnStorage _ ->
          alteration.tree().forEach(each -> new StorageCommands(session).accept(each, command));
      case AlterTableCommand.DropConstraint drop -> new CheckConstraints(alteration).drop(drop);
      case AlterTableCommand.ValidateConstraint validate ->
          new CheckConstraints(alteration).validate(validate.name());
      case AlterTableCommand.AlterConstraint alter ->
          new ForeignKeyCommands(session).alter(table, alter);
      case AlterTableCommand.OwnerTo owner -> new Ownership(session).give(table, owner.owner());
      case AlterTableCommand.RelationOptions options -> {
        new StorageCommands(session).setParameters(table, options);
        new ColumnstoreOptions(session, table).run(options);
      }
      case AlterTableCommand.TriggerState state when state.rule() ->
          new RuleCommands(session)
              .setState(table, Objects.requireNonNull(state.name()), state.firing());
      case AlterTableCommand.TriggerState state ->
          new TriggerCommands(session).setState(table, state, alteration.isOnly());
      case AlterTableCommand.RowSecurity security ->
          new PolicyCommands(session).setSecurity(table, security);
      case AlterTableCommand.Inherit inherit -> inheritance.alter(table, inherit);
      case AlterTableCommand.AttachPartition attach -> inheritance.attach(table, attach);
      case AlterTableCommand.DetachPartition detach -> inheritance.detach(table, detach);
      case AlterTableCommand.ForeignOptions options ->
          new ForeignTableCommands(session).setOptions(table, options);
      case AlterTableCommand.OfType of -> TypedTables.alter(session, table, of.type());
      default -> new StorageCommands(session).accept(table, command);
    }
  }
}
