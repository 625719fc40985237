package org.orrery.sql.command;

import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.cagg.AggregateChanges;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.PredefinedRoles;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.command.database.DatabaseCommands;
import org.orrery.sql.command.drop.MissingParts;
import org.orrery.sql.command.maintenance.LockCommand;
import org.orrery.sql.command.maintenance.TruncateCommand;
import org.orrery.sql.command.maintenance.VacuumCommand;
import org.orrery.sql.command.object.ObjectCommands;
import org.orrery.sql.command.role.LargeObjectCommands;
import org.orrery.sql.command.role.Ownership;
import org.orrery.sql.command.role.PolicyCommands;
import org.orrery.sql.command.role.RoleCommands;
import org.orrery.sql.command.role.RoleSettingCommands;
import org.orrery.sql.command.routine.AggregateCommands;
import org.orrery.sql.command.routine.OperatorCommands;
import org.orrery.sql.command.routine.RoutineCommands;
import org.orrery.sql.command.routine.TriggerCommands;
import org.orrery.sql.command.table.AlterTableCommands;
import org.orrery.sql.command.table.CreateTableAsCommand;
import org.orrery.sql.command.table.IndexCommands;
import org.orrery.sql.command.table.MaterializedViewCommands;
import org.orrery.sql.command.table.MemberRenaming;
import org.orrery.sql.command.table.ReindexCommand;
import org.orrery.sql.command.table.RelationRenaming;
import org.orrery.sql.command.table.SequenceCommands;
import org.orrery.sql.command.table.SetConstraintsCommand;
import org.orrery.sql.command.table.StatisticsCommands;
import org.orrery.sql.command.table.StorageCommands;
import org.orrery.sql.command.table.TableCommands;
import org.orrery.sql.command.table.ViewCommands;
import org.orrery.sql.command.type.AttributeCommands;
import org.orrery.sql.command.type.BaseTypeCommands;
import org.orrery.sql.command.type.CastCommands;
import org.orrery.sql.command.type.DomainCommands;
import org.orrery.sql.command.type.EnumCommands;
import org.orrery.sql.command.type.RangeCommands;
import org.orrery.sql.command.type.TypeCommands;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.Definition;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.RoleStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.routine.plpgsql.PlpgsqlBody;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.statistics.ServerStatistics;

/** Runs DDL and maintenance statements. Thread: the session's. */
public final class CommandRunner {

  /** Objects that belong to a table. */
  private static final Set<ObjectKind> OF_TABLES =
      Set.of(ObjectKind.TRIGGER, ObjectKind.POLICY, ObjectKind.STATISTICS);

  private final SessionAccess session;
  private final TableCommands tables;
  private final AlterTableCommands alterations;
  private final IndexCommands indexes;
  private final SchemaCommands schemas;
  private final DropCommands drops;
  private final RoleCommands roles;
  private final ViewCommands views;
  private final MaterializedViewCommands materializedViews;

  public CommandRunner(SessionAccess session) {
    this.session = session;
    this.indexes = new IndexCommands(session);
    this.tables = new TableCommands(session);
    this.alterations = new AlterTableCommands(session);
    this.schemas = new SchemaCommands(session);
    this.drops = new DropCommands(session);
    this.roles = new RoleCommands(session);
    this.views = new ViewCommands(session);
    this.materializedViews = new MaterializedViewCommands(session);
  }

  /**
   * Runs a statement to its end.
   *
   * @param isBlock whether it is inside a transaction block
   * @return its command tag
   */
  public String run(Statement statement, boolean isBlock) {
    if (statement instanceof Definition definition && definition.isWriting()) {
      session.checkWritable(definition.tag());
    }
    return switch (statement instanceof DdlStatement.Drop drop
        ? new MissingParts(session).without(drop)
        : statement) {
      case DdlStatement.Drop drop when drop.objects().isEmpty() -> drop.tag();
      case Definition definition when ObjectCommands.runs(definition) ->
          new ObjectCommands(session).run(definition);
      case DdlStatement ddl -> ddl(ddl, isBlock);
      case AlterStatement alter -> alter(alter, isBlock);
      case RoleStatement role -> roles.run(role);
      case UtilityStatement utility -> utility(utility, isBlock);
      case SelectStatement select -> {
        session.checkWritable("SELECT INTO");
        yield new CreateTableAsCommand(session).run(CreateTableAsCommand.ofSelectInto(select));
      }
      default -> throw statement.unsupported("this statement");
    };
  }

  private String ddl(DdlStatement statement, boolean isBlock) {
    return switch (statement) {
      case DdlStatement.CreateTable create -> tables.create(create);
      case DdlStatement.CreateTableAs create when create.materializedView() ->
          materializedViews.create(create);
      case DdlStatement.CreateTableAs create -> new CreateTableAsCommand(session).run(create);
      case DdlStatement.CreateSchema create -> schemas.create(create, this);
      case DdlStatement.CreateIndex create -> indexes.create(create, isBlock);
      case DdlStatement.CreateView create -> views.create(create);
      case DdlStatement.CreateExtension create -> new ExtensionCommands(session).create(create);
      case DdlStatement.Drop drop -> drop(drop, isBlock);
      case DdlStatement.Truncate truncate -> new TruncateCommand(session).run(truncate);
      case DdlStatement.Comment comment -> new CommentCommand(session).run(comment);
      case DdlStatement.CreateSequence create -> new SequenceCommands(session).create(create);
      case DdlStatement.CreateDatabase create ->
          new DatabaseCommands(session).create(create, isBlock);
      case DdlStatement.CreateFunction create -> new RoutineCommands(session).create(create);
      case DdlStatement.CreateAggregate create -> new AggregateCommands(session).create(create);
      case DdlStatement.CreateOperator create -> new OperatorCommands(session).create(create);
      case DdlStatement.CreateTrigger create -> new TriggerCommands(session).create(create);
      case DdlStatement.CreatePolicy create -> new PolicyCommands(session).create(create);
      case DdlStatement.CreateCast create -> new CastCommands(session).create(create);
      case DdlStatement.DropCast drop -> new CastCommands(session).drop(drop);
      case DdlStatement.CreateStatistics create -> new StatisticsCommands(session).create(create);
      case DdlStatement.CreateEnum create ->
          OrreryException.withoutPosition(() -> new EnumCommands(session).create(create));
      case DdlStatement.CreateCompositeType create ->
          OrreryException.withoutPosition(() -> new TypeCommands(session).create(create));
      case DdlStatement.DefineType create ->
          OrreryException.withoutPosition(
              () ->
                  create.isRange()
                      ? new RangeCommands(session).create(create)
                      : new BaseTypeCommands(session).create(create));
      case DdlStatement.CreateDomain create ->
          OrreryException.withoutPosition(() -> new DomainCommands(session).create(create));
      case DdlStatement.RefreshMaterializedView refresh -> materializedViews.refresh(refresh);
      case DdlStatement.DropDatabase drop -> new DatabaseCommands(session).drop(drop, isBlock);
      case DdlStatement.SecurityLabel other -> throw noProvider(other.provider());
    };
  }

  private String renameOfTable(AlterStatement.RenameObject rename) {
    return switch (rename.kind()) {
      case TRIGGER -> new TriggerCommands(session).rename(rename);
      case POLICY -> new PolicyCommands(session).rename(rename);
      default -> new StatisticsCommands(session).rename(rename);
    };
  }

  private static boolean isRoutine(ObjectKind kind) {
    return kind == ObjectKind.FUNCTION
        || kind == ObjectKind.PROCEDURE
        || kind == ObjectKind.ROUTINE
        || kind == ObjectKind.AGGREGATE;
  }

  private String alter(AlterStatement statement, boolean isBlock) {

    new AggregateChanges(session).checkAlteration(statement);
    return switch (statement) {
      case AlterStatement.AlterOperator alter -> new OperatorCommands(session).alter(alter);
      case AlterStatement.AlterRoutine alter -> new RoutineCommands(session).alter(alter);
      case AlterStatement.RenameObject rename when isRoutine(rename.kind()) ->
          new RoutineCommands(session).rename(rename);
      case AlterStatement.RenameObject rename when OF_TABLES.contains(rename.kind()) ->
          renameOfTable(rename);
      case AlterStatement.AlterStatistics alter -> new StatisticsCommands(session).alter(alter);
      case AlterStatement.AlterPolicy alter -> new PolicyCommands(session).alter(alter);
      case AlterStatement.SetSchema set when isRoutine(set.kind()) ->
          new RoutineCommands(session).setSchema(set);
      case AlterStatement.ChangeOwner change when isRoutine(change.kind()) ->
          new RoutineCommands(session).changeOwner(change);
      case AlterStatement.AlterTable alter
          when Ownership.isAll(alter)
              && alter.kind() != ObjectKind.INDEX
              && Names.findIndex(session, alter.name()) == null ->
          new Ownership(session).alter(alter);
      case AlterStatement.AlterTable alter when alter.kind() == ObjectKind.TYPE ->
          new AttributeCommands(session).alter(alter);
      case AlterStatement.AlterTable alter
          when alter.kind() == ObjectKind.MATERIALIZED_VIEW
              || (alter.kind() == ObjectKind.TABLE && materializedViews.isOne(alter.name())) ->
          materializedViews.alter(alter);
      case AlterStatement.AlterTable alter -> alterations.alter(alter);
      case AlterStatement.RenameObject rename when rename.kind() == ObjectKind.ROLE ->
          roles.rename(rename);
      case AlterStatement.RenameObject rename when rename.kind() == ObjectKind.DATABASE ->
          new DatabaseCommands(session).rename(rename);
      case AlterStatement.RenameObject rename when rename.kind() == ObjectKind.SCHEMA -> {
        new SchemaCommands(session).rename(rename);
        yield "ALTER SCHEMA";
      }
      case AlterStatement.RenameObject rename when isType(rename.kind()) -> {
        new TypeCommands(session).rename(rename.kind(), rename.object().name(), rename.newName());
        yield "ALTER " + rename.kind().sql();
      }
      case AlterStatement.RenameObject rename -> new RelationRenaming(session).rename(rename);
      case AlterStatement.AlterDomain alter -> new DomainCommands(session).alter(alter);
      case AlterStatement.RenameMember rename when rename.kind() == ObjectKind.DOMAIN ->
          new DomainCommands(session).renameConstraint(rename);
      case AlterStatement.RenameMember rename -> new MemberRenaming(session).run(rename);
      case AlterStatement.AlterExtension extension ->
          new ExtensionCommands(session).alter(extension);
      case AlterStatement.LinkToExtension link -> new ExtensionCommands(session).link(link);
      case AlterStatement.SetSchema set -> setSchema(set);
      case AlterStatement.ChangeOwner change -> changeOwner(change);
      case AlterStatement.AlterSequence alter -> new SequenceCommands(session).alter(alter);
      case AlterStatement.AddEnumValue add -> new EnumCommands(session).add(add);
      case AlterStatement.SetTypeOptions set -> new BaseTypeCommands(session).alter(set);
      case AlterStatement.RenameEnumValue rename -> new EnumCommands(session).rename(rename);
      case AlterStatement.AlterDatabaseSet set ->
          new RoleSettingCommands(session).alterDatabase(set);
      case AlterStatement.AlterDatabase alter -> new DatabaseCommands(session).alter(alter);
      case AlterStatement.AlterSystem system -> {
        if (isBlock) {
          throw session.notAlone("ALTER SYSTEM");
        }
        yield new RoleSettingCommands(session).alterSystem(system);
      }
    };
  }

  private String setSchema(AlterStatement.SetSchema set) {
    return switch (set.kind()) {
      case TYPE, DOMAIN -> {
        new TypeCommands(session).move(set.kind(), set.object().name(), set.newSchema());
        yield "ALTER " + set.kind().sql();
      }
      case STATISTICS -> new StatisticsCommands(session).move(set);
      case OPERATOR -> new OperatorCommands(session).setSchema(set);
      case EXTENSION -> new ExtensionCommands(session).setSchema(set);
      default -> new RelationRenaming(session).setSchema(set);
    };
  }

  private String changeOwner(AlterStatement.ChangeOwner change) {
    return switch (change.kind()) {
      case TYPE, DOMAIN -> {
        new TypeCommands(session).owner(change.kind(), change.object().name(), change.newOwner());
        yield "ALTER " + change.kind().sql();
      }
      case STATISTICS -> new StatisticsCommands(session).changeOwner(change);
      case OPERATOR -> new OperatorCommands(session).changeOwner(change);
      case SCHEMA -> new Ownership(session).alterSchema(change);
      case DATABASE -> new DatabaseCommands(session).changeOwner(change);
      case LARGE_OBJECT -> new LargeObjectCommands(session).changeOwner(change);

      default -> throw change.unsupported("ALTER " + change.kind().sql() + " OWNER TO");
    };
  }

  private String drop(DdlStatement.Drop drop, boolean isBlock) {

    return switch (drop.kind()) {
      case FUNCTION, PROCEDURE, ROUTINE, AGGREGATE -> new RoutineCommands(session).drop(drop);
      case TRIGGER -> new TriggerCommands(session).drop(drop);
      case POLICY -> new PolicyCommands(session).drop(drop);
      case STATISTICS -> new StatisticsCommands(session).drop(drop);
      case OPERATOR -> new OperatorCommands(session).drop(drop);
      default -> drops.drop(drop, isBlock);
    };
  }

  private static boolean isType(ObjectKind kind) {
    return kind == ObjectKind.TYPE || kind == ObjectKind.DOMAIN;
  }

  private String utility(UtilityStatement statement, boolean isBlock) {
    return switch (statement) {
      case UtilityStatement.Vacuum vacuum -> new VacuumCommand(session).run(vacuum, isBlock);
      case UtilityStatement.Checkpoint _ -> {
        if (!session.permissions().hasPrivilegesOf(PredefinedRoles.CHECKPOINT)) {
          throw OrreryException.of(
              SqlState.INSUFFICIENT_PRIVILEGE,
              "must be superuser or have privileges of pg_checkpoint to do CHECKPOINT");
        }
        session.tables().checkpoint(session.locks()::checkCancelled);
        session.planning().evaluation().session(ServerStatistics.class).addCheckpoint();
        yield "CHECKPOINT";
      }
      case UtilityStatement.SetConstraints set ->
          new SetConstraintsCommand(session).run(set, isBlock);
      case UtilityStatement.Lock lock -> new LockCommand(session).run(lock, isBlock);
      case UtilityStatement.Do block -> {
        String name = Objects.requireNonNullElse(block.language(), RoutineEntry.PLPGSQL);
        LanguageEntry language = LanguageEntry.written(session.catalog(), name);
        session.permissions().requireUse(language);
        if (language.inlineOid() == 0) {
          throw OrreryException.notSupported(
              "language \"%s\" does not support inline code execution", name);
        }
        PlpgsqlBody.runAnonymous(session, block, isBlock);
        yield "DO";
      }
      case UtilityStatement.Cluster cluster ->
          new StorageCommands(session).cluster(cluster, isBlock);
      case UtilityStatement.Reindex reindex -> {
        session.checkWritable("REINDEX");
        yield new ReindexCommand(session).run(reindex, isBlock);
      }
      case UtilityStatement.Load other -> load(other.file());
      default -> throw statement.unsupported("this statement");
    };
  }

  /** Providers of labels are libraries, and none can be loaded. */
  private static OrreryException noProvider(@Nullable String provider) {
    return provider == null
        ? OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE, "no security label providers have been loaded")
        : OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE,
            "security label provider \"%s\" is not loaded",
            provider);
  }

  /** The libraries of the built-in extensions are loaded already, and there are no others. */
  private String load(String file) {
    if (!session.currentRole().isSuperuser()) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE, "access to library \"%s\" is not allowed", file);
    }
    if (AvailableExtension.find(file.replaceFirst("^[$]libdir/", "").replaceFirst("[.]so$", ""))
        == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_FILE, "could not access file \"%s\": No such file or directory", file);
    }
    return "LOAD";
  }
}
