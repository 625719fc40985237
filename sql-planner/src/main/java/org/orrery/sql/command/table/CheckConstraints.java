package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.CheckEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.command.table.Alteration.Pass;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.Constraint;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.relation.Inherited;
import org.orrery.sql.pgcatalog.text.ColumnReferences;
import org.orrery.sql.pgcatalog.text.ExpressionText;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementPlanner.WrittenExpressions;
import org.orrery.sql.table.RowChecks;
import org.orrery.sql.table.TableRows;

/**
 * Adds, validates and drops CHECK constraints, also in the table's children. DROP CONSTRAINT and
 * VALIDATE CONSTRAINT of other sorts come by here.
 */
final class CheckConstraints {

  private final Alteration alteration;
  private final SessionAccess session;

  CheckConstraints(Alteration alteration) {
    this.alteration = alteration;
    this.session = alteration.session();
  }

  /** {@code 42710 constraint "c" for relation "t" already exists}. */
  static OrreryException duplicate(TableEntry table, String name) {
    return OrreryException.of(
        SqlState.DUPLICATE_OBJECT,
        "constraint \"%s\" for relation \"%s\" already exists",
        name,
        table.name());
  }

  /**
   * Adds a constraint as a statement has it.
   *
   * @param isNew whether the statement creates the table
   */
  void add(Constraint constraint, boolean isNew) {
    TableEntry table = alteration.table();
    var kind = (Constraint.Kind.Check) constraint.kind();
    String name = constraint.name();
    if (name == null) {
      // Named after the column it reads, when it is one, wherever it is written.
      Set<String> read = ColumnReferences.of(kind.expression());
      read.removeIf(each -> each.equals(table.name()) && table.column(each) == null);
      String about = read.size() == 1 ? read.iterator().next() : null;
      Set<String> taken = ForeignKeyCommands.namesOf(session.catalog(), table);
      name =
          Names.choose(
              table.name(),
              about,
              "check",
              each ->
                  taken.contains(each) || session.catalog().hasConstraint(table.schemaOid(), each));
    }
    var check =
        new CheckEntry(
            0,
            name,
            Deparser.expression(kind.expression()),
            isNew || !constraint.notValid(),
            !kind.noInherit());
    List<ColumnEntry> bare = table.columns().stream().map(each -> each.asGenerated(null)).toList();
    TableEntry alone = table.with(bare, table.lastColumnNumber(), List.of(check));
    var written = new WrittenExpressions(Map.of(), Map.of(name, kind.expression()));
    if (isNew) {
      session.planner().checkWritten(alone, written, session.planning());
    }
    TableEntry typed = session.planner().typed(alone, written, session.planning());
    session.planner().tableExpressions(typed, session.planning());
    add(table, typed.checks().getFirst(), true);
  }

  /** Adds a constraint of another table, which LIKE names. */
  void copy(TableEntry source, CheckEntry check) {
    refuseWholeRow(source, check, alteration.table().name());
    add(alteration.table(), check.validated(), true);
  }

  private void add(TableEntry table, CheckEntry given, boolean isOwn) {
    if (ForeignKeyCommands.namesOf(session.catalog(), table).contains(given.name())) {
      merge(table, given, isOwn);
      return;
    }
    var check =
        new CheckEntry(
            (int) session.tables().catalog().allocateOids(1),
            given.name(),
            given.conditionSql(),
            given.isValidated(),
            given.isInheritable());
    var checks = new ArrayList<>(table.checks());
    checks.add(check);
    TableEntry changed = table.with(table.columns(), table.lastColumnNumber(), checks);
    TableTree.requireInheritable(session.catalog(), changed);
    alteration.put(changed);
    if (check.isValidated()) {
      alteration.add(Pass.ROWS, () -> checkRows(table, check));
    }
    if (check.isInheritable()) {
      if (alteration.skipsChildren()) {
        throw Alteration.invalid("constraint must be added to child tables too");
      }
      for (TableEntry child : alteration.children(table)) {
        refuseWholeRow(table, check, child.name());
        add(alteration.current(child), check, false);
      }
    }
  }

  /** A constraint names its table's whole row by the table's name, which another table lacks. */
  static boolean isTransferable(TableEntry source, CheckEntry check, String target) {
    return target.equals(source.name())
        || !ExpressionText.columnsAndRow(check.conditionSql(), source).contains(0);
  }

  /** {@code 0A000} unless the table named {@code target} can take over the constraint. */
  static void refuseWholeRow(TableEntry source, CheckEntry check, String target) {
    if (!isTransferable(source, check, target)) {
      throw OrreryException.notSupported("cannot convert whole-row table reference")
          .withDetail(
              "Constraint \"%s\" contains a whole-row reference to table \"%s\"."
                  .formatted(check.name(), source.name()));
    }
  }

  private void checkRows(TableEntry table, CheckEntry check) {
    if (TableRows.exist(session, alteration.current(table))) {
      new RowChecks(session).check(alteration.current(table), check);
    }
  }

  /** A table may have one constraint both from its parents and of its own. */
  private void merge(TableEntry table, CheckEntry added, boolean isOwn) {
    CheckEntry there = find(table, added.name());
    if (there == null
        || !there.conditionSql().equals(added.conditionSql())
        || (isOwn && Inherited.isLocal(session.catalog(), table, there))) {
      throw duplicate(table, added.name());
    }
    String other = null;
    if (!there.isInheritable()) {
      other = "non-inherited";
    } else if (!added.isInheritable()) {
      other = "inherited";
    } else if (added.isValidated() && !there.isValidated()) {
      other = "NOT VALID";
    }
    if (other != null) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION,
          "constraint \"%s\" conflicts with %s constraint on relation \"%s\"",
          added.name(),
          other,
          table.name());
    }
    alteration.notice("merging constraint \"" + added.name() + "\" with inherited definition");
    if (isOwn
        || (alteration.before().relation(table.oid()) instanceof TableEntry before
            && find(before, there.name()) != null
            && Inherited.isLocal(alteration.before(), before, there))) {
      alteration.declare(table, there.oid());
    }
  }

  private static @Nullable CheckEntry find(TableEntry table, String name) {
    return table.checks().stream().filter(each -> each.name().equals(name)).findAny().orElse(null);
  }

  /** VALIDATE CONSTRAINT. */
  void validate(String name) {
    TableEntry root = alteration.table();
    CheckEntry named = find(root, name);
    if (named == null) {
      new ForeignKeyCommands(session).validate(root, name);
      return;
    }
    if (!named.isValidated() && named.isInheritable() && alteration.skipsChildren()) {
      throw Alteration.invalid("constraint must be validated on child tables too");
    }
    for (TableEntry table : named.isInheritable() ? alteration.tree() : List.of(root)) {
      CheckEntry check = find(table, name);
      if (check != null && !check.isValidated()) {
        List<CheckEntry> checks =
            table.checks().stream()
                .map(each -> each.equals(check) ? each.validated() : each)
                .toList();
        alteration.put(table.with(table.columns(), table.lastColumnNumber(), checks));
        alteration.add(Pass.ROWS, () -> checkRows(table, check));
      }
    }
  }

  /** DROP CONSTRAINT. */
  void drop(AlterTableCommand.DropConstraint drop) {
    TableEntry table = alteration.table();
    CatalogValue catalog = session.catalog();
    String words = "constraint \"%s\" of relation \"%s\"".formatted(drop.name(), table.name());
    Integer oid = ForeignKeyCommands.constraintsOf(catalog, table).get(drop.name());
    if (oid == null) {
      if (!drop.ifExists()) {
        throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "%s does not exist", words);
      }
      alteration.notice(words + " does not exist, skipping");
      return;
    }
    CheckEntry check = find(table, drop.name());
    var address = ObjectAddress.constraint(oid);
    CatalogEntry holder = Objects.requireNonNull(catalog.dependencies().holder(address));
    if (check == null
        ? Inherited.parentConstraint(catalog, holder.oid()) != 0
        : check.isInheritable() && Inherited.count(catalog, table, check) > 0) {
      throw Alteration.invalid("cannot drop inherited " + words);
    }
    if (holder instanceof ForeignKeyEntry key) {
      // Checks that are put off would be lost with the key.
      PendingWork.requireNone(
          session, TableTree.table(catalog, key.referencedOid()), "ALTER TABLE");
    }
    if (check == null) {
      new Drops(session).drop(List.of(address), drop.cascade());
    } else {
      drop(table, check);
    }
  }

  private void drop(TableEntry table, CheckEntry check) {
    if (alteration.skipsPartitions()) {
      throw Alteration.notOnly(
          "cannot remove constraint from only the partitioned table when partitions exist");
    }
    new Drops(session).drop(List.of(ObjectAddress.constraint(check.oid())), false);
    for (TableEntry each :
        check.isInheritable() ? alteration.children(table) : List.<TableEntry>of()) {
      TableEntry child = alteration.current(each);
      CheckEntry own = find(child, check.name());
      if (own != null && alteration.isOnly()) {
        alteration.declare(child, own.oid());
      } else if (own != null
          && Inherited.count(session.catalog(), child, own) == 0
          && !Inherited.isDeclared(session.catalog(), child, own.oid())) {
        drop(child, own);
      }
    }
  }
}
