package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import org.orrery.base.error.OrreryException;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.IndexLookups;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.StoredKey;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.collation.OrderKeys;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.function.kernel.CanonicalValue;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.DdlStatement.CreateIndex;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.IndexElement;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.ChunkLayout;

/** Decides which keys of an index storage keeps beside the rows; see {@link StoredKey}. */
final class StoredKeyChoice {

  private final SessionAccess session;

  StoredKeyChoice(SessionAccess session) {
    this.session = session;
  }

  /** Whether an index may have computed keys, which are put beside the rows. */
  boolean mayRewrite(CreateIndex create, Relation indexed) {
    if ((create.unique() && create.where() != null)
        || create.elements().stream().anyMatch(each -> each.expression() != null)) {
      return true;
    }
    if (!(indexed instanceof TableEntry table)) {
      return false;
    }
    Expression condition = create.where();
    return ((condition != null && !IndexLookups.isAnsweredByColumns(table, condition))
            || mayNeedOrder(create, table))
        && ChunkLayout.of(session, table).isEmpty();
  }

  /** Whether an index on columns may need further keys to give their values in order. */
  private boolean mayNeedOrder(CreateIndex create, TableEntry table) {
    boolean isOfAllValues = !create.unique() && create.where() == null;
    boolean mayOrder = create.method() == null || create.method().equals(IndexEntry.BTREE);
    for (IndexElement element : create.elements().reversed()) {
      ColumnEntry column = table.column(Objects.requireNonNull(element.column()));
      if (column == null) {
        continue;
      }
      int collation = collationOf(element, column);
      if (isOfAllValues
          ? hasOwnOrder(column, collation)
              || (mayOrder && OrderKeys.areIndexed(column.type().base()))
          : mayOrder && isOfLanguage(column, collation)) {
        return true;
      }
      mayOrder &= !endsSeries(table, column);
    }
    return false;
  }

  /** Whether an index on columns is unique by forms of their values that are kept beside them. */
  boolean enforcesOtherForms(CreateIndex create, Relation indexed) {
    if (!create.unique() || !(indexed instanceof TableEntry table)) {
      return false;
    }
    for (IndexElement element : create.elements()) {
      ColumnEntry column = table.column(Objects.requireNonNull(element.column()));
      if (column == null) {
        continue;
      }
      var key = new IndexEntry.Key(column.number(), null, false, false);
      if (isFolded(table, key)
          || hasSeveralForms(table, key)
          || !ColumnCollations.of(session.catalog(), collationOf(element, column))
              .isDeterministic()) {
        return true;
      }
    }
    return false;
  }

  private int collationOf(IndexElement element, ColumnEntry column) {
    QualifiedName name = element.collation();
    CollationEntry named =
        name == null
            ? null
            : TextObjects.COLLATIONS.find(session.catalog(), session.searchPath(), name.parts());
    return named == null ? column.collationOid() : named.oid();
  }

  /** Whether the texts of a column are in another order than their bytes. */
  private boolean hasOwnOrder(ColumnEntry column, int collationOid) {
    return column.type() == BuiltinTypes.CITEXT
        || !ColumnCollations.of(session.catalog(), collationOid).isBytewise();
  }

  /**
   * Whether a column's texts are under a language's collation, but equal only with equal bytes. A
   * unique index then keeps no sort keys to enforce them.
   */
  private boolean isOfLanguage(ColumnEntry column, int collationOid) {
    SqlType type = column.type().base();
    Collation collation = ColumnCollations.of(session.catalog(), collationOid);
    return (type == BuiltinTypes.TEXT || type == BuiltinTypes.VARCHAR)
        && !collation.isBytewise()
        && collation.isDeterministic();
  }

  /**
   * The same with columns for the keys that storage keeps: to enforce them, or to look rows up by
   * them. No chunk is rewritten for look-ups alone.
   *
   * @param mayRewrite whether a table without chunks may be rewritten for look-ups
   */
  IndexEntry stored(TableEntry table, IndexEntry index, boolean mayRewrite) {
    return mayRewrite && lacksValues(table, index) && ChunkLayout.of(session, table).isEmpty()
        ? storedAnew(table, index)
        : withColumns(table, index, false);
  }

  /** The same for a table whose rows are rewritten for this index. */
  IndexEntry storedAnew(TableEntry table, IndexEntry index) {
    IndexEntry keyed = keyedAnew(table, index);
    return !index.isInvalid() && lacksCondition(table, index)
        ? keyed.withConditionStoredAs(newColumn())
        : keyed;
  }

  /**
   * The same for a table that is rewritten for another reason. An index without marks gets none,
   * since its table may have rows for which its condition fails.
   */
  IndexEntry keyedAnew(TableEntry table, IndexEntry index) {
    return withColumns(table, index, true);
  }

  /**
   * Whether an index would find rows by an expression or by its condition, or give values in order,
   * if storage kept their values.
   */
  boolean lacksValues(TableEntry table, IndexEntry index) {
    return index.keys().stream().anyMatch(key -> lacksKey(table, index, key))
        || lacksCondition(table, index);
  }

  private static boolean lacksCondition(TableEntry table, IndexEntry index) {
    String condition = index.predicateSql();
    return condition != null
        && index.conditionStoredAs() == 0
        && !index.isUnique()
        && !index.isOfExclude()
        && !IndexLookups.isAnsweredByColumns(table, ExpressionSql.parse(condition));
  }

  private boolean lacksKey(TableEntry table, IndexEntry index, IndexEntry.Key key) {
    if (wantsOrderKey(table, index, key)) {
      return !key.isByOrderKey();
    } else if (wantsSecondKey(table, index, key)) {
      return key.orderedAs() == 0;
    }
    return key.storedAs() == 0
        && (key.column() == 0 ? isForLookups(table, index, key) : isForOrder(table, index, key));
  }

  private IndexEntry withColumns(TableEntry table, IndexEntry index, boolean mayRewrite) {
    if (index.isInvalid()) {
      return index;
    }
    var keys = new ArrayList<IndexEntry.Key>(index.keys());
    boolean isPartial = index.predicateSql() != null;
    int conditional = index.isUnique() && isPartial ? conditional(table, keys) : -1;
    for (int i = 0; i < keys.size(); i++) {
      IndexEntry.Key written = keys.get(i);
      if ((mayRewrite || written.isByOrderKey()) && wantsOrderKey(table, index, written)) {
        if (!written.isByOrderKey()) {
          keys.set(i, written.bySortKey(false, false).byOrderKey(newColumn()));
        }
        continue;
      }
      boolean isForOrder =
          (mayRewrite || written.storedAs() != 0) && isForOrder(table, index, written);
      boolean isByFields = index.isEnforced() && isByFields(table, written);
      IndexEntry.Key key =
          written.bySortKey(
              index.isEnforced()
                  ? isByFields || needsSortKey(table, written) || hasSeveralForms(table, written)
                  : isForOrder && !isFolded(table, written),
              isByFields);
      keys.set(i, key);
      boolean isKept =
          key.isBySortKey()
              || isForOrder
              || i == conditional
              || (index.hasRowKeys() && !isTime(table, key))
              || (index.isEnforced() && isFolded(table, key))
              || (key.column() == 0 && index.isUnique())
              || (key.column() == 0
                  && (mayRewrite || key.storedAs() != 0)
                  && isForLookups(table, index, key));
      if (isKept != (key.storedAs() != 0)) {
        keys.set(i, key.withStoredAs(isKept ? newColumn() : 0));
      }
    }
    return withSecondKeys(table, index.withKeys(keys, index.predicateSql()), mayRewrite);
  }

  private IndexEntry withSecondKeys(TableEntry table, IndexEntry index, boolean mayRewrite) {
    var keys = new ArrayList<IndexEntry.Key>();
    for (IndexEntry.Key key : index.keys()) {
      if (!wantsSecondKey(table, index, key)) {
        keys.add(key.withOrderedAs(0));
      } else {
        keys.add(mayRewrite && key.orderedAs() == 0 ? key.withOrderedAs(newColumn()) : key);
      }
    }
    return index.withKeys(keys, index.predicateSql());
  }

  private int newColumn() {
    return (int) session.tables().catalog().allocateOids(1);
  }

  /** Whether a key may be under a nondeterministic collation. */
  private boolean needsSortKey(TableEntry table, IndexEntry.Key key) {
    Catalog catalog = session.catalog();
    IntPredicate isLoose = oid -> !ColumnCollations.of(catalog, oid).isDeterministic();
    SqlType type = key.type();
    if (key.column() == 0 && key.collation() == null) {
      // The key of an expression is under whatever collation the expression has.
      return type != null
          && SortKeys.isCollatable(type)
          && type != BuiltinTypes.CITEXT
          && (String.valueOf(key.expressionSql()).contains(" COLLATE ")
              || table.columns().stream().mapToInt(ColumnEntry::collationOid).anyMatch(isLoose));
    }
    boolean isNeeded = isLoose.test(key.collationOid(catalog, table));
    if (isNeeded && isDimension(table, key)) {
      throw OrreryException.notSupported(
          "a unique index is not supported on a dimension of a nondeterministic collation");
    }
    return isNeeded;
  }

  /** Whether a key is of composite values. An expression's stays readable, if it can. */
  private boolean isByFields(TableEntry table, IndexEntry.Key key) {
    if (key.column() == 0) {
      return key.type() != null && ColumnCollations.hasLooseField(session.catalog(), key.type());
    }
    SqlType type = table.column(key.column()).type();
    SqlType row = type.isArray() ? Objects.requireNonNull(type.element()).base() : type;
    return row.variety() == SqlType.Variety.COMPOSITE;
  }

  private static boolean isTime(TableEntry table, IndexEntry.Key key) {
    return table.hypertable() != null && table.hypertable().timeColumn() == key.column();
  }

  private static boolean isDimension(TableEntry table, IndexEntry.Key key) {
    return table.hypertable() != null
        && table.hypertable().dimensions().stream().anyMatch(each -> each.column() == key.column());
  }

  private static boolean hasSeveralForms(TableEntry table, IndexEntry.Key key) {
    if (key.column() == 0) {
      // Messages show the stored key of an expression, and only a key of jsonb is readable.
      return key.type() == BuiltinTypes.JSONB;
    }
    ColumnEntry column = table.column(key.column());
    SqlType type = column.type();
    if (type == BuiltinTypes.CITEXT) {
      return false;
    }
    return type == BuiltinTypes.BPCHAR
        ? column.typmod() < 0
        : type.kind() == PhysicalKind.BYTES && CanonicalValue.isNeeded(type);
  }

  /** Whether keys are equal whose bytes are not, so that storage has to be given others. */
  private static boolean isFolded(TableEntry table, IndexEntry.Key key) {
    SqlType type = key.column() == 0 ? key.type() : table.column(key.column()).type();
    return type == BuiltinTypes.CITEXT;
  }

  /** Whether rows are to be found by an expression. */
  private static boolean isForLookups(TableEntry table, IndexEntry index, IndexEntry.Key key) {
    SqlType type = key.type();
    boolean hasTerms = IndexLookups.termsOf(table, index, key) != null;
    boolean isByValues =
        index.isOfExclude() || Set.of(IndexEntry.BTREE, "hash").contains(index.method());
    return hasTerms
        || (type != null && isByValues && (ScanOrder.isRanged(type) || type == BuiltinTypes.JSONB));
  }

  /** Whether an index needs keys to give a column's texts in order. */
  private boolean isForOrder(TableEntry table, IndexEntry index, IndexEntry.Key key) {
    return mayKeepOrder(index)
        && isSortedColumn(key)
        && hasOwnOrder(table.column(key.column()), key.collationOid(session.catalog(), table));
  }

  /** Whether an index needs {@link OrderKeys} to give values in order. */
  private boolean wantsOrderKey(TableEntry table, IndexEntry index, IndexEntry.Key key) {
    SqlType type = IndexLookups.typeOf(table, key);
    return mayKeepOrder(index)
        && type != null
        && OrderKeys.areIndexed(type.base())
        && key.classOid() == 0
        && !isForOrder(table, index, key)
        && !isOfSeries(table, index, key);
  }

  /** Whether a unique or partial index needs sort keys, beside what it enforces or marks. */
  private boolean wantsSecondKey(TableEntry table, IndexEntry index, IndexEntry.Key key) {
    return index.method().equals(IndexEntry.BTREE)
        && !index.isOfExclude()
        && !mayKeepOrder(index)
        && isSortedColumn(key)
        && isOfLanguage(table.column(key.column()), key.collationOid(session.catalog(), table))
        && !isOfSeries(table, index, key);
  }

  private static boolean isSortedColumn(IndexEntry.Key key) {
    return key.column() != 0 && !String.valueOf(key.operatorClass()).endsWith("_pattern_ops");
  }

  private static boolean isOfSeries(TableEntry table, IndexEntry index, IndexEntry.Key key) {
    return index.keys().stream()
        .dropWhile(each -> !each.equals(key))
        .anyMatch(each -> each.column() != 0 && endsSeries(table, table.column(each.column())));
  }

  /**
   * Whether a column is a time. The keys before it name a series, such as a set of labels, for
   * which nobody asks in order. Their order keys would only take room.
   */
  private static boolean endsSeries(TableEntry table, ColumnEntry column) {
    SqlType type = column.type().base();
    return type == BuiltinTypes.TIMESTAMPTZ
        || type == BuiltinTypes.TIMESTAMP
        || type == BuiltinTypes.DATE
        || (table.hypertable() != null && table.hypertable().timeColumn() == column.number());
  }

  private static boolean mayKeepOrder(IndexEntry index) {
    return index.method().equals(IndexEntry.BTREE)
        && !index.isUnique()
        && !index.isOfExclude()
        && index.predicateSql() == null;
  }

  /** The key that is NULL outside of a partial index: not the time, by which chunks are found. */
  private static int conditional(TableEntry table, List<IndexEntry.Key> keys) {
    for (int i = 0; i < keys.size(); i++) {
      if (!isTime(table, keys.get(i))) {
        return i;
      }
    }
    return 0;
  }
}
