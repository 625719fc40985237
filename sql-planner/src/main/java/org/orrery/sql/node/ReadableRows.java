package org.orrery.sql.node;

import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.ReadableColumns;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.pgcatalog.text.IndexText;
import org.orrery.sql.policy.RowPolicies;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.DuplicateKey;

/** What the role of a session may read now. */
record ReadableRows(SessionAccess session) implements ReadableColumns.Source {

  @Override
  public ReadableColumns of(int tableOid) {
    Catalog catalog = session.catalog();
    Permissions permissions = session.permissions();
    Relation relation = catalog.relation(tableOid);
    if (relation == null) {
      return new ReadableColumns(false, Set.of(), false);
    }
    var reader = new RowReader(permissions.role().oid(), false);
    boolean isFiltered =
        relation instanceof TableEntry table && RowPolicies.of(catalog, table, reader) != null;
    SecuredObject object = SecuredObject.of(catalog, relation);
    return new ReadableColumns(
        Privilege.SELECT.isIn(permissions.privileges(object)),
        relation.columns().stream()
            .map(ColumnEntry::number)
            .filter(each -> Privilege.SELECT.isIn(permissions.ofColumn(object.oid(), each)))
            .collect(Collectors.toSet()),
        isFiltered);
  }

  @Override
  public boolean isKeyReadable(int indexOid) {
    IndexEntry index = session.catalog().index(indexOid);
    return index != null && of(index.tableOid()).areReadable(index.columns());
  }

  @Override
  public @Nullable String shownKey(DuplicateKey duplicate, ExecutionContext context) {
    IndexEntry index = Objects.requireNonNull(session.catalog().index(duplicate.indexOid()));
    String key = duplicate.key(context.format(), (part, row) -> value(index, part, row, context));
    String columns = IndexText.columns(session.catalog(), index);
    return key != null && key.startsWith(columns)
        ? IndexText.shownColumns(session.catalog(), session.searchPath(), index)
            + key.substring(columns.length())
        : key;
  }

  /** In the context of the statement: its transaction has failed, and gives no other. */
  private @Nullable Object value(IndexEntry index, int part, Batch row, ExecutionContext context) {
    TableEntry table = TableTree.table(session.catalog(), index.tableOid());
    Expr value = session.planner().indexKey(table, index.keys().get(part), session.planning());
    Evaluator evaluator = new OperatorFactory(context).expressions().compile(value);
    return evaluator.evaluate(row, null, 1).get(0);
  }
}
