package org.orrery.sql.command.role;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.RowSecurityEntry;
import org.orrery.sql.catalog.RowSecurityEntry.Command;
import org.orrery.sql.catalog.RowSecurityEntry.Policy;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.DdlStatement.CreatePolicy;
import org.orrery.sql.parser.ast.DdlStatement.Drop;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.PlanningContext;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

/** CREATE, ALTER and DROP POLICY, and ALTER TABLE … ROW LEVEL SECURITY. */
public final class PolicyCommands {

  private final SessionAccess session;

  public PolicyCommands(SessionAccess session) {
    this.session = session;
  }

  /** CREATE POLICY; its tag. */
  public String create(CreatePolicy create) {
    Command command = Command.valueOf(create.command().toUpperCase(Locale.ROOT));
    checkClauses(command, create.using() != null, create.check() != null);
    TableEntry table = table(create.table());
    RowSecurityEntry security = of(table);
    if (security.policy(create.name()) != null) {
      throw duplicate(create.name(), table);
    }
    put(
        table,
        security.with(
            new Policy(
                (int) session.tables().catalog().allocateOids(1),
                create.name(),
                create.permissive(),
                command,
                roles(create.roles()),
                stored(table, create.using()),
                stored(table, create.check()))));
    return "CREATE POLICY";
  }

  private static void checkClauses(Command command, boolean hasUsing, boolean hasCheck) {
    String flaw =
        switch (command) {
          case INSERT -> hasUsing ? "only WITH CHECK expression allowed for INSERT" : null;
          case SELECT, DELETE ->
              hasCheck ? "WITH CHECK cannot be applied to SELECT or DELETE" : null;
          case ALL, UPDATE -> null;
        };
    if (flaw != null) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "%s", flaw);
    }
  }

  /** ALTER POLICY; its tag. */
  public String alter(AlterStatement.AlterPolicy alter) {
    TableEntry table = table(nameOfTable(alter.object()));
    Policy policy = existing(table, alter.object().name().name());
    if (alter.check() != null
        && (policy.command() == Command.SELECT || policy.command() == Command.DELETE)) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "only USING expression allowed for SELECT, DELETE");
    }
    checkClauses(policy.command(), alter.using() != null, alter.check() != null);
    List<RoleName> roles = alter.roles();
    String using = stored(table, alter.using());
    String check = stored(table, alter.check());
    put(
        table,
        of(table)
            .with(
                new Policy(
                    policy.oid(),
                    policy.name(),
                    policy.isPermissive(),
                    policy.command(),
                    roles == null ? policy.roles() : roles(roles),
                    using == null ? policy.usingQuery() : using,
                    check == null ? policy.checkQuery() : check)));
    return "ALTER POLICY";
  }

  /** ALTER POLICY … RENAME TO; its tag. */
  public String rename(AlterStatement.RenameObject rename) {
    TableEntry table = table(nameOfTable(rename.object()));
    Policy policy = existing(table, rename.object().name().name());
    if (of(table).policy(rename.newName()) != null) {
      throw duplicate(rename.newName(), table);
    }
    put(table, of(table).with(policy.withName(rename.newName())));
    return "ALTER POLICY";
  }

  /** DROP POLICY; its tag. */
  public String drop(Drop drop) {
    for (ObjectReference reference : drop.objects()) {
      QualifiedName name = nameOfTable(reference);
      if (drop.ifExists() && Names.find(session, name) == null) {
        notice("relation \"" + name.display() + "\" does not exist, skipping");
        continue;
      }
      TableEntry table = Names.table(session, name, LockMode.ACCESS_EXCLUSIVE);
      session.permissions().requireOwner(SecuredObject.of(session.catalog(), table).asRelation());
      String policyName = reference.name().name();
      if (drop.ifExists() && of(table).policy(policyName) == null) {
        notice(
            "policy \""
                + policyName
                + "\" for relation \""
                + name.display()
                + "\" does not exist, skipping");
        continue;
      }
      Policy policy = existing(table, policyName);
      new Drops(session)
          .drop(List.of(ObjectAddress.of(SystemClasses.PG_POLICY, policy.oid())), drop.cascade());
    }
    return "DROP POLICY";
  }

  /** ALTER TABLE … [ENABLE | DISABLE | FORCE | NO FORCE] ROW LEVEL SECURITY. */
  public void setSecurity(TableEntry table, AlterTableCommand.RowSecurity command) {
    RowSecurityEntry before = of(table);
    boolean isEnabled =
        switch (command.mode()) {
          case "enable" -> true;
          case "disable" -> false;
          default -> before.isEnabled();
        };
    boolean isForced =
        switch (command.mode()) {
          case "force" -> true;
          case "no force" -> false;
          default -> before.isForced();
        };
    put(table, new RowSecurityEntry(table.oid(), isEnabled, isForced, before.policies()));
  }

  /**
   * A policy of a table.
   *
   * @throws OrreryException {@code 42704} when there is none of the name
   */
  public Policy existing(TableEntry table, String name) {
    Policy policy = of(table).policy(name);
    if (policy == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "policy \"%s\" for table \"%s\" does not exist",
          name,
          table.name());
    }
    return policy;
  }

  private static OrreryException duplicate(String name, TableEntry table) {
    return OrreryException.of(
        SqlState.DUPLICATE_OBJECT,
        "policy \"%s\" for table \"%s\" already exists",
        name,
        table.name());
  }

  private static QualifiedName nameOfTable(ObjectReference policy) {
    return Objects.requireNonNull(policy.table(), "a policy without a table");
  }

  private TableEntry table(QualifiedName name) {
    TableEntry table = Names.table(session, name, LockMode.ACCESS_EXCLUSIVE);
    if (ForeignTableEntry.isOne(session.catalog(), table)) {
      throw Names.wrongType(table, "a table");
    }
    session.permissions().requireOwner(table);
    return table;
  }

  private RowSecurityEntry of(TableEntry table) {
    RowSecurityEntry security = session.catalog().rowSecurity(table.oid());
    return security == null ? RowSecurityEntry.none(table.oid()) : security;
  }

  /** Plans that know the table without its policies are made again. */
  private void put(TableEntry table, RowSecurityEntry security) {
    session.apply(new CatalogChange(session.catalog()).put(security).put(table.nextVersion()));
  }

  private List<Integer> roles(List<RoleName> names) {
    boolean isForAll =
        names.isEmpty() || names.stream().anyMatch(each -> each.kind() == RoleName.Kind.PUBLIC);
    if (isForAll && names.size() > 1) {
      session.notice(
          Notice.warning(
                  SqlState.INVALID_PARAMETER_VALUE, "ignoring specified roles other than PUBLIC")
              .withHint("All roles are members of the PUBLIC role."));
    }
    var roles = new ArrayList<Integer>();
    for (RoleName name : isForAll ? List.<RoleName>of() : names) {
      roles.add(Roles.find(session, name).oid());
    }
    return isForAll ? List.of(0) : roles;
  }

  /** A condition as the WHERE of a stored query of the table. */
  private @Nullable String stored(TableEntry table, @Nullable Expression condition) {
    if (condition == null) {
      return null;
    }
    int place = condition.position();
    var name =
        new QualifiedName(
            List.of(SqlNames.schema(session.catalog(), table.schemaOid()), table.name()), place);
    var from = new TableRef.Relation(name, false, null, null, place);
    var query = SelectStatement.of(QueryBody.Select.of(List.of(), List.of(from), condition, place));
    // PostgreSQL has no places for what is wrong with a policy.
    return OrreryException.withoutPosition(() -> stored(table, condition, query));
  }

  private String stored(TableEntry table, Expression condition, SelectStatement query) {
    PlanningContext context = session.planning().as(RowReader.SERVER);
    try {
      return session.planner().storedQuery(query, context);
    } catch (OrreryException e) {
      // The query's error speaks of WHERE; the same one in a policy's words comes first.
      session.planner().checkPolicy(table, condition, context);
      throw e;
    }
  }

  private void notice(String message) {
    session.notice(Notice.notice(message));
  }
}
