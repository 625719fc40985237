package org.orrery.sql.parser.ast;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** ALTER of anything but roles. */
public sealed interface AlterStatement extends Definition {

  /**
   * ALTER TABLE with one or more sub-commands; also for {@code kind} INDEX, SEQUENCE, VIEW,
   * MATERIALIZED_VIEW, FOREIGN_TABLE and TYPE (attributes).
   */
  record AlterTable(
      ObjectKind kind,
      QualifiedName name,
      boolean only,
      boolean ifExists,
      List<AlterTableCommand> commands,
      int position)
      implements AlterStatement {}

  /** ALTER … RENAME TO. */
  record RenameObject(
      ObjectKind kind, ObjectReference object, boolean ifExists, String newName, int position)
      implements AlterStatement {}

  /** ALTER STATISTICS … SET STATISTICS. */
  record AlterStatistics(QualifiedName name, boolean ifExists, int target, int position)
      implements AlterStatement {}

  /** ALTER TABLE (or VIEW, TYPE …) … RENAME [COLUMN|CONSTRAINT] a TO b. */
  record RenameMember(
      ObjectKind kind,
      QualifiedName name,
      boolean only,
      boolean ifExists,
      boolean constraint,
      String memberName,
      String newName,
      boolean cascade,
      int position)
      implements AlterStatement {}

  /** ALTER … SET SCHEMA. */
  record SetSchema(
      ObjectKind kind, ObjectReference object, boolean ifExists, String newSchema, int position)
      implements AlterStatement {}

  /** ALTER … OWNER TO for kinds whose ALTER has no sub-commands. */
  record ChangeOwner(ObjectKind kind, ObjectReference object, RoleName newOwner, int position)
      implements AlterStatement {}

  /** ALTER TYPE name SET (items). */
  record SetTypeOptions(QualifiedName name, List<DdlStatement.DefinitionItem> items, int position)
      implements AlterStatement {}

  /** ALTER FUNCTION, PROCEDURE or ROUTINE with the clauses of CREATE FUNCTION. */
  record AlterRoutine(ObjectKind kind, ObjectReference object, List<Option> options, int position)
      implements AlterStatement {}

  /** ALTER POLICY; what is null stays as it is. */
  record AlterPolicy(
      ObjectReference object,
      @Nullable List<RoleName> roles,
      @Nullable Expression using,
      @Nullable Expression check,
      int position)
      implements AlterStatement {}

  /** ALTER SEQUENCE with options. */
  record AlterSequence(QualifiedName name, boolean ifExists, SequenceOptions options, int position)
      implements AlterStatement {}

  /** ALTER TYPE … ADD VALUE [IF NOT EXISTS] label [BEFORE|AFTER neighbor]. */
  record AddEnumValue(
      QualifiedName type,
      String label,
      boolean ifNotExists,
      @Nullable String neighbor,
      boolean after,
      int position)
      implements AlterStatement {}

  /** ALTER TYPE … RENAME VALUE. */
  record RenameEnumValue(QualifiedName type, String oldLabel, String newLabel, int position)
      implements AlterStatement {}

  /**
   * ALTER DOMAIN; what the command says of a column it says of the domain, whose name for a column
   * is empty.
   */
  record AlterDomain(QualifiedName name, AlterTableCommand command, int position)
      implements AlterStatement {}

  /** ALTER EXTENSION … UPDATE [TO version]. */
  record AlterExtension(String name, @Nullable String version, int position)
      implements AlterStatement {}

  /**
   * ALTER EXTENSION … ADD or DROP, or ALTER … [NO] DEPENDS ON EXTENSION.
   *
   * @param isMember true for ALTER EXTENSION
   */
  record LinkToExtension(
      String extension,
      ObjectKind kind,
      ObjectReference object,
      boolean isMember,
      boolean isAdded,
      int position)
      implements AlterStatement {}

  /** ALTER DATABASE … SET or RESET. */
  record AlterDatabaseSet(String name, UtilityStatement.VariableStatement change, int position)
      implements AlterStatement {}

  /** ALTER DATABASE … WITH options. */
  record AlterDatabase(String name, List<Option> options, int position) implements AlterStatement {}

  /** ALTER SYSTEM SET or RESET. */
  record AlterSystem(UtilityStatement.VariableStatement change, int position)
      implements AlterStatement {}

  @Override
  default String tag() {
    return switch (this) {
      case AlterTable alter -> "ALTER " + alter.kind().sql();
      case RenameObject rename -> "ALTER " + rename.kind().sql();
      case RenameMember rename -> "ALTER " + rename.kind().sql();
      case SetSchema set -> "ALTER " + set.kind().sql();
      case ChangeOwner change -> "ALTER " + change.kind().sql();
      case AlterOperator _ -> "ALTER OPERATOR";
      case AlterRoutine alter -> "ALTER " + alter.kind().sql();
      case AlterStatistics _ -> "ALTER STATISTICS";
      case AlterPolicy _ -> "ALTER POLICY";
      case AlterSequence _ -> "ALTER SEQUENCE";
      case AddEnumValue _, RenameEnumValue _, SetTypeOptions _ -> "ALTER TYPE";
      case AlterDomain _ -> "ALTER DOMAIN";
      case AlterExtension _ -> "ALTER EXTENSION";
      case LinkToExtension link -> "ALTER " + (link.isMember() ? "EXTENSION" : link.kind().sql());
      case AlterDatabaseSet _, AlterDatabase _ -> "ALTER DATABASE";
      case AlterSystem _ -> "ALTER SYSTEM";
    };
  }

  /** ALTER OPERATOR … SET (items). */
  record AlterOperator(
      ObjectReference object, List<DdlStatement.DefinitionItem> definition, int position)
      implements AlterStatement {}
}
