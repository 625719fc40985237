package org.orrery.sql.command.table;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.orrery.base.list.Each;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.command.object.StorageParameters;
import org.orrery.sql.command.table.Alteration.Pass;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.Constraint;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.storage.api.lock.LockMode;

/**
 * The actions of ALTER TABLE: which kinds of relations have them, when they run, and their names.
 */
final class AlterActions {

  private AlterActions() {}

  /** Refuses with {@code 42809} an action that a kind of relation does not have. */
  static void require(RelationKind kind, String relation, AlterTableCommand command) {
    if (!isFor(kind, command)) {
      throw kind.refusal(
          "ALTER action %s cannot be performed on relation \"%s\""
              .formatted(name(command), relation));
    }
  }

  private static boolean isFor(RelationKind kind, AlterTableCommand command) {
    if (kind == RelationKind.FOREIGN_TABLE) {
      return isForForeignTable(command);
    }
    boolean isTable = kind.word() == ObjectKind.TABLE;
    boolean hasRows = isTable || kind == RelationKind.MATERIALIZED_VIEW;
    return switch (command) {
      case AlterTableCommand.OwnerTo _ -> true;
      case AlterTableCommand.ForeignOptions _ -> false;
      case AlterTableCommand.ColumnDefault _,
          AlterTableCommand.AddIdentity _,
          AlterTableCommand.AlterIdentity _,
          AlterTableCommand.DropIdentity _ ->
          isTable || kind == RelationKind.VIEW;
      case AlterTableCommand.RelationOptions _ ->
          hasRows || kind == RelationKind.VIEW || kind == RelationKind.INDEX;
      case AlterTableCommand.ColumnStatistics _, AlterTableCommand.SetTablespace _ ->
          hasRows || kind.word() == ObjectKind.INDEX;
      case AlterTableCommand.ColumnOptions _,
          AlterTableCommand.ColumnStorage _,
          AlterTableCommand.ClusterOn _,
          AlterTableCommand.SetAccessMethod _,
          AlterTableCommand.ReplicaIdentity _ ->
          hasRows;
      case AlterTableCommand.SetLogged _ -> isTable || kind == RelationKind.SEQUENCE;
      case AlterTableCommand.AttachPartition _ -> isTable || kind == RelationKind.PARTITIONED_INDEX;
      default -> isTable;
    };
  }

  /** The lock that a statement takes on its table: the strongest that one of its actions needs. */
  static LockMode lock(List<AlterTableCommand> commands) {
    return commands.stream()
        .map(AlterActions::lock)
        .max(Comparator.naturalOrder())
        .orElse(LockMode.ACCESS_EXCLUSIVE);
  }

  private static LockMode lock(AlterTableCommand command) {
    return switch (command) {
      case AlterTableCommand.ColumnStatistics _,
          AlterTableCommand.ColumnOptions _,
          AlterTableCommand.ClusterOn _,
          AlterTableCommand.ValidateConstraint _,
          AlterTableCommand.AttachPartition _ ->
          LockMode.SHARE_UPDATE_EXCLUSIVE;
      case AlterTableCommand.RelationOptions change
          when Each.all(change.options(), StorageParameters::isOfMaintenance) ->
          LockMode.SHARE_UPDATE_EXCLUSIVE;
      case AlterTableCommand.TriggerState state when !state.rule() -> LockMode.SHARE_ROW_EXCLUSIVE;
      case AlterTableCommand.AddConstraint add
          when add.constraint().kind() instanceof Constraint.Kind.ForeignKey ->
          LockMode.SHARE_ROW_EXCLUSIVE;
      default -> LockMode.ACCESS_EXCLUSIVE;
    };
  }

  /** When an action runs among the others of its statement. */
  static Pass pass(AlterTableCommand command) {
    return switch (command) {
      case AlterTableCommand.DropColumn _,
          AlterTableCommand.DropConstraint _,
          AlterTableCommand.DropIdentity _,
          AlterTableCommand.DropExpression _ ->
          Pass.DROPS;
      case AlterTableCommand.ColumnDefault change ->
          change.expression() == null ? Pass.DROPS : Pass.OTHER_CONSTRAINTS;
      case AlterTableCommand.ColumnNotNull change -> change.notNull() ? Pass.NOT_NULL : Pass.DROPS;
      case AlterTableCommand.AddColumn _ -> Pass.COLUMNS;
      case AlterTableCommand.AddIdentity _ -> Pass.OTHER_CONSTRAINTS;
      default -> Pass.OTHERS;
    };
  }

  private static String name(AlterTableCommand command) {
    return switch (command) {
      case AlterTableCommand.AddColumn _ -> "ADD COLUMN";
      case AlterTableCommand.ForeignOptions options ->
          options.column() == null ? "OPTIONS" : ofColumn("OPTIONS");
      case AlterTableCommand.DropColumn _ -> "DROP COLUMN";
      case AlterTableCommand.AlterColumnType _ -> ofColumn("SET DATA TYPE");
      case AlterTableCommand.ColumnDefault _ -> ofColumn("SET DEFAULT");
      case AlterTableCommand.ColumnNotNull change ->
          ofColumn(change.notNull() ? "SET NOT NULL" : "DROP NOT NULL");
      case AlterTableCommand.DropExpression _ -> ofColumn("DROP EXPRESSION");
      case AlterTableCommand.ColumnStatistics _ -> ofColumn("SET STATISTICS");
      case AlterTableCommand.ColumnStorage storage ->
          ofColumn(storage.compression() ? "SET COMPRESSION" : "SET STORAGE");
      case AlterTableCommand.ColumnOptions options -> ofColumn(options.reset() ? "RESET" : "SET");
      case AlterTableCommand.AddIdentity _ -> ofColumn("ADD IDENTITY");
      case AlterTableCommand.AlterIdentity _ -> ofColumn("SET");
      case AlterTableCommand.DropIdentity _ -> ofColumn("DROP IDENTITY");
      case AlterTableCommand.AddConstraint _ -> "ADD CONSTRAINT";
      case AlterTableCommand.AlterConstraint _ -> "ALTER CONSTRAINT";
      case AlterTableCommand.ValidateConstraint _ -> "VALIDATE CONSTRAINT";
      case AlterTableCommand.DropConstraint _ -> "DROP CONSTRAINT";
      case AlterTableCommand.RelationOptions options -> options.reset() ? "RESET" : "SET";
      case AlterTableCommand.OwnerTo _ -> "OWNER TO";
      case AlterTableCommand.SetTablespace _ -> "SET TABLESPACE";
      case AlterTableCommand.SetAccessMethod _ -> "SET ACCESS METHOD";
      case AlterTableCommand.SetLogged change -> change.logged() ? "SET LOGGED" : "SET UNLOGGED";
      case AlterTableCommand.ClusterOn cluster ->
          cluster.index() == null ? "SET WITHOUT CLUSTER" : "CLUSTER ON";
      case AlterTableCommand.TriggerState state -> name(state);
      case AlterTableCommand.RowSecurity security ->
          security.mode().toUpperCase(Locale.ROOT) + " ROW SECURITY";
      case AlterTableCommand.Inherit inherit -> inherit.add() ? "INHERIT" : "NO INHERIT";
      case AlterTableCommand.OfType type -> type.type() == null ? "NOT OF" : "OF";
      case AlterTableCommand.ReplicaIdentity _ -> "REPLICA IDENTITY";
      case AlterTableCommand.AttachPartition _ -> "ATTACH PARTITION";
      case AlterTableCommand.DetachPartition _ -> "DETACH PARTITION";
    };
  }

  private static String ofColumn(String action) {
    return "ALTER COLUMN ... " + action;
  }

  private static String name(AlterTableCommand.TriggerState state) {
    String firing =
        switch (state.firing()) {
          case ENABLE -> "ENABLE";
          case DISABLE -> "DISABLE";
          case REPLICA -> "ENABLE REPLICA";
          case ALWAYS -> "ENABLE ALWAYS";
        };
    if (state.rule()) {
      return firing + " RULE";
    }
    String which = state.userOnly() ? " USER" : " ALL";
    return firing + " TRIGGER" + (state.name() == null ? which : "");
  }

  private static boolean isForForeignTable(AlterTableCommand command) {
    return switch (command) {
      case AlterTableCommand.TriggerState state -> !state.rule();
      case AlterTableCommand.ColumnStorage storage -> !storage.compression();
      case AlterTableCommand.RelationOptions options -> options.options().isEmpty();
      case AlterTableCommand.AlterConstraint _,
          AlterTableCommand.SetTablespace _,
          AlterTableCommand.SetAccessMethod _,
          AlterTableCommand.SetLogged _,
          AlterTableCommand.ClusterOn _,
          AlterTableCommand.RowSecurity _,
          AlterTableCommand.OfType _,
          AlterTableCommand.ReplicaIdentity _,
          AlterTableCommand.AttachPartition _,
          AlterTableCommand.DetachPartition _ ->
          false;
      default -> true;
    };
  }
}
