package org.orrery.sql.command.type;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Dependencies;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.CheckEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.TypeEntry.Domain;
import org.orrery.sql.parser.ast.AlterStatement.AlterDomain;
import org.orrery.sql.parser.ast.AlterStatement.RenameMember;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.Constraint;
import org.orrery.sql.parser.ast.Constraint.Kind;
import org.orrery.sql.parser.ast.DdlStatement.CreateDomain;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.routine.event.EventTriggers;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementPlanner.TypeReference;
import org.orrery.sql.session.StatementPlanner.WrittenExpressions;
import org.orrery.sql.session.TypeFinder;
import org.orrery.sql.table.RowChecks;
import org.orrery.storage.api.lock.LockMode;

/** CREATE and ALTER DOMAIN. */
public final class DomainCommands {

  /** What conditions call the value. */
  private static final String VALUE = "value";

  private final SessionAccess session;

  public DomainCommands(SessionAccess session) {
    this.session = session;
  }

  /** CREATE DOMAIN. */
  public String create(CreateDomain create) {
    TypeReference over = session.planner().type(create.type(), session.planning());
    if (over.type().variety() == SqlType.Variety.PSEUDO) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "\"%s\" is not a valid base type for a domain",
              TypeNames.format(over.type(), -1))
          .at(create.type().position());
    }
    TypeFinder.use(session, over.type());
    int collation =
        ColumnCollations.declared(
            session.catalog(), session.searchPath(), over.type(), create.collation());
    TypeEntry base = session.catalog().definedType(over.type().oid());
    String inherited =
        base != null && base.oid() == over.type().oid() && base.definition() instanceof Domain inner
            ? inner.defaultSql()
            : null;
    var domain =
        new Domain(
            over.type().oid(),
            over.typmod(),
            false,
            inherited,
            List.of(),
            collation,
            create.type().arrayBounds().size());
    boolean hasNull = false;
    boolean hasDefault = false;
    for (Constraint constraint : create.constraints()) {
      switch (constraint.kind()) {
        case Kind.NotNull _ -> domain = domain.withNotNull(true);
        case Kind.Null _ -> hasNull = true;
        case Kind.Default(Expression value) -> {
          if (hasDefault) {
            throw OrreryException.of(SqlState.SYNTAX_ERROR, "multiple default expressions");
          }
          hasDefault = true;
          domain = withDefault(create.name().name(), domain, value);
        }
        case Kind.Check _ -> domain = withCheck(create.name().name(), domain, constraint);
        default -> throw unsupported(constraint);
      }
      if (hasNull && domain.isNotNull()) {
        throw OrreryException.of(SqlState.SYNTAX_ERROR, "conflicting NULL/NOT NULL constraints")
            .at(constraint.position());
      }
    }
    new TypeCommands(session).define(create.name(), domain);
    return "CREATE DOMAIN";
  }

  private static OrreryException unsupported(Constraint constraint) {
    String what =
        switch (constraint.kind()) {
          case Kind.Unique _ -> "unique constraints";
          case Kind.PrimaryKey _ -> "primary key constraints";
          case Kind.ForeignKey _ -> "foreign key constraints";
          case Kind.Exclusion _ -> "exclusion constraints";
          default -> "these constraints";
        };
    return OrreryException.of(SqlState.SYNTAX_ERROR, "%s not possible for domains", what)
        .at(constraint.position());
  }

  private Domain withDefault(String name, Domain domain, @Nullable Expression value) {
    if (value == null) {
      // A domain without a default takes that of the domain below.
      return hasDefault(domain.overOid())
          ? withDefault(name, domain, new Expression.NullLiteral(-1))
          : domain.withDefault(null);
    }
    TableEntry typed = typed(name, domain, Deparser.expression(value), Map.of(VALUE, value), null);
    return domain.withDefault(typed.columns().getFirst().defaultSql());
  }

  /** Whether a type is a domain that has a default, or takes one from below. */
  private boolean hasDefault(int oid) {
    TypeEntry type = session.catalog().definedType(oid);
    return type != null
        && type.oid() == oid
        && type.definition() instanceof Domain domain
        && (domain.defaultSql() != null || hasDefault(domain.overOid()));
  }

  /**
   * The expressions of a domain as the catalog keeps them: as if for a table with one column {@code
   * value}.
   */
  private TableEntry typed(
      String name,
      Domain domain,
      @Nullable String defaultSql,
      Map<String, Expression> defaults,
      @Nullable Expression check) {
    SqlType over = session.catalog().type(domain.overOid());
    if (over == null) {
      throw Invariant.broken("a domain over nothing: " + name);
    }
    var column = new ColumnEntry(1, VALUE, over, domain.typmod(), false, defaultSql, false, null);
    var checks = new ArrayList<CheckEntry>();
    if (check != null) {
      checks.add(new CheckEntry(0, name, Deparser.expression(check), true));
    }
    var table =
        new TableEntry(
            0,
            SystemSchemas.PUBLIC,
            name,
            SystemSchemas.POSTGRES_ROLE,
            0,
            1,
            List.of(column),
            1,
            checks,
            null);
    var written = new WrittenExpressions(defaults, check == null ? Map.of() : Map.of(name, check));
    session.planner().checkWritten(table, written, session.planning());
    return session.planner().typed(table, written, session.planning());
  }

  private Domain withCheck(String domainName, Domain domain, Constraint constraint) {
    if (!(constraint.kind() instanceof Kind.Check(Expression condition, boolean isNoInherit))) {
      throw unsupported(constraint);
    }
    if (isNoInherit) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION,
          "check constraints for domains cannot be marked NO INHERIT");
    }
    if (Boolean.TRUE.equals(constraint.deferrable())) {
      throw OrreryException.notSupported(
          "specifying constraint deferrability not supported for domains");
    }
    Set<String> taken = new HashSet<>();
    domain.checks().forEach(check -> taken.add(check.name()));
    String name = constraint.name();
    if (name == null) {
      name = Names.choose(domainName, null, "check", taken::contains);
    } else if (taken.contains(name)) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT,
          "constraint \"%s\" for domain \"%s\" already exists",
          name,
          domainName);
    }
    TableEntry typed = typed(domainName, domain, null, Map.of(), condition);
    var checks = new ArrayList<>(domain.checks());
    checks.add(
        new CheckEntry(
            (int) session.tables().catalog().allocateOids(1),
            name,
            typed.checks().getFirst().conditionSql(),
            !constraint.notValid()));
    return domain.withChecks(checks);
  }

  private TypeEntry owned(QualifiedName name) {
    return TypeCommands.owned(
        session, name, SqlType.Variety.DOMAIN, "a domain", LockMode.ACCESS_EXCLUSIVE);
  }

  /** ALTER DOMAIN. */
  public String alter(AlterDomain alter) {
    TypeEntry type = owned(alter.name());
    if (!(type.definition() instanceof Domain domain)) {
      return "ALTER DOMAIN";
    }
    Domain changed =
        switch (alter.command()) {
          case AlterTableCommand.ColumnDefault change ->
              withDefault(type.name(), domain, change.expression());
          case AlterTableCommand.ColumnNotNull change -> {
            if (change.notNull() && !domain.isNotNull()) {
              checkRows(type, "value IS DISTINCT FROM NULL", false);
            }
            yield domain.withNotNull(change.notNull());
          }
          case AlterTableCommand.AddConstraint add -> {
            Domain with = withCheck(type.name(), domain, add.constraint());
            if (!add.constraint().notValid()) {
              checkRows(type, with.checks().getLast().conditionSql(), true);
            }
            yield with;
          }
          case AlterTableCommand.DropConstraint drop -> without(type, domain, drop);
          case AlterTableCommand.ValidateConstraint validate -> {
            CheckEntry check = find(domain, validate.name());
            if (check == null) {
              throw missing(type, validate.name());
            }
            checkRows(type, check.conditionSql(), true);
            var checks = new ArrayList<>(domain.checks());
            checks.set(checks.indexOf(check), check.validated());
            yield domain.withChecks(checks);
          }
          default ->
              throw OrreryException.notSupported("this form of ALTER DOMAIN is not supported")
                  .at(alter.position());
        };
    new TypeCommands(session).put(type.with(changed));
    return "ALTER DOMAIN";
  }

  /** ALTER DOMAIN … RENAME CONSTRAINT. */
  public String renameConstraint(RenameMember rename) {
    String name = rename.memberName();
    TypeEntry type = owned(rename.name());
    if (type.definition() instanceof Domain domain) {
      CheckEntry check = find(domain, name);
      if (check == null) {
        throw OrreryException.of(
            SqlState.UNDEFINED_OBJECT,
            "constraint \"%s\" for domain %s does not exist",
            name,
            Deparser.identifier(type.name()));
      }
      if (find(domain, rename.newName()) != null) {
        throw OrreryException.of(
            SqlState.DUPLICATE_OBJECT,
            "constraint \"%s\" for domain %s already exists",
            rename.newName(),
            Deparser.identifier(type.name()));
      }
      var checks = new ArrayList<>(domain.checks());
      checks.set(checks.indexOf(check), check.withName(rename.newName()));
      new TypeCommands(session).put(type.with(domain.withChecks(checks)));
    }
    return "ALTER DOMAIN";
  }

  private static @Nullable CheckEntry find(Domain domain, String name) {
    return domain.checks().stream()
        .filter(check -> check.name().equals(name))
        .findFirst()
        .orElse(null);
  }

  private static OrreryException missing(TypeEntry type, String name) {
    return OrreryException.of(
        SqlState.UNDEFINED_OBJECT,
        "constraint \"%s\" of domain \"%s\" does not exist",
        name,
        type.name());
  }

  private Domain without(TypeEntry type, Domain domain, AlterTableCommand.DropConstraint drop) {
    CheckEntry check = find(domain, drop.name());
    if (check == null) {
      OrreryException missing = missing(type, drop.name());
      if (!drop.ifExists()) {
        throw missing;
      }
      session.notice(Notice.notice(missing.getMessage() + ", skipping"));
      return domain;
    }
    EventTriggers.of(session).dropping(ObjectAddress.constraint(check.oid()));
    return domain.withChecks(domain.checks().stream().filter(each -> !each.equals(check)).toList());
  }

  /** Whether a column's domain is this one, or over it; else the values are parts of others. */
  private boolean isOver(int oid, TypeEntry domain) {
    TypeEntry type = session.catalog().definedType(oid);
    return oid == domain.oid()
        || (type != null
            && type.oid() == oid
            && type.definition() instanceof Domain each
            && isOver(each.overOid(), domain));
  }

  /** Looks at all columns of the domain, and of domains over it. */
  private void checkRows(TypeEntry type, String condition, boolean isCheck) {
    var rows = new RowChecks(session);
    session.lockAll(
        catalog ->
            catalog.dependencies().columnsOfType(type.oid()).stream()
                .map(Dependencies.StoredColumn::table)
                .toList(),
        LockMode.SHARE);
    for (Dependencies.StoredColumn use :
        session.catalog().dependencies().columnsOfType(type.oid())) {
      ColumnEntry column = use.column();
      if (!isOver(column.domainOid(), type)) {
        throw OrreryException.notSupported(
            "cannot alter type \"%s\" because column \"%s.%s\" uses it",
            type.name(), use.table().name(), column.name());
      }
      Relation table = use.table();
      if (rows.breaks(use.table(), column, VALUE, condition)) {
        OrreryException error =
            isCheck
                ? OrreryException.of(
                    SqlState.CHECK_VIOLATION,
                    "column \"%s\" of table \"%s\" contains values that violate the new constraint",
                    column.name(),
                    table.name())
                : OrreryException.of(
                    SqlState.NOT_NULL_VIOLATION,
                    "column \"%s\" of table \"%s\" contains null values",
                    column.name(),
                    table.name());
        String schema = session.catalog().storageSchema(use.table()).schemaName();
        throw error.about(ErrorSubject.column(schema, table.name(), column.name()));
      }
    }
  }
}
