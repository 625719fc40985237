package org.orrery.sql.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.orrery.sql.reference.ComparedRows.list;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.LongVector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkNames;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEquality;
import org.orrery.sql.exec.ReadableColumns;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.pgcatalog.text.IndexText;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.session.SessionAccess;

/**
 * Finds rows that are in each other's way by a {@link RowExclusion}. A writer first waits for
 * {@linkplain ExclusionLocks other writers}, and then compares the newest rows: of two transactions
 * the later one sees what the other has committed.
 */
final class ExcludingRows {

  /** Keys with a NULL that are looked for one by one; for more all rows are compared. */
  private static final int SINGLE_MAX = 64;

  /** Pairs of which an error names the first. Many equal rows make their square of pairs. */
  private static final int PAIRS_MAX = 1 << 20;

  private final SessionAccess session;
  private final ReferencingRows statements;
  private final ExclusionLocks locks;

  /** The constraint that was checked last: most often the next statement needs it again. */
  private @Nullable ComparedRows checked;

  ExcludingRows(SessionAccess session, ReferencingRows statements, ExclusionLocks locks) {
    this.locks = locks;
    this.session = session;
    this.statements = statements;
  }

  /** Two rows in each other's way: texts of their keys, and their ctids. */
  private record Pair(List<String> later, List<String> earlier, long laterId, long earlierId) {
    boolean blamesLater() {
      return laterId > earlierId;
    }
  }

  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  private ComparedRows constraint(IndexEntry index) {
    CatalogValue catalog = session.catalog();
    if (checked != null && checked.catalog == catalog && checked.index == index) {
      return checked;
    }
    RowExclusion exclusion = index.exclusion();
    Relation relation = catalog.relation(index.tableOid());
    if (exclusion != null
        && (relation instanceof ChunkRelation chunk ? chunk.described() : relation)
            instanceof TableEntry table) {
      checked = new ComparedRows(catalog, table, index, exclusion);
      return checked;
    }
    throw Invariant.broken("not a constraint over rows: " + index.name());
  }

  /** Refuses a new constraint that rows break. */
  void validate(IndexEntry index) {
    // The search reads ids of rows, so an altered table's rows move; its snapshot must follow that.
    session.settle(Objects.requireNonNull(session.catalog().relation(index.tableOid())));
    ComparedRows constraint = constraint(index);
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
    ComparedRows constraint = constraint(index);
    refuse(constraint, conflicts(constraint, written));
  }

  /** Whether {@link #check} would throw. */
  boolean hasConflict(IndexEntry index, RowStore written) {
    return !conflicts(constraint(index), written).isEmpty();
  }

  private List<Pair> conflicts(ComparedRows constraint, RowStore written) {
    var pairs = new ArrayList<Pair>();
    boolean _ =
        locks.isRefused(constraint, written, () -> pairs.addAll(search(constraint, written)));
    return pairs;
  }

  private List<Pair> search(ComparedRows constraint, RowStore all) {
    RowStore written = new SuspectRows(constraint, session, statements).among(all);
    KeySet complete = KeySet.complete(written);
    List<Integer> others = new ArrayList<>();
    for (int row = 0; row < written.rowCount(); row++) {
      if (KeySet.nullCount(written, row) > 0 && constraint.mayConflict(written, row)) {
        others.add(row);
      }
    }
    if (others.size() > SINGLE_MAX) {
      return lasting(constraint, "", List.of(), List.of());
    }
    var pairs = new ArrayList<Pair>();
    for (KeySet part : complete.parts(KeyPieces.pairsCountMax(written))) {
      pairs.addAll(ofComplete(constraint, part));
      if (!pairs.isEmpty() && pairs.getLast().blamesLater()) {
        return pairs;
      }
    }
    others.forEach(row -> pairs.addAll(ofOne(constraint, written, row)));
    return pairs;
  }

  /** The rows in the way of written rows that have no NULL in the constraint's columns. */
  private List<Pair> ofComplete(ComparedRows constraint, KeySet keys) {
    RowStore written = keys.store();
    if (keys.size() == 1) {
      return ofOne(constraint, written, keys.row(0));
    }
    int count = constraint.columns.size();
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
  private void refuse(ComparedRows constraint, List<Pair> pairs) {
    if (!pairs.isEmpty()) {
      throw violation(
          constraint,
          pairs.stream().filter(Pair::blamesLater).findFirst().orElse(pairs.getFirst()));
    }
  }

  /** Whether a stored row is in the way of one that is not written yet. */
  boolean isExcluded(IndexEntry index, RowStore row) {
    ComparedRows constraint = constraint(index);
    // A partition's own constraint is refused only when a row comes to it.
    RowExclusion.requireImmediate(session.catalog(), constraint.table, index);
    return locks.isRefused(
        constraint,
        row,
        () -> ids(constraint.obstaclesSql, row).stream().anyMatch(id -> isThere(constraint, id)));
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

  private List<Pair> ofOne(ComparedRows constraint, RowStore written, int row) {
    var conditions = new ArrayList<String>();
    for (int i = 0; i < constraint.columns.size(); i++) {
      boolean isNull = written.columnOf(row, i).isNull(RowStore.positionOf(row));
      SqlType type = written.types().get(i);
      conditions.add(
          isNull
              ? "a.w" + i + " IS NOT DISTINCT FROM NULL"
              : comparable("a.w" + i, type) + " = " + comparable("$" + (i + 1), type));
    }
    for (int key = 0; key < constraint.index.keys().size(); key++) {
      int column = constraint.columns.indexOf(constraint.index.keys().get(key).column());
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
      ComparedRows constraint, String condition, List<SqlType> types, List<Object> values) {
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
      ComparedRows constraint, String condition, List<SqlType> types, List<Object> values) {
    int keys = constraint.index.keys().size();
    String rows = constraint.rows();
    // A join without equal keys cannot be divided when it does not fit into memory.
    boolean isJoined =
        constraint.exclusion.operators().contains(RowExclusion.EQUALITY)
            || !constraint.isLookedUp();
    String sql =
        "SELECT later, earlier, "
            + list(keys, ", ", i -> "a" + i + "::text")
            + ", "
            + list(keys, ", ", i -> "b" + i + "::text")
            + " FROM (SELECT a.id AS later, b.id AS earlier, "
            + list(keys, ", ", i -> "a.k%d AS a%d, b.k%d AS b%d".formatted(i, i, i, i))
            + " FROM "
            + rows
            + " AS a, "
            + (isJoined ? rows + " AS b" : constraint.looked())
            + " WHERE "
            + (condition.isEmpty() ? "" : condition + " AND ")
            + constraint.comparisons()
            // A written row is mostly the later one, but the other may have been updated since.
            + (condition.isEmpty() ? " AND a.id > b.id" : " AND a.id <> b.id")
            + " LIMIT "
            + PAIRS_MAX
            + ") AS pairs ORDER BY later < earlier, later LIMIT 1";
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

  /** Whether a row stays, once the transactions that hold it have decided. */
  private boolean isThere(ComparedRows constraint, long id) {
    boolean[] isThere = {false};
    statements.run(
        "SELECT 1 FROM " + constraint.ownRows() + " WHERE ctid = $1 FOR KEY SHARE",
        new ArrayList<>(List.of(BuiltinTypes.TID)),
        new ArrayList<>(List.of(id)),
        session.transaction()::newest,
        batch -> isThere[0] |= batch.size() > 0);
    return isThere[0];
  }

  private String shown(ComparedRows constraint, List<String> values) {
    return IndexText.shownColumns(constraint.catalog, session.searchPath(), constraint.index)
        + "=("
        + String.join(", ", values)
        + ")";
  }

  /** The constraint as errors name it: for a hypertable, on the chunk that holds a row. */
  private ErrorSubject subject(ComparedRows constraint, long id) {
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

  private OrreryException violation(ComparedRows constraint, Pair pair) {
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
}
