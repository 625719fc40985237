package org.orrery.sql.command.object;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.TypeNames;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Dependency;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowSecurityEntry;
import org.orrery.sql.catalog.RuleEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.ObjectStatement.CreateRule;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.Persistence;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.TableRows;
import org.orrery.storage.api.lock.LockMode;

/** CREATE, ALTER and DROP RULE, and ALTER TABLE … ENABLE and DISABLE RULE. */
public final class RuleCommands {

  private final SessionAccess session;

  public RuleCommands(SessionAccess session) {
    this.session = session;
  }

  void create(CreateRule create) {
    Relation relation = Names.relation(session, create.table(), LockMode.ACCESS_EXCLUSIVE);
    checkRelation(relation);
    session.permissions().requireOwner(relation);
    if (create.event().equals("select")) {
      replaceView(create, relation);
      return;
    }
    Event event = Event.valueOf(create.event().toUpperCase(Locale.ROOT));
    Expression where = create.where();
    String condition =
        where == null
            ? null
            : session
                .planner()
                .shownQueries(session.planning())
                .rule(relation, event)
                .stored(where);
    checkActions(create);
    List<String> actions =
        create.actions().stream()
            .map(
                each ->
                    session
                        .planner()
                        .shownQueries(session.planning())
                        .rule(relation, event)
                        .stored(each))
            .toList();
    requireOwnName(create.name(), relation);
    RuleEntry before = session.catalog().find(RuleEntry.class, relation.oid(), create.name());
    if (before != null && !create.orReplace()) {
      throw duplicate(create.name(), relation);
    }
    int oid = before == null ? new NamedObjects(session).newOid() : before.oid();
    put(
        relation,
        new RuleEntry(
            oid,
            create.name(),
            relation.oid(),
            event,
            create.isInstead(),
            before == null ? 'O' : before.enabled(),
            condition,
            actions));
    // What the rule names must not be dropped before the rule is committed.
    for (Dependency edge :
        session.catalog().dependencies().needs(ObjectAddress.of(SystemClasses.PG_REWRITE, oid))) {
      Relation named = session.catalog().relation(edge.referenced().oid());
      if (named != null && edge.referenced().classOid() == SystemClasses.PG_CLASS) {
        session.lock(named, LockMode.ACCESS_SHARE);
      }
    }
  }

  private void checkRelation(Relation relation) {
    Catalog catalog = session.catalog();
    if (relation instanceof SystemRelation system) {
      throw Names.ofSystem(system);
    }
    if (relation instanceof ChunkRelation) {
      throw Names.notOnChunks();
    }
    if (relation instanceof TableEntry table && table.hypertable() != null) {
      throw OrreryException.notSupported("hypertables do not support rules");
    }
    if (catalog.materializedView(relation.oid()) != null) {
      throw OrreryException.notSupported("rules on materialized views are not supported");
    }
    String noun = SecuredObject.of(catalog, relation).noun();
    if (!noun.equals("table") && !noun.equals("view")) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "relation \"%s\" cannot have rules", relation.name())
          .withDetail("This operation is not supported for " + noun + "s.");
    }
  }

  private static void checkActions(CreateRule create) {
    int lists = 0;
    for (Statement action : create.actions()) {
      if (create.where() != null && action instanceof UtilityStatement) {
        throw invalid(
            "rules with WHERE conditions can only have SELECT, INSERT, UPDATE, or DELETE actions");
      }
      boolean isReturning =
          switch (action) {
            case InsertStatement insert -> !insert.returning().isEmpty();
            case UpdateStatement update -> !update.returning().isEmpty();
            case DeleteStatement delete -> !delete.returning().isEmpty();
            default -> false;
          };
      if (isReturning && ++lists > 1) {
        throw OrreryException.notSupported("cannot have multiple RETURNING lists in a rule");
      }
      if (isReturning && (create.where() != null || !create.isInstead())) {
        throw OrreryException.notSupported(
            "RETURNING lists are not supported in %s rules",
            create.where() == null ? "non-INSTEAD" : "conditional");
      }
    }
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_OBJECT_DEFINITION, "%s", message);
  }

  private static void requireOwnName(String name, Relation relation) {
    if (name.equals(RuleEntry.OF_VIEW)) {
      throw invalid(
          "non-view rule for \"" + relation.name() + "\" must not be named \"" + name + "\"");
    }
  }

  private static OrreryException duplicate(String name, Relation relation) {
    return OrreryException.of(
        SqlState.DUPLICATE_OBJECT,
        "rule \"%s\" for relation \"%s\" already exists",
        name,
        relation.name());
  }

  /** A rule ON SELECT is the query of a view. */
  private void replaceView(CreateRule create, Relation relation) {
    if (create.actions().size() > 1) {
      throw OrreryException.notSupported(
          "multiple actions for rules on SELECT are not implemented");
    }
    if (!create.isInstead()
        || create.actions().isEmpty()
        || !(create.actions().getFirst() instanceof SelectStatement query)) {
      throw OrreryException.notSupported("rules on SELECT must have action INSTEAD SELECT");
    }
    if (create.where() != null) {
      throw OrreryException.notSupported(
          "event qualifications are not implemented for rules on SELECT");
    }
    checkColumns(
        relation,
        Objects.requireNonNull(session.plan(query, List.of(), RowReader.SERVER).columns()));
    if (relation instanceof ViewEntry && !create.orReplace()) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "\"%s\" is already a view", relation.name());
    }
    if (!create.name().equals(RuleEntry.OF_VIEW)) {
      throw invalid(
          "view rule for \"" + relation.name() + "\" must be named \"" + RuleEntry.OF_VIEW + "\"");
    }
    ViewEntry view =
        relation instanceof TableEntry table ? asView(table, query) : (ViewEntry) relation;
    int position = create.position();
    List<Option> options =
        view.options().stream()
            .map(each -> each.split("=", 2))
            .map(
                each ->
                    new Option(
                        null, each[0], new Expression.StringLiteral(each[1], position), position))
            .toList();
    var name =
        new QualifiedName(
            List.of(SqlNames.schema(session.catalog(), view.schemaOid()), view.name()), position);
    session.run(
        new DdlStatement.CreateView(
            name,
            true,
            Persistence.PERMANENT,
            List.of(),
            options,
            query,
            DdlStatement.CheckOption.NONE,
            position));
  }

  private void checkColumns(Relation relation, List<ResultColumn> results) {
    List<ColumnEntry> columns = relation.columns();
    for (int i = 0; i < results.size(); i++) {
      if (i == columns.size()) {
        throw invalid("SELECT rule's target list has too many entries");
      }
      ResultColumn result = results.get(i);
      ColumnEntry column = columns.get(i);
      if (column.number() != i + 1) {
        throw OrreryException.notSupported(
            "cannot convert relation containing dropped columns to view");
      }
      String differs =
          "SELECT rule's target entry " + (i + 1) + " has different %s from column \"%s\"";
      if (!result.name().equals(column.name())) {
        throw invalid(differs.formatted("column name", column.name()))
            .withDetail("SELECT target entry is named \"" + result.name() + "\".");
      }
      if (result.type().oid() != column.type().oid()) {
        throw invalid(differs.formatted("type", column.name()))
            .withDetail(
                "SELECT target entry has type %s, but column has type %s."
                    .formatted(
                        TypeNames.format(result.type(), -1), TypeNames.format(column.type(), -1)));
      }
    }
    if (results.size() < columns.size()) {
      throw invalid("SELECT rule's target list has too few entries");
    }
  }

  /** Turns an empty table into a view under the same OID, as dumps of old versions do. */
  private ViewEntry asView(TableEntry table, SelectStatement query) {
    CatalogValue catalog = session.catalog();
    if (TableTree.isPartitioned(catalog, table) || TableTree.isPartition(catalog, table)) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot convert %s \"%s\" to a view",
          TableTree.isPartitioned(catalog, table) ? "partitioned table" : "partition",
          table.name());
    }
    String obstacle = obstacle(catalog, table);
    if (obstacle != null) {
      OrreryException error =
          OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "could not convert table \"%s\" to a view because it %s",
              table.name(),
              obstacle);
      throw obstacle.endsWith("triggers")
          ? error.withHint(
              "In particular, the table cannot be involved in any foreign key relationships.")
          : error;
    }
    List<ColumnEntry> columns =
        table.columns().stream().map(column -> column.withNotNull(false)).toList();
    var view =
        new ViewEntry(
            table.oid(),
            table.schemaOid(),
            table.name(),
            table.ownerOid(),
            columns,
            session.planner().storedQuery(query, session.planning()),
            List.of());
    var change = new CatalogChange(catalog).put(view).dropStorage(table.storageId());
    Stream.of(
            catalog.storageSettings(table.oid()),
            catalog.rowSecurity(table.oid()),
            catalog.inheritance(table.oid()))
        .filter(Objects::nonNull)
        .forEach(change::remove);
    catalog.entries().objectsIn(table.oid()).stream()
        .filter(each -> !(each instanceof RuleEntry))
        .forEach(change::remove);
    session.apply(change);
    return view;
  }

  private @Nullable String obstacle(Catalog catalog, TableEntry table) {
    int oid = table.oid();
    RowSecurityEntry security = catalog.rowSecurity(oid);
    if (TableRows.exist(session, table)) {
      return "is not empty";
    } else if (!catalog.triggers(oid).isEmpty()
        || !catalog.foreignKeys(oid).isEmpty()
        || !catalog.referencing(oid).isEmpty()) {
      return "has triggers";
    } else if (!catalog.allIndexes(oid).isEmpty()) {
      return "has indexes";
    } else if (!catalog.children(oid).isEmpty()) {
      return "has child tables";
    } else if (!TableTree.parents(catalog, table).isEmpty()) {
      return "has parent tables";
    } else if (security != null && security.isEnabled()) {
      return "has row security enabled";
    }
    return security != null && !security.policies().isEmpty() ? "has row security policies" : null;
  }

  /** A new version of a table tells plans that were made for the former one that they are stale. */
  private void put(Relation relation, RuleEntry rule) {
    var change = new CatalogChange(session.catalog()).put(rule);
    session.apply(
        relation instanceof TableEntry table
            ? change.put(table.nextVersion())
            : change.put((ViewEntry) relation));
  }

  private static QualifiedName table(ObjectReference rule) {
    return Objects.requireNonNull(rule.table());
  }

  /** The address of a rule, also of a view's own; null when the relation has none of that name. */
  private @Nullable ObjectAddress find(Relation relation, String name) {
    RuleEntry rule = session.catalog().find(RuleEntry.class, relation.oid(), name);
    if (rule != null) {
      return ObjectAddress.of(rule);
    }
    return name.equals(RuleEntry.OF_VIEW)
            && ViewText.stored(session.catalog(), relation.oid()) != null
        ? ObjectAddress.of(SystemClasses.PG_REWRITE, relation.oid())
        : null;
  }

  private ObjectAddress existing(Relation relation, String name) {
    ObjectAddress rule = find(relation, name);
    if (rule == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "rule \"%s\" for relation \"%s\" does not exist",
          name,
          relation.name());
    }
    return rule;
  }

  ObjectAddress owned(ObjectReference reference, LockMode mode) {
    Relation relation = Names.relation(session, table(reference), mode);
    ObjectAddress rule = existing(relation, reference.name().name());
    session.permissions().requireOwner(SecuredObject.of(session.catalog(), relation).asRelation());
    return rule;
  }

  void drop(DdlStatement.Drop drop) {
    ObjectReference reference = drop.objects().getFirst();
    QualifiedName table = table(reference);
    Relation relation = Names.find(session, table);
    String name = reference.name().name();
    if (drop.ifExists() && (relation == null || find(relation, name) == null)) {
      String schema = table.schema();
      String missing =
          relation != null
              ? "rule \"" + name + "\" for relation \"" + table.display()
              : schema != null && session.catalog().schema(schema) == null
                  ? "schema \"" + schema
                  : "relation \"" + table.display();
      session.notice(Notice.notice(missing + "\" does not exist, skipping"));
    } else {
      new Drops(session).drop(List.of(owned(reference, LockMode.ACCESS_EXCLUSIVE)), drop.cascade());
    }
  }

  void rename(AlterStatement.RenameObject rename) {
    Relation relation = Names.relation(session, table(rename.object()), LockMode.ACCESS_EXCLUSIVE);
    session.permissions().requireOwner(relation);
    RuleEntry rule =
        session
            .catalog()
            .find(RuleEntry.class, existing(relation, rename.object().name().name()).oid());
    if (find(relation, rename.newName()) != null) {
      throw duplicate(rename.newName(), relation);
    }
    if (rule == null) {
      throw invalid("renaming an ON SELECT rule is not allowed");
    }
    requireOwnName(rename.newName(), relation);
    put(relation, rule.with(rename.newName(), rule.enabled()));
  }

  /** Enables or disables a rule of a table that the current role owns. */
  public void setState(TableEntry table, String name, AlterTableCommand.Firing firing) {
    RuleEntry rule = session.catalog().find(RuleEntry.class, existing(table, name).oid());
    if (rule != null) {
      put(table, rule.with(name, firing.code()));
    }
  }
}
