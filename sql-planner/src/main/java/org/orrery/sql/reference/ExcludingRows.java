package org.orrery.sql.reference;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkNames;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEquality;
import org.orrery.sql.exec.ReadableColumns;
import org.orrery.sql.exec.rows.KeyHash;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.ExpressionText;
import org.orrery.sql.pgcatalog.text.IndexText;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/**
 * Finds rows that are in each other's way by a {@link RowExclusion}. A writer of rows locks the
 * values in which others would have to be equal, until the transaction ends, and then compares the
 * newest rows: of two transactions the later one sees what the other has committed.
 */
final class ExcludingRows {

  /** Keys that are locked one by one; beyond that, other transactions may write no key at all. */
  private static final int LOCKED_MAX = 256;

  /** Keys with a NULL that are looked for one by one; for more all rows are compared. */
  private static final int SINGLE_MAX = 64;

  /** Tell these locks from applications' advisory locks. */
  private static final int KEY_LOCK_FORM = 5;

  private static final int ALL_LOCK_FORM = 6;

  private final SessionAccess session;
  private final ReferencingRows statements;

  /** The constraint that was checked last: most often the next statement needs it again. */
  private @Nullable Checked checked;

  ExcludingRows(SessionAccess session, ReferencingRows statements) {
    this.session = session;
    this.statements = statements;
  }

  /** Numbers of the columns that decide whether a row is in the way of others. */
  static List<Integer> columns(TableEntry table, IndexEntry index) {
    Set<Integer> columns = new LinkedHashSet<>();
    for (IndexEntry.Key key : index.keys()) {
      String sql = key.expressionSql();
      columns.addAll(
          sql == null ? List.of(key.column()) : ExpressionText.columnsAndRow(sql, table));
    }
    if (index.predicateSql() != null) {
      columns.addAll(ExpressionText.columnsAndRow(index.predicateSql(), table));
    }
    // Under keys that are constants any column will do to find a written row again.
    return columns.isEmpty() || columns.contains(0)
        ? table.columns().stream().map(ColumnEntry::number).toList()
        : List.copyOf(columns);
  }

  /** The constraint of an index with all there is to know about it. */
  private record Constraint(
      CatalogValue catalog, TableEntry table, IndexEntry index, RowExclusion exclusion) {

    /** Its rows alone: rows of tables that inherit from it are not compared with them. */
    String ownRows() {
      return (table.hypertable() == null ? "ONLY " : "") + tableName();
    }

    private String tableName() {
      return Deparser.qualifiedName(
          List.of(catalog.storageSchema(table).schemaName(), table.name()));
    }

    /** The rows it is about as a relation: {@code id}, keys {@code k…}, columns {@code w…}. */
    String rows(List<Integer> columns) {
      return rows("ctid", ownRows(), columns);
    }

    String rows(String id, String from, List<Integer> columns) {
      String predicate = index.predicateSql();
      return "(SELECT "
          + id
          + " AS id, "
          + list(
              index.keys().size(),
              ", ",
              i -> IndexText.compared(catalog, index, index.keys().get(i)) + " AS k" + i)
          + ", "
          + list(
              columns.size(),
              ", ",
              i -> Deparser.identifier(table.column(columns.get(i)).name()) + " AS w" + i)
          + " FROM "
          + from
          + (predicate == null ? "" : " WHERE " + predicate)
          + ")";
    }

    String comparison(int key) {
      String operator = exclusion.operators().get(key);
      return "a.k"
          + key
          + (index.nullsNotDistinct() ? " IS NOT DISTINCT FROM " : " " + operator + " ")
          + "b.k"
          + key;
    }

    Collation collation(int key) {
      return ColumnCollations.of(catalog, index.keys().get(key).collationOid(catalog, table));
    }

    /**
     * Whether a join finds pairs faster than a look-up for each row: all keys must be equal, or no
     * index has the values of one, so that each look-up would compute them anew.
     */
    boolean isForJoin() {
      return exclusion.operators().stream().allMatch(RowExclusion.EQUALITY::equals)
          || index.storedColumns().contains(0);
    }

    /** The position among {@code columns} of a key that is a column and must be equal, or -1. */
    int equal(int key, List<Integer> columns) {
      boolean isEqual = exclusion.operators().get(key).equals(RowExclusion.EQUALITY);
      return isEqual ? columns.indexOf(index.keys().get(key).column()) : -1;
    }
  }

  /**
   * What each check of a constraint needs.
   *
   * @param overlapSql finds the rows that a written row meets; null where no such query exists
   * @param obstaclesSql finds the rows in the way of one that is not written yet
   */
  private record Checked(
      Constraint constraint,
      List<Integer> columns,
      @Nullable String overlapSql,
      String obstaclesSql) {}

  /** Two rows in each other's way: texts of their keys, and their ctids. */
  private record Pair(List<String> later, List<String> earlier, long laterId, long earlierId) {}

  private static String list(int count, String separator, IntFunction<String> each) {
    return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(separator));
  }

  private Constraint constraint(IndexEntry index) {
    CatalogValue catalog = session.catalog();
    RowExclusion exclusion = index.exclusion();
    Relation relation = catalog.relation(index.tableOid());
    if (exclusion != null
        && (relation instanceof ChunkRelation chunk ? chunk.described() : relation)
            instanceof TableEntry table) {
      return new Constraint(catalog, table, index, exclusion);
    }
    throw Invariant.broken("not a constraint over rows: " + index.name());
  }

  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  private Checked checked(IndexEntry index) {
    Checked known = checked;
    if (known == null
        || known.constraint.catalog != session.catalog()
        || known.constraint.index != index) {
      Constraint constraint = constraint(index);
      List<Integer> columns = columns(constraint.table, index);
      known =
          new Checked(
              constraint,
              columns,
              overlapSql("1", constraint, columns),
              obstaclesSql(constraint, columns));
      checked = known;
    }
    return known;
  }

  /** Refuses a new constraint that rows break. */
  void validate(IndexEntry index) {
    // The search reads ids of rows, so an altered table's rows move; its snapshot must follow that.
    session.settle(Objects.requireNonNull(session.catalog().relation(index.tableOid())));
    Constraint constraint = constraint(index);
    Pair pair;
    try {
      pair = find(constraint, "", List.of(), List.of());
    } catch (OrreryException e) {
      // There may be no such operator; the place is one in our statement.
      throw e.at(OrreryException.NO_POSITION);
    }
    if (pair != null) {
      ErrorSubject subject = subject(constraint, pair.laterId);
      if (index.isUnique()) {
        throw OrreryException.of(
                SqlState.UNIQUE_VIOLATION, "could not create unique index \"%s\"", nameIn(subject))
            .withDetail("Key " + shown(constraint, pair.earlier) + " is duplicated.")
            .about(subject);
      }
      throw OrreryException.of(
              SqlState.EXCLUSION_VIOLATION,
              "could not create exclusion constraint \"%s\"",
              nameIn(subject))
          .withDetail(
              "Key "
                  + shown(constraint, pair.earlier)
                  + " conflicts with key "
                  + shown(constraint, pair.later)
                  + ".")
          .about(subject);
    }
  }

  /**
   * Throws {@code 23505} or {@code 23P01} when a row that is there is in the way of another.
   *
   * @param written values of the constraint's columns in the rows to look at
   */
  void check(IndexEntry index, RowStore written) {
    Checked known = checked(index);
    refuse(known.constraint, conflicts(known, written));
  }

  /** Whether {@link #check} would throw. */
  boolean hasConflict(IndexEntry index, RowStore written) {
    return !conflicts(checked(index), written).isEmpty();
  }

  private List<Pair> conflicts(Checked known, RowStore all) {
    Constraint constraint = known.constraint;
    List<Integer> columns = known.columns;
    lock(constraint, columns, all);
    RowStore written = all.rowCount() < RepeatedKeys.WRITTEN_MIN ? all : suspects(known, all);
    KeySet complete = KeySet.complete(written);
    List<Integer> others = new ArrayList<>();
    for (int row = 0; row < written.rowCount(); row++) {
      if (KeySet.nullCount(written, row) > 0 && mayConflict(constraint, columns, written, row)) {
        others.add(row);
      }
    }
    if (others.size() > SINGLE_MAX) {
      return lasting(constraint, "", List.of(), List.of());
    }
    var pairs = new ArrayList<Pair>();
    for (KeySet part : complete.parts(KeyPieces.pairsCountMax(written))) {
      pairs.addAll(ofComplete(known, part));
    }
    others.forEach(row -> pairs.addAll(ofOne(constraint, columns, written, row)));
    return pairs;
  }

  /** Leaves out the rows that are alone with their keys, where hashes can tell. */
  private RowStore suspects(Checked known, RowStore written) {
    Constraint constraint = known.constraint;
    int count = constraint.index.keys().size();
    var keyColumns = new ArrayList<Integer>();
    for (int key = 0; key < count; key++) {
      int column = constraint.equal(key, known.columns);
      if (column < 0
          || !isHashed(written.types().get(column).base())
          || !constraint.collation(key).isDeterministic()) {
        return written;
      }
      keyColumns.add(column);
    }
    return new RepeatedKeys(written, keyColumns, constraint.index.nullsNotDistinct())
        .among(constraint.rows(known.columns), statements, session.transaction()::newest);
  }

  /** The rows in the way of written rows that have no NULL in the constraint's columns. */
  private List<Pair> ofComplete(Checked known, KeySet keys) {
    Constraint constraint = known.constraint;
    List<Integer> columns = known.columns;
    RowStore written = keys.store();
    if (keys.size() == 1) {
      return known.overlapSql != null && isAlone(known.overlapSql, written, keys.row(0))
          ? List.of()
          : ofOne(constraint, columns, written, keys.row(0));
    }
    int count = columns.size();
    String among =
        "(%s) IN (SELECT %s FROM %s(%s))"
            .formatted(
                list(count, ", ", i -> comparable("a.w" + i, keys.types().get(i))),
                list(count, ", ", i -> comparable("k.w" + i, keys.types().get(i))),
                ReferenceSql.rows(count),
                list(count, ", ", i -> "w" + i));
    List<SqlType> types = keys.types().stream().map(KeySet::arrayOf).toList();
    return lasting(constraint, among, types, keys.arrays(written));
  }

  /** A value by which a written row is found again: its text, where its type has no equality. */
  private static String comparable(String value, SqlType type) {
    return TypeEquality.exists(type) ? value : value + "::pg_catalog.text";
  }

  /**
   * Throws for one of the pairs, if any. When both rows are new, the message blames the later row.
   */
  private void refuse(Constraint constraint, List<Pair> pairs) {
    if (!pairs.isEmpty()) {
      throw violation(
          constraint,
          pairs.stream()
              .filter(each -> each.laterId > each.earlierId)
              .findFirst()
              .orElse(pairs.getFirst()));
    }
  }

  /** Whether a stored row is in the way of one that is not written yet. */
  boolean isExcluded(IndexEntry index, RowStore row) {
    Checked known = checked(index);
    Constraint constraint = known.constraint;
    // A partition's own constraint is refused only when a row comes to it.
    RowExclusion.requireImmediate(session.catalog(), constraint.table, index);
    List<Integer> columns = known.columns;
    lock(constraint, columns, row);
    return ids(known.obstaclesSql, row).stream().anyMatch(id -> isThere(constraint, id));
  }

  /** Finds the stored rows in the way of one whose values are parameters. */
  private static String obstaclesSql(Constraint constraint, List<Integer> columns) {
    IndexEntry index = constraint.index;
    String overlapping = overlapSql("ctid", constraint, columns);
    if (overlapping != null && index.predicateSql() == null && !index.nullsNotDistinct()) {
      return overlapping;
    }
    String values =
        list(
            columns.size(),
            ", ",
            i ->
                "$"
                    + (i + 1)
                    + " AS "
                    + Deparser.identifier(constraint.table.column(columns.get(i)).name()));
    return "SELECT b.id FROM "
        + constraint.rows(
            "0",
            "(SELECT " + values + ") AS " + Deparser.identifier(constraint.table.name()),
            columns)
        + " AS a, "
        + looked(constraint, constraint.rows(columns));
  }

  /** The ctids that a query finds for the values of a row. */
  private List<Long> ids(String sql, RowStore row) {
    var ids = new ArrayList<Long>();
    statements.run(
        sql,
        new ArrayList<>(row.types()),
        KeySet.values(row, 0),
        session.transaction()::newest,
        batch -> {
          for (int i = 0; i < batch.size(); i++) {
            ids.add(((LongVector) batch.column(0)).getLong(batch.position(i)));
          }
        });
    return ids;
  }

  /** Whether a row is compared at all: a NULL is equal to nothing. */
  private static boolean mayConflict(
      Constraint constraint, List<Integer> columns, RowStore written, int row) {
    for (int key = 0; key < constraint.index.keys().size(); key++) {
      int column = columns.indexOf(constraint.index.keys().get(key).column());
      if (column >= 0
          && !constraint.index.nullsNotDistinct()
          && written.columnOf(row, column).isNull(RowStore.positionOf(row))) {
        return false;
      }
    }
    return true;
  }

  /** Null where the keys are not plain columns, or a row need not meet itself. */
  private static @Nullable String overlapSql(
      String target, Constraint constraint, List<Integer> columns) {
    IndexEntry index = constraint.index;
    if (index.columns().contains(0)
        || !Set.of(RowExclusion.EQUALITY, "&&").containsAll(constraint.exclusion.operators())) {
      return null;
    }
    var sql =
        new StringJoiner(
            " AND ", "SELECT " + target + " FROM " + constraint.ownRows() + " WHERE ", "");
    for (int key = 0; key < index.keys().size(); key++) {
      int column = index.keys().get(key).column();
      sql.add(
          IndexText.compared(constraint.catalog, index, index.keys().get(key))
              + " "
              + constraint.exclusion.operators().get(key)
              + " $"
              + (columns.indexOf(column) + 1));
    }
    if (index.predicateSql() != null) {
      sql.add("(" + index.predicateSql() + ")");
    }
    return sql.toString();
  }

  /**
   * Whether one look-up shows that a written row meets no row but itself. Where more rows are
   * found, they are compared in pairs.
   */
  private boolean isAlone(String overlapSql, RowStore written, int row) {
    int[] found = {0};
    statements.run(
        overlapSql,
        new ArrayList<>(written.types()),
        KeySet.values(written, row),
        session.transaction()::newest,
        batch -> found[0] += batch.size());
    // A row that overlaps another one overlaps itself, so a conflict shows as two rows.
    return found[0] < 2;
  }

  private List<Pair> ofOne(
      Constraint constraint, List<Integer> columns, RowStore written, int row) {
    var conditions = new ArrayList<String>();
    for (int i = 0; i < columns.size(); i++) {
      boolean isNull = written.columnOf(row, i).isNull(RowStore.positionOf(row));
      SqlType type = written.types().get(i);
      conditions.add(
          isNull
              ? "a.w" + i + " IS NOT DISTINCT FROM NULL"
              : comparable("a.w" + i, type) + " = " + comparable("$" + (i + 1), type));
    }
    for (int key = 0; key < constraint.index.keys().size(); key++) {
      int column = columns.indexOf(constraint.index.keys().get(key).column());
      if (column >= 0 && !written.columnOf(row, column).isNull(RowStore.positionOf(row))) {
        // Says at once by what to look the other row up.
        String operator = constraint.exclusion.operators().get(key);
        conditions.add("b.k" + key + " " + operator + " $" + (column + 1));
      }
    }
    return lasting(
        constraint, String.join(" AND ", conditions), written.types(), KeySet.values(written, row));
  }

  /** The first pair of which no transaction is about to delete a row; empty for none. */
  private List<Pair> lasting(
      Constraint constraint, String condition, List<SqlType> types, List<Object> values) {
    for (Pair pair = find(constraint, condition, types, values);
        pair != null;
        pair = find(constraint, condition, types, values)) {
      if (isThere(constraint, pair.earlierId) && isThere(constraint, pair.laterId)) {
        return List.of(pair);
      }
    }
    return List.of();
  }

  private @Nullable Pair find(
      Constraint constraint, String condition, List<SqlType> types, List<Object> values) {
    int keys = constraint.index.keys().size();
    String rows = constraint.rows(columns(constraint.table, constraint.index));
    String sql =
        "SELECT a.id, b.id, "
            + list(keys, ", ", i -> "a.k" + i + "::text")
            + ", "
            + list(keys, ", ", i -> "b.k" + i + "::text")
            + " FROM "
            + rows
            + " AS a, "
            + (constraint.isForJoin() ? rows + " AS b" : looked(constraint, rows))
            + " WHERE "
            + (condition.isEmpty() ? "" : condition + " AND ")
            + list(keys, " AND ", constraint::comparison)
            // A written row is mostly the later one, but the other may have been updated since.
            + (condition.isEmpty() ? " AND a.id > b.id" : " AND a.id <> b.id")
            + " ORDER BY a.id < b.id, a.id LIMIT 1";
    var found = new ArrayList<Pair>();
    statements.run(
        sql,
        new ArrayList<>(types),
        new ArrayList<>(values),
        session.transaction()::newest,
        batch -> {
          if (batch.size() > 0) {
            int row = batch.position(0);
            var texts = new ArrayList<String>();
            for (int i = 2; i < 2 + 2 * keys; i++) {
              Object text = batch.column(i).get(row);
              texts.add(text instanceof byte[] bytes ? new String(bytes, UTF_8) : "null");
            }
            long laterId = ((LongVector) batch.column(0)).getLong(row);
            long earlierId = ((LongVector) batch.column(1)).getLong(row);
            found.add(
                new Pair(
                    texts.subList(0, keys), texts.subList(keys, 2 * keys), laterId, earlierId));
          }
        });
    return found.isEmpty() ? null : found.getFirst();
  }

  /** The rows in the way of each row, to be looked up by an index instead of comparing all. */
  private static String looked(Constraint constraint, String rows) {
    return "LATERAL (SELECT * FROM "
        + rows
        + " AS b WHERE "
        + list(constraint.index.keys().size(), " AND ", constraint::comparison)
        + ") AS b";
  }

  /** Whether a row stays, once the transactions that hold it have decided. */
  private boolean isThere(Constraint constraint, long id) {
    boolean[] isThere = {false};
    statements.run(
        "SELECT 1 FROM " + constraint.ownRows() + " WHERE ctid = $1 FOR KEY SHARE",
        new ArrayList<>(List.of(BuiltinTypes.TID)),
        new ArrayList<>(List.of(id)),
        session.transaction()::newest,
        batch -> isThere[0] |= batch.size() > 0);
    return isThere[0];
  }

  private String shown(Constraint constraint, List<String> values) {
    return IndexText.shownColumns(constraint.catalog, session.searchPath(), constraint.index)
        + "=("
        + String.join(", ", values)
        + ")";
  }

  /** The constraint as errors name it: for a hypertable, on the chunk that holds a row. */
  private ErrorSubject subject(Constraint constraint, long id) {
    @Nullable ChunkRelation[] holder = {null};
    if (constraint.table.hypertable() != null) {
      statements.run(
          "SELECT tableoid FROM " + constraint.ownRows() + " WHERE ctid = $1",
          new ArrayList<>(List.of(BuiltinTypes.TID)),
          new ArrayList<>(List.of(id)),
          session.transaction()::newest,
          batch -> {
            if (batch.size() > 0 && batch.column(0).get(batch.position(0)) instanceof Long oid) {
              holder[0] = constraint.catalog.chunkOf(oid.intValue());
            }
          });
    }
    ChunkRelation chunk = holder[0];
    Relation table = chunk == null ? constraint.table : chunk;
    return ErrorSubject.constraint(
        SqlNames.schema(constraint.catalog, table.schemaOid()),
        table.name(),
        chunk == null ? constraint.index.name() : ChunkNames.index(chunk, constraint.index));
  }

  private static String nameIn(ErrorSubject subject) {
    return Objects.requireNonNull(subject.constraint());
  }

  private OrreryException violation(Constraint constraint, Pair pair) {
    ErrorSubject subject = subject(constraint, pair.laterId);
    boolean isReadable =
        session
            .execution()
            .session(ReadableColumns.Source.class)
            .isKeyReadable(constraint.index.oid());
    OrreryException error =
        constraint.index.isUnique()
            ? OrreryException.of(
                    SqlState.UNIQUE_VIOLATION,
                    "duplicate key value violates unique constraint \"%s\"",
                    nameIn(subject))
                .withDetail(
                    isReadable ? "Key " + shown(constraint, pair.later) + " already exists." : null)
            : OrreryException.of(
                    SqlState.EXCLUSION_VIOLATION,
                    "conflicting key value violates exclusion constraint \"%s\"",
                    nameIn(subject))
                .withDetail(
                    isReadable
                        ? "Key %s conflicts with existing key %s."
                            .formatted(
                                shown(constraint, pair.later), shown(constraint, pair.earlier))
                        : "Key conflicts with existing key.");
    return error.about(subject);
  }

  // ---- locks

  /** Locks the values in which other rows would have to be equal to be in the way. */
  private void lock(Constraint constraint, List<Integer> columns, RowStore written) {
    Set<Integer> hashes = new TreeSet<>();
    for (int row = 0; row < written.rowCount() && hashes.size() <= LOCKED_MAX; row++) {
      if (mayConflict(constraint, columns, written, row)) {
        int hash = 1;
        for (int key = 0; key < constraint.index.keys().size(); key++) {
          int column = constraint.equal(key, columns);
          hash =
              31 * hash + (column < 0 ? 0 : hash(constraint.collation(key), written, row, column));
        }
        hashes.add(hash);
      }
    }
    if (hashes.isEmpty()) {
      return;
    }
    boolean areMany = hashes.size() > LOCKED_MAX;
    acquire(constraint, 0, ALL_LOCK_FORM, areMany ? LockMode.EXCLUSIVE : LockMode.ROW_EXCLUSIVE);
    for (int hash : areMany ? Collections.<Integer>emptySet() : hashes) {
      acquire(constraint, hash, KEY_LOCK_FORM, LockMode.EXCLUSIVE);
    }
  }

  private void acquire(Constraint constraint, int hash, int form, LockMode mode) {
    int database = constraint.catalog.database().oid();
    var tag = new LockTag.Advisory(database, constraint.index.oid(), hash, form);
    session.locks().acquire(tag, mode, Scope.TRANSACTION, true);
  }

  private static boolean isHashed(SqlType type) {
    return TypeEquality.exists(type) && !element(type).isRow();
  }

  private static SqlType element(SqlType type) {
    return Objects.requireNonNullElse(type.isArray() ? type.element() : null, type).base();
  }

  /** A hash that equal values share; 0 where equality is not that of a hash join. */
  private static int hash(Collation collation, RowStore rows, int row, int column) {
    Vector[] values = {rows.columnOf(row, column)};
    int position = RowStore.positionOf(row);
    SqlType type = rows.types().get(column).base();
    if (values[0].isNull(position) || !isHashed(type)) {
      return 0;
    }
    if (values[0] instanceof LongVector longs) {
      // Serial numbers never share a lock.
      return Long.hashCode(longs.getLong(position));
    }
    if (collation.isDeterministic()
        || !SortKeys.isCollatable(type)
        || element(type) == BuiltinTypes.CITEXT) {
      return Long.hashCode(new KeyHash(List.of(type), 0).of(values, position));
    }
    byte[] key =
        SortKeys.of(collation, type, (byte[]) Objects.requireNonNull(values[0].get(position)));
    return Arrays.hashCode(key);
  }
}
