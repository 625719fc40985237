package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.function.StatelessContext;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.function.kernel.CancelCheck;
import org.orrery.sql.inheritance.ReferencedParts;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.session.CommittedSchemas;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.lock.LockMode;

/** Looks keys up in referenced tables, many together, and locks what is found. */
final class ReferencedKeys {

  private static final List<SqlType> INTEGERS =
      List.of(BuiltinTypes.INT2, BuiltinTypes.INT4, BuiltinTypes.INT8);

  /** Types that compare with each other, the narrowest first. */
  private static final List<SqlType> TIMES =
      List.of(BuiltinTypes.DATE, BuiltinTypes.TIMESTAMP, BuiltinTypes.TIMESTAMPTZ);

  private final SessionAccess session;
  private final ReferencingRows referencing;

  ReferencedKeys(SessionAccess session, ReferencingRows referencing) {
    this.session = session;
    this.referencing = referencing;
  }

  /**
   * Which keys are there now, in rows that the transaction may see. Rows found stay until it ends.
   *
   * @param keys of the types of the referencing columns, or of the referenced ones
   */
  boolean[] present(ForeignKey key, KeySet keys) {
    return find(
        key,
        keys,
        (part, conversions) ->
            CommittedSchemas.isAsCommitted(session, part.referenced()) && part.index().isEnforced()
                ? lockInOrder(part, keys, conversions)
                : lockTable(part, keys, conversions));
  }

  /** A foreign key none of whose tables can be altered any more; a snapshot may be taken then. */
  ForeignKey locked(ForeignKeyEntry entry) {
    ForeignKey key = ForeignKey.of(entry, session.catalog());
    for (TableEntry table : List.of(key.table(), key.referenced())) {
      session.lockTree(table, LockMode.ROW_SHARE);
    }
    return ForeignKey.of(entry, session.catalog());
  }

  /** Which keys a snapshot sees. No row is locked. */
  boolean[] seenBy(Snapshot snapshot, ForeignKey key, KeySet keys) {
    return find(
        key,
        keys,
        (part, conversions) ->
            referencing.areThere(part, converted(part, keys, conversions), snapshot));
  }

  /** Finds keys in one table, which is not partitioned. */
  private interface Lookup {
    boolean[] find(ForeignKey part, @Nullable Evaluator[] conversions);
  }

  private boolean[] find(ForeignKey key, KeySet keys, Lookup lookup) {
    if (TableTree.isPartitioned(session.catalog(), key.referenced())) {
      // A partition that is waited for may be none afterwards.
      session.lockTree(key.referenced(), LockMode.ROW_SHARE);
    }
    boolean[] present = new boolean[keys.size()];
    for (ForeignKeyEntry part : ReferencedParts.withRows(session.catalog(), key.entry())) {
      boolean[] found = findIn(ForeignKey.of(part, session.catalog()), keys, lookup);
      for (int i = 0; i < found.length; i++) {
        present[i] |= found[i];
      }
    }
    return present;
  }

  private boolean[] findIn(ForeignKey key, KeySet keys, Lookup lookup) {
    session.lock(key.referenced(), LockMode.ROW_SHARE);
    ForeignKey locked = ForeignKey.of(key.entry(), session.catalog());
    var conversions = conversions(keys.types(), locked.referencedColumns());
    boolean[] present = lookup.find(locked, conversions);
    for (int i = 0; i < conversions.length; i++) {
      ColumnEntry column = locked.referencedColumns().get(i);
      SqlType own = keys.types().get(i);
      if (column.type() == BuiltinTypes.BPCHAR) {
        keepExact(keys, asChar(i, own), fitted(i, own, column.typmod()), present);
      } else if (isNarrowed(own, column.type())) {
        Expr narrowed = conversion(session.catalog().functions(), i, own, column.type());
        keepExact(keys, new Expr.Input(i, own), Objects.requireNonNull(narrowed), present);
      }
    }
    return present;
  }

  /**
   * Finds keys in a table that the transaction has made or altered. To lock keys, chunks would
   * adopt columns or keys that a rollback may take back. The table's lock does as well. It also
   * serves a partition that was attached with a deferrable key, which storage does not know.
   */
  private boolean[] lockTable(ForeignKey key, KeySet keys, @Nullable Evaluator[] conversions) {
    session.lock(key.referenced(), LockMode.SHARE);
    KeySet converted = converted(key, keys, conversions);
    Snapshot newest = session.transaction().newest();
    Snapshot own = session.snapshot();
    boolean[] present = referencing.areThere(key, converted, newest);
    if (own.readTimestamp() < newest.readTimestamp()) {
      boolean[] seen = referencing.areThere(key, converted, own);
      for (int i = 0; i < present.length; i++) {
        present[i] &= seen[i];
      }
    }
    return present;
  }

  private static KeySet converted(ForeignKey key, KeySet keys, @Nullable Evaluator[] conversions) {
    var types = new ArrayList<>(keys.types());
    for (int i = 0; i < conversions.length; i++) {
      if (conversions[i] != null) {
        types.set(i, key.referencedColumns().get(i).type());
      }
    }
    var converted = new RowStore(types);
    for (int from = 0; from < keys.size(); from += Batch.ROWS_MAX) {
      Batch part = keys.batch(from, Math.min(keys.size(), from + Batch.ROWS_MAX));
      var columns = new Vector[conversions.length];
      Arrays.setAll(columns, i -> converted(part, i, conversions[i]));
      converted.append(new Batch(columns, part.size()));
    }
    return KeySet.complete(converted);
  }

  private static Vector converted(Batch keys, int column, @Nullable Evaluator conversion) {
    return conversion == null ? keys.column(column) : conversion.evaluate(keys, null, keys.size());
  }

  /**
   * Sorts many keys first, or each batch of them would decode blocks all over the table. Keys of a
   * hypertable mostly come in the order of time, which is as good.
   */
  private boolean[] lockInOrder(ForeignKey locked, KeySet keys, @Nullable Evaluator[] conversions) {
    if (keys.size() <= Batch.ROWS_MAX || locked.referenced().hypertable() != null) {

      return lockKeys(locked, keys, conversions);
    }
    int[] order = keys.orderBy(locked.keyOrder(), new CancelCheck(session.execution()));
    boolean[] found = lockKeys(locked, keys.at(order), conversions);
    var present = new boolean[found.length];
    for (int i = 0; i < found.length; i++) {
      present[order[i]] = found[i];
    }
    return present;
  }

  /** Finds keys through storage, which locks each. */
  private boolean[] lockKeys(ForeignKey locked, KeySet keys, @Nullable Evaluator[] conversions) {
    boolean[] present = new boolean[keys.size()];
    int[] order = locked.keyOrder();
    List<Evaluator> dimensions = otherDimensions(locked);
    for (int from = 0; from < present.length; from += Batch.ROWS_MAX) {
      int to = Math.min(present.length, from + Batch.ROWS_MAX);
      Batch part = keys.batch(from, to);
      var columns = new Vector[order.length + dimensions.size()];
      var row = new Vector[locked.referenced().columns().size()];
      for (int i = 0; i < order.length; i++) {
        columns[i] = converted(part, order[i], conversions[order[i]]);
        IndexEntry.Key stored = locked.index().keys().get(i);
        row[locked.referencedSchema().indexOf(stored.column())] = columns[i];
        if (stored.isByFields()) {
          columns[i] =
              computed(locked, stored.storedAs())
                  .evaluate(new Batch(row, to - from), null, to - from);
        } else if (stored.isBySortKey()) {
          columns[i] = sortKeys(locked.referenced(), stored, columns[i], to - from);
        }
      }
      for (int i = 0; i < dimensions.size(); i++) {
        columns[order.length + i] =
            dimensions.get(i).evaluate(new Batch(row, to - from), null, to - from);
      }
      boolean[] found =
          session
              .transaction()
              .lockKeys(locked.referencedSchema(), locked.key(), new Batch(columns, to - from));
      System.arraycopy(found, 0, present, from, found.length);
    }
    return present;
  }

  /**
   * The values of a hypertable's dimensions that storage's key lacks: what functions make of the
   * key's columns, and the columns of which it has another form.
   */
  private List<Evaluator> otherDimensions(ForeignKey locked) {
    TableEntry table = locked.referenced();
    TableEntry.Hypertable hypertable = table.hypertable();
    if (hypertable == null) {
      return List.of();
    }
    var values = new ArrayList<Evaluator>();
    for (TableEntry.Dimension dimension : hypertable.dimensions()) {
      ColumnEntry column = table.valuesOf(dimension);
      if (dimension.function() != null) {
        values.add(computed(locked, column.number()));
      } else if (!locked.key().columnIds().contains(column.number())) {
        int position = locked.referencedSchema().indexOf(column.number());
        values.add(compile(new Expr.Input(position, column.type())));
      }
    }
    return values;
  }

  /** What the referenced table computes for a hidden column; it reads only the key's columns. */
  private Evaluator computed(ForeignKey locked, int number) {
    int column = locked.referencedSchema().indexOf(number);
    return session
        .planner()
        .tableExpressions(locked.referenced(), session.planning())
        .computed()
        .stream()
        .filter(each -> each.column() == column)
        .map(each -> compile(each.value()))
        .findAny()
        .orElseThrow();
  }

  private static boolean isNarrowed(SqlType from, SqlType to) {
    return TIMES.contains(to) && TIMES.indexOf(from) > TIMES.indexOf(to);
  }

  /** Counts keys as absent that were found only because a conversion cut off part of a value. */
  private void keepExact(KeySet keys, Expr whole, Expr cut, boolean[] present) {
    FunctionDef equality =
        session.catalog().functions().operators("=").stream()
            .filter(each -> whole.type().equals(each.left()) && cut.type().equals(each.right()))
            .findAny()
            .orElseThrow()
            .function();
    Evaluator isExact = compile(new Expr.Call(equality, List.of(whole, cut), BuiltinTypes.BOOL));
    for (int from = 0; from < present.length; from += Batch.ROWS_MAX) {
      int to = Math.min(present.length, from + Batch.ROWS_MAX);
      var exact = (LongVector) isExact.evaluate(keys.batch(from, to), null, to - from);
      for (int row = from; row < to; row++) {
        present[row] &= exact.getLong(row - from) != 0;
      }
    }
  }

  /** What storage keeps of values for an index by sort keys. */
  private Vector sortKeys(TableEntry table, IndexEntry.Key key, Vector values, int count) {
    Collation collation =
        ColumnCollations.of(session.catalog(), key.collationOid(session.catalog(), table));
    Vector keys = Vector.allocate(PhysicalKind.BYTES, count);
    SortKeys.kernel(collation, table.column(key.column()).type())
        .evaluate(StatelessContext.INSTANCE, new Vector[] {values}, null, count, keys);
    return keys;
  }

  private @Nullable Evaluator[] conversions(List<SqlType> from, List<ColumnEntry> to) {
    var conversions = new @Nullable Evaluator[from.size()];
    for (int i = 0; i < conversions.length; i++) {
      SqlType type = to.get(i).type();
      if (type == BuiltinTypes.BPCHAR) {
        conversions[i] = compile(fitted(i, from.get(i), to.get(i).typmod()));
      } else if (type == BuiltinTypes.CITEXT) {
        Expr text = new Expr.Relabel(new Expr.Input(i, from.get(i)), BuiltinTypes.TEXT);
        conversions[i] = compile(call("lower", text));
      } else if (!isStoredAlike(from.get(i), type)) {
        Expr conversion = conversion(session.catalog().functions(), i, from.get(i), type);
        if (conversion == null) {
          throw Invariant.broken("a foreign key of types that cannot be compared");
        }
        conversions[i] = compile(conversion);
      }
    }
    return conversions;
  }

  private Evaluator compile(Expr conversion) {
    return new OperatorFactory(session.execution()).expressions().compile(conversion);
  }

  /** A key as a column of {@code char(n)} stores it: filled with blanks, or cut to its width. */
  private Expr fitted(int column, SqlType from, int typmod) {
    return call(
        "bpchar",
        asChar(column, from),
        new Expr.Constant((long) typmod, BuiltinTypes.INT4),
        new Expr.Constant(1L, BuiltinTypes.BOOL));
  }

  private static Expr asChar(int column, SqlType from) {
    return new Expr.Relabel(new Expr.Input(column, from), BuiltinTypes.BPCHAR);
  }

  private Expr call(String name, Expr... arguments) {
    List<SqlType> types = Arrays.stream(arguments).map(Expr::type).toList();
    FunctionDef function =
        session.catalog().functions().functions(name).stream()
            .filter(each -> each.argumentTypes().equals(types))
            .findFirst()
            .orElseThrow();
    return new Expr.Call(function, List.of(arguments), function.returnType());
  }

  /** Whether equal values of two types are the same to storage. */
  private static boolean isStoredAlike(SqlType from, SqlType to) {
    return from == to
        || (INTEGERS.contains(from) && INTEGERS.contains(to))
        || (isText(from) && isText(to))
        || (isFloat(from) && isFloat(to))
        || (isAddress(from) && isAddress(to));
  }

  /** Whether two types are compared without a conversion of either, as in one operator family. */
  static boolean isOfOneFamily(SqlType left, SqlType right) {
    return isStoredAlike(left, right) || (TIMES.contains(left) && TIMES.contains(right));
  }

  private static boolean isAddress(SqlType type) {
    return type == BuiltinTypes.INET || type == BuiltinTypes.CIDR;
  }

  private static boolean isText(SqlType type) {
    return type == BuiltinTypes.TEXT || type == BuiltinTypes.VARCHAR || type == BuiltinTypes.NAME;
  }

  private static boolean isFloat(SqlType type) {
    return type == BuiltinTypes.FLOAT4 || type == BuiltinTypes.FLOAT8;
  }

  /** Whether values of a referencing column can be looked up in a key of another type. */
  static boolean isComparable(FunctionRegistry functions, SqlType from, SqlType to) {
    return isStoredAlike(from, to) || conversion(functions, 0, from, to) != null;
  }

  private static @Nullable Expr conversion(
      FunctionRegistry functions, int index, SqlType from, SqlType to) {
    CastDef cast = functions.cast(from, to);
    var input = new Expr.Input(index, from);
    if (cast == null || (cast.context() != CastDef.Context.IMPLICIT && !isNarrowed(from, to))) {
      return null;
    }
    var function = cast.function();
    return function == null
        ? new Expr.Relabel(input, to)
        : new Expr.Call(function, List.of(input), to);
  }
}
