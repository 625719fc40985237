package org.orrery.sql.parser.ast;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Statements that define rules, event triggers, publications, foreign data, operator classes,
 * collations and the objects of text search.
 */
public sealed interface ObjectStatement extends Definition {

  /**
   * CREATE RULE.
   *
   * @param event {@code select}, {@code insert}, {@code update} or {@code delete}
   * @param actions queries, writes and NOTIFY; none for NOTHING
   */
  record CreateRule(
      String name,
      boolean orReplace,
      String event,
      QualifiedName table,
      @Nullable Expression where,
      boolean isInstead,
      List<Statement> actions,
      int position)
      implements ObjectStatement {}

  /** CREATE EVENT TRIGGER. */
  record CreateEventTrigger(
      String name, String event, List<EventFilter> filters, QualifiedName function, int position)
      implements ObjectStatement {}

  /** {@code variable IN (values)} behind WHEN. */
  record EventFilter(String variable, List<String> values) {}

  /** ALTER EVENT TRIGGER … ENABLE or DISABLE. */
  record AlterEventTrigger(String name, AlterTableCommand.Firing firing, int position)
      implements ObjectStatement {}

  /** What a statement does to a list or to one of its members. */
  enum Edit {
    ADD,
    SET,
    DROP
  }

  /** What FOR names in a publication. */
  sealed interface Published extends AstNode {}

  /** TABLE in a publication; no columns stand for all. */
  record PublishedTable(
      TableRef.Relation table, List<String> columns, @Nullable Expression where, int position)
      implements Published {}

  /** TABLES IN SCHEMA; a null name stands for CURRENT_SCHEMA. */
  record PublishedSchema(@Nullable String name, int position) implements Published {}

  /** CREATE PUBLICATION. */
  record CreatePublication(
      String name,
      boolean isForAllTables,
      List<Published> members,
      List<Option> options,
      int position)
      implements ObjectStatement {}

  /** ALTER PUBLICATION, either of the members or of the options. */
  record AlterPublication(
      String name, Edit edit, List<Published> members, List<Option> options, int position)
      implements ObjectStatement {}

  /** CREATE SUBSCRIPTION. */
  record CreateSubscription(
      String name, String connection, List<String> publications, List<Option> options, int position)
      implements ObjectStatement {}

  /** The forms of ALTER SUBSCRIPTION. */
  enum SubscriptionChange {
    OPTIONS,
    CONNECTION,
    SET_PUBLICATION,
    ADD_PUBLICATION,
    DROP_PUBLICATION,
    REFRESH,
    ENABLE,
    DISABLE,
    SKIP
  }

  /**
   * ALTER SUBSCRIPTION.
   *
   * @param values the publications, or the one connection string
   */
  record AlterSubscription(
      String name,
      SubscriptionChange change,
      List<String> values,
      List<Option> options,
      int position)
      implements ObjectStatement {}

  /** A member of OPTIONS (…); the value of one that is dropped is empty. */
  record OptionEdit(Edit edit, String name, String value) {}

  /** HANDLER or VALIDATOR of a foreign-data wrapper; a null function stands for NO. */
  record WrapperFunction(boolean isHandler, @Nullable QualifiedName function, int position)
      implements AstNode {}

  /** CREATE FOREIGN DATA WRAPPER. */
  record CreateWrapper(
      String name, List<WrapperFunction> functions, List<OptionEdit> options, int position)
      implements ObjectStatement {}

  /** ALTER FOREIGN DATA WRAPPER. */
  record AlterWrapper(
      String name, List<WrapperFunction> functions, List<OptionEdit> options, int position)
      implements ObjectStatement {}

  /** CREATE SERVER. */
  record CreateServer(
      String name,
      boolean ifNotExists,
      @Nullable String type,
      @Nullable String version,
      String wrapper,
      List<OptionEdit> options,
      int position)
      implements ObjectStatement {}

  /** ALTER SERVER. */
  record AlterServer(
      String name,
      boolean setsVersion,
      @Nullable String version,
      List<OptionEdit> options,
      int position)
      implements ObjectStatement {}

  /** CREATE USER MAPPING. */
  record CreateUserMapping(
      RoleName role, String server, boolean ifNotExists, List<OptionEdit> options, int position)
      implements ObjectStatement {}

  /** ALTER USER MAPPING. */
  record AlterUserMapping(RoleName role, String server, List<OptionEdit> options, int position)
      implements ObjectStatement {}

  /** DROP USER MAPPING. */
  record DropUserMapping(RoleName role, String server, boolean ifExists, int position)
      implements ObjectStatement {}

  /**
   * CREATE FOREIGN TABLE.
   *
   * @param columns the OPTIONS of columns
   */
  record CreateForeignTable(
      DdlStatement.CreateTable table,
      String server,
      List<OptionEdit> options,
      List<AlterTableCommand.ForeignOptions> columns,
      int position)
      implements ObjectStatement {}

  /** IMPORT FOREIGN SCHEMA, with the parts that matter without a handler. */
  record ImportForeignSchema(String server, String schema, int position)
      implements ObjectStatement {}

  /** CREATE OPERATOR FAMILY. */
  record CreateOperatorFamily(QualifiedName name, String method, int position)
      implements ObjectStatement {}

  /**
   * OPERATOR or FUNCTION in an operator class or family.
   *
   * @param number the strategy or the support function's number
   * @param types the types in parentheses behind the number
   * @param object the operator or function; null in DROP
   * @param sortFamily the family behind FOR ORDER BY
   */
  record FamilyMember(
      boolean isOperator,
      int number,
      List<TypeName> types,
      @Nullable ObjectReference object,
      @Nullable QualifiedName sortFamily) {}

  /** CREATE OPERATOR CLASS. */
  record CreateOperatorClass(
      QualifiedName name,
      boolean isDefault,
      TypeName type,
      String method,
      @Nullable QualifiedName family,
      List<FamilyMember> members,
      List<TypeName> storage,
      int position)
      implements ObjectStatement {}

  /** ALTER OPERATOR FAMILY … ADD or DROP. */
  record AlterOperatorFamily(
      QualifiedName name,
      String method,
      boolean isDrop,
      List<FamilyMember> members,
      List<TypeName> storage,
      int position)
      implements ObjectStatement {}

  /**
   * CREATE COLLATION, TEXT SEARCH CONFIGURATION or TEXT SEARCH DICTIONARY.
   *
   * @param source the collation behind FROM
   */
  record CreateTextObject(
      ObjectKind kind,
      QualifiedName name,
      boolean ifNotExists,
      @Nullable QualifiedName source,
      List<Option> options,
      int position)
      implements ObjectStatement {}

  /** ALTER COLLATION … REFRESH VERSION. */
  record RefreshCollation(QualifiedName name, int position) implements ObjectStatement {}

  /** ALTER TEXT SEARCH DICTIONARY; an option without a value is removed. */
  record AlterDictionary(QualifiedName name, List<Option> options, int position)
      implements ObjectStatement {}

  /**
   * ALTER TEXT SEARCH CONFIGURATION … ADD, ALTER or DROP MAPPING.
   *
   * @param tokens the kinds of tokens; none stand for all
   * @param replaced the dictionary behind REPLACE
   */
  record AlterMapping(
      QualifiedName name,
      Edit edit,
      boolean ifExists,
      List<String> tokens,
      @Nullable QualifiedName replaced,
      List<QualifiedName> dictionaries,
      int position)
      implements ObjectStatement {}

  /** ALTER DATABASE … REFRESH COLLATION VERSION. */
  record RefreshDatabase(String name, int position) implements ObjectStatement {}

  /** CREATE TABLESPACE; {@code owner} is null for the current role. */
  record CreateTablespace(
      String name, @Nullable RoleName owner, String location, List<Option> options, int position)
      implements ObjectStatement {}

  /** CREATE ACCESS METHOD, for tables or else for indexes. */
  record CreateAccessMethod(String name, boolean isForTables, QualifiedName handler, int position)
      implements ObjectStatement {}

  /** CREATE TRANSFORM; at least one of the functions is there. */
  record CreateTransform(
      ObjectReference transform,
      boolean orReplace,
      @Nullable ObjectReference fromSql,
      @Nullable ObjectReference toSql,
      int position)
      implements ObjectStatement {}

  /** CREATE LANGUAGE with a handler. */
  record CreateLanguage(
      String name,
      boolean orReplace,
      boolean isTrusted,
      QualifiedName handler,
      @Nullable QualifiedName inline,
      @Nullable QualifiedName validator,
      int position)
      implements ObjectStatement {}

  /** CREATE CONVERSION, from the encoding {@code source} to {@code target}. */
  record CreateConversion(
      QualifiedName name,
      boolean isDefault,
      String source,
      String target,
      QualifiedName function,
      int position)
      implements ObjectStatement {}

  /** ALTER TABLESPACE … SET or RESET (…). */
  record AlterTablespace(String name, boolean reset, List<Option> options, int position)
      implements ObjectStatement {}

  /** ALTER TABLE, INDEX or MATERIALIZED VIEW ALL IN TABLESPACE. */
  record MoveAll(ObjectKind kind, String from, List<RoleName> owners, String to, int position)
      implements ObjectStatement {}

  @Override
  default String tag() {
    return switch (this) {
      case RefreshDatabase _ -> "ALTER DATABASE";
      case CreateTablespace _ -> "CREATE TABLESPACE";
      case AlterTablespace _ -> "ALTER TABLESPACE";
      case MoveAll move -> "ALTER " + move.kind().sql();
      case CreateTextObject create -> "CREATE " + create.kind().sql();
      case CreateAccessMethod _ -> "CREATE ACCESS METHOD";
      case CreateTransform _ -> "CREATE TRANSFORM";
      case CreateLanguage _ -> "CREATE LANGUAGE";
      case CreateConversion _ -> "CREATE CONVERSION";
      case RefreshCollation _ -> "ALTER COLLATION";
      case AlterDictionary _ -> "ALTER TEXT SEARCH DICTIONARY";
      case AlterMapping _ -> "ALTER TEXT SEARCH CONFIGURATION";
      case CreateRule _ -> "CREATE RULE";
      case CreateEventTrigger _ -> "CREATE EVENT TRIGGER";
      case AlterEventTrigger _ -> "ALTER EVENT TRIGGER";
      case CreatePublication _ -> "CREATE PUBLICATION";
      case AlterPublication _ -> "ALTER PUBLICATION";
      case CreateSubscription _ -> "CREATE SUBSCRIPTION";
      case AlterSubscription _ -> "ALTER SUBSCRIPTION";
      case CreateWrapper _ -> "CREATE FOREIGN DATA WRAPPER";
      case AlterWrapper _ -> "ALTER FOREIGN DATA WRAPPER";
      case CreateServer _ -> "CREATE SERVER";
      case AlterServer _ -> "ALTER SERVER";
      case CreateUserMapping _ -> "CREATE USER MAPPING";
      case AlterUserMapping _ -> "ALTER USER MAPPING";
      case DropUserMapping _ -> "DROP USER MAPPING";
      case CreateForeignTable _ -> "CREATE FOREIGN TABLE";
      case ImportForeignSchema _ -> "IMPORT FOREIGN SCHEMA";
      case CreateOperatorFamily _ -> "CREATE OPERATOR FAMILY";
      case CreateOperatorClass _ -> "CREATE OPERATOR CLASS";
      case AlterOperatorFamily _ -> "ALTER OPERATOR FAMILY";
    };
  }
}
