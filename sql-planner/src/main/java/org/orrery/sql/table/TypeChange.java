package org.orrery.sql.table;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.RecordShapes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogKeys;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Dependencies;
import org.orrery.sql.catalog.Dependency;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.StoredTexts;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.TextReferences;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.WholeRows;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ColumnNames;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.deparse.NamesInQuery;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

/**
 * Carries a change of an enum's labels or of a composite type's fields to what is written with
 * them. Constants are kept as text. Stored composite values hold their fields by position and an
 * enum's values by label, so the tables that keep them may be written anew.
 */
public final class TypeChange {

  /** The function has no row in {@code pg_proc}. */
  private static final int FUNCTION_OID = Integer.MIN_VALUE + 2_000;

  private final SessionAccess session;
  private final Collection<Integer> typeOids;

  /** For a change of some types; no types for a change that touches none. */
  public TypeChange(SessionAccess session, Collection<Integer> typeOids) {
    this.session = session;
    this.typeOids = typeOids;
  }

  /**
   * Locks the tables that a change will have written anew, and makes them ready for it.
   *
   * @return whether there are any; the catalog may be another one then, so the change must be made
   *     again
   */
  public boolean prepare(Supplier<CatalogChange> change) {
    List<TableEntry> tables =
        session.lockAll(
            _ ->
                users().isEmpty()
                    ? List.of()
                    : List.copyOf(outdated(change.get().appliedTo(session.catalog()))),
            LockMode.ACCESS_EXCLUSIVE);
    for (TableEntry table : tables) {
      storeMissingValues(TableTree.table(session.catalog(), table.oid()));
    }
    return !tables.isEmpty();
  }

  /**
   * Makes a change of the types part of the transaction, with all that follows from it. A change
   * that takes fields or labels away must have been {@linkplain #prepare prepared}.
   */
  public void apply(CatalogChange change) {
    Set<CatalogEntry> users = users();
    if (users.isEmpty()) {
      session.apply(change);
      return;
    }
    CatalogValue before = session.catalog();
    CatalogValue after = change.appliedTo(before);
    Set<TableEntry> outdated = outdated(after);
    applyWithConstants(change, users, before, after);
    session.lockAll(_ -> List.copyOf(outdated), LockMode.ACCESS_EXCLUSIVE).forEach(this::rewrite);
    renewKeys(before, users, outdated);
  }

  /**
   * Carries on a column that a rewrite of its table has added already.
   *
   * @param before the catalog without the column
   */
  public void follow(CatalogValue before, TableEntry rewritten) {
    Set<CatalogEntry> users = users();
    if (!users.isEmpty()) {
      applyWithConstants(new CatalogChange(session.catalog()), users, before, session.catalog());
      renewKeys(before, users, Set.of(rewritten));
    }
  }

  private void applyWithConstants(
      CatalogChange change, Set<CatalogEntry> users, CatalogValue before, CatalogValue after) {
    var constants = new ChangedConstants(before, after, session.planning().evaluation().format());
    for (CatalogEntry user : users) {
      CatalogEntry kept = after.entry(CatalogKeys.of(user));
      if (kept != null) {
        put(change, kept, constants.edited(kept));
      }
    }
    session.apply(change);
  }

  private void renewKeys(CatalogValue before, Set<CatalogEntry> users, Set<TableEntry> rewritten) {
    session
        .lockAll(_ -> withFormerKeys(before, users, rewritten), LockMode.ACCESS_EXCLUSIVE)
        .forEach(this::complete);
  }

  /**
   * Gives a column or attribute its new name, also in the texts that name it.
   *
   * @param renamed the relation or type with the new name
   * @throws OrreryException {@code 0A000} when a text names the field where it cannot be replaced
   */
  public static void renameField(
      SessionAccess session, CatalogEntry renamed, ObjectAddress field, String newName) {
    CatalogValue before = session.catalog();
    var texts = new StoredTexts(before, meanings -> new RenamedField(meanings, field, newName));
    var change = new CatalogChange(before).put(renamed);
    List<Dependency> uses = before.dependencies().dependents(field);
    Set<CatalogEntry> users = holders(before, uses);
    users.addAll(partitioning(before, renamed));
    for (CatalogEntry user : users) {
      CatalogEntry kept = CatalogKeys.of(user).equals(CatalogKeys.of(renamed)) ? renamed : user;
      put(change, kept, texts.edited(kept));
    }
    session.apply(change);
    Set<Dependency> remaining = Set.copyOf(session.catalog().dependencies().dependents(field));
    for (Dependency use : uses) {
      // Former releases kept some bodies as written. These do not hold up the renaming of a column.
      boolean isFree =
          renamed instanceof Relation && use.dependent().classOid() == SystemClasses.PG_PROC;
      if (!isFree && !remaining.contains(use)) {
        throw OrreryException.notSupported(
            "cannot rename a field that %s uses",
            new ObjectDescriptions(session).of(use.dependent()));
      }
    }
    new TypeChange(session, List.of()).renewKeys(before, Set.of(), Set.of());
  }

  private static void put(CatalogChange change, CatalogEntry entry, CatalogEntry edited) {
    if (!edited.equals(entry)) {
      change.put(edited instanceof TableEntry table ? table.nextVersion() : edited);
    }
  }

  /** The entries that name the types, or types that are made of them. */
  private Set<CatalogEntry> users() {
    if (typeOids.isEmpty()) {
      return Set.of();
    }
    Dependencies graph = session.catalog().dependencies();
    var uses = new ArrayList<Dependency>();
    var seen = new HashSet<>(typeOids);
    for (var open = new ArrayDeque<>(seen); !open.isEmpty(); ) {
      for (Dependency use : graph.dependents(ObjectAddress.type(open.pop()))) {
        ObjectAddress user = use.dependent();
        int type =
            user.isColumn()
                ? graph.typeWith(user)
                : user.classOid() == SystemClasses.PG_TYPE ? user.oid() : 0;
        if (type != 0 && seen.add(type)) {
          open.add(type);
        }
        if (use.kind() != Dependency.Kind.INTERNAL) {
          uses.add(use);
        }
      }
    }
    Set<CatalogEntry> users = holders(session.catalog(), uses);
    for (int type : typeOids) {
      if (RowTypes.isOid(type)) {
        users.addAll(RowTypes.indexesOfRows(session.catalog(), RowTypes.relationOid(type)));
      }
    }
    return users;
  }

  /** The entries that hold dependent objects. */
  private static Set<CatalogEntry> holders(CatalogValue catalog, List<Dependency> uses) {
    var holders = new LinkedHashSet<CatalogEntry>();
    for (Dependency use : uses) {
      CatalogEntry holder = catalog.dependencies().holder(use.dependent());
      if (holder != null && holders.add(holder)) {
        holders.addAll(partitioning(catalog, holder));
      }
    }
    return holders;
  }

  /** The entries with a partitioned table's key and with the bounds of its partitions. */
  private static List<InheritanceEntry> partitioning(CatalogValue catalog, CatalogEntry table) {
    return table instanceof TableEntry && catalog.partitionKey(table.oid()) != null
        ? Stream.concat(
                Stream.ofNullable(catalog.inheritance(table.oid())),
                catalog.children(table.oid()).stream())
            .toList()
        : List.of();
  }

  /** The tables whose stored values would mean something else after a change. */
  private Set<TableEntry> outdated(CatalogValue after) {
    var tables = new LinkedHashSet<TableEntry>();
    for (int type : typeOids) {
      for (Dependencies.StoredColumn use : session.catalog().dependencies().columnsOfType(type)) {
        if (after.relation(use.table().oid()) instanceof TableEntry now
            && now.columns().stream()
                .anyMatch(
                    each ->
                        each.number() == use.column().number()
                            && RecordShapes.isOutdated(use.column().type(), each.type()))) {
          tables.add(use.table());
        }
      }
    }
    return tables;
  }

  /**
   * The tables with a key that is written otherwise now. Storage compares unique keys by their
   * bytes, so an old key would not conflict with an equal new one. An index on a value's text would
   * miss rows.
   *
   * @param users the entries that name the types
   * @param rewritten the tables that have got new keys already
   * @throws OrreryException {@code 0A000} for another session's temporary table, which is out of
   *     reach, unless its keys do without new fields
   */
  private List<TableEntry> withFormerKeys(
      CatalogValue before, Set<CatalogEntry> users, Set<TableEntry> rewritten) {
    CatalogValue now = session.catalog();
    Set<Integer> userOids = users.stream().map(CatalogEntry::oid).collect(Collectors.toSet());
    var tables = new LinkedHashSet<TableEntry>();
    for (IndexEntry index : now.all(IndexEntry.class)) {
      if (!(now.relation(index.tableOid()) instanceof TableEntry table)
          || rewritten.stream().anyMatch(each -> each.oid() == table.oid())) {
        continue;
      }
      boolean hasFormerText =
          (userOids.contains(table.oid()) || userOids.contains(index.oid()))
              && PrintedTypes.of(session, index).stream()
                  .anyMatch(type -> isPrintedOtherwise(before, type));
      List<IndexEntry.Key> former =
          index.isEnforced()
              ? index.keys().stream().filter(key -> isFormer(before, table, key)).toList()
              : List.of();
      if (!hasFormerText && former.isEmpty()) {
        continue;
      }
      if (!isOfOtherSession(table)) {
        tables.add(table);
      } else if (hasFormerText || !former.stream().allMatch(key -> outlasts(before, table, key))) {
        throw OrreryException.notSupported("cannot alter temporary tables of other sessions")
            .withDetail(
                "%s \"%s\" would need new keys."
                    .formatted(index.isUnique() ? "Unique index" : "Index", index.name()));
      }
    }
    return List.copyOf(tables);
  }

  private static boolean isPrintedOtherwise(CatalogValue before, SqlType is) {
    SqlType was = before.type(is.oid());
    return was != null && RecordShapes.isWrittenOtherwise(was, is);
  }

  /** The type of a key; null for an expression in a catalog that is older than their types. */
  static @Nullable SqlType keyType(SessionAccess session, TableEntry table, IndexEntry.Key key) {
    String sql = key.expressionSql();
    if (sql == null) {
      return table.column(key.column()).type();
    }
    return RowTypes.isRowKey(key)
        ? session
            .planner()
            .transformType(table, ExpressionSql.parse(sql), session.planning().ofCatalog())
        : key.type();
  }

  /** Goes by the types alone: others may have made or refilled the index during a wait. */
  private boolean isFormer(CatalogValue before, TableEntry table, IndexEntry.Key key) {
    SqlType type = keyType(session, table, key);
    SqlType was = type == null ? null : before.type(type.oid());
    SqlType is = type == null ? null : session.catalog().type(type.oid());
    return was != null
        && is != null
        && (RecordShapes.hasGainedFields(was, is)
            || RecordShapes.isOutdated(was, is)
            || (key.column() == 0 && !key.isBySortKey() && !names(was).equals(names(is))));
  }

  /** The names of all fields in a type, which the bytes of its values have too. */
  private static List<String> names(SqlType type) {
    SqlType element = type.base().element();
    if (element != null) {
      return names(element);
    }
    return type.base().attributes().stream()
        .flatMap(each -> Stream.concat(Stream.of(each.name()), names(each.type()).stream()))
        .toList();
  }

  /**
   * Whether a key is the same for old and new rows although its type has gained fields. The first
   * nondeterministic collation makes it the key of an anonymous record, whose enums are texts.
   */
  private boolean outlasts(CatalogValue before, TableEntry table, IndexEntry.Key key) {
    if (key.column() == 0) {
      return false;
    }
    SqlType is = table.column(key.column()).type();
    SqlType was = before.type(is.oid());
    return was != null
        && ColumnCollations.hasLooseField(before, was)
            == ColumnCollations.hasLooseField(session.catalog(), is);
  }

  private boolean isOfOtherSession(TableEntry table) {
    SchemaEntry own = session.temporaryTables().schema();
    return TemporaryObjects.isTemporary(session.catalog(), table.schemaOid())
        && (own == null || own.oid() != table.schemaOid());
  }

  /** Writes a table anew, which completes its values and computes its keys. */
  private void complete(TableEntry locked) {
    TableEntry table = TableTree.table(session.catalog(), locked.oid());
    reshape(table, table, (_, value) -> value);
  }

  /** The table's expressions run in its owner's name, who need not be the type's. */
  private void reshape(
      TableEntry before, TableEntry after, BiFunction<ColumnEntry, Expr, Expr> changed) {
    session.maintain(before, () -> new TableRewrite(session).reshape(before, after, changed));
  }

  /** A value with NULL for the fields that its type has gained since it was stored. */
  static Expr completed(SqlType type, Expr value) {
    ScalarKernel same = Kernels.rows((_, a, row, result) -> result.copyFrom(a[0], row, row));
    return RecordShapes.holdsComposites(type) ? call(type, value, WholeRows.of(same)) : value;
  }

  /** Writes the values of added columns into the rows, so that all values have one shape. */
  private void storeMissingValues(TableEntry table) {
    List<ColumnEntry> columns =
        table.columns().stream().map(each -> each.withMissing(null)).toList();
    if (!columns.equals(table.columns())) {
      reshape(
          table,
          table.with(columns, table.lastColumnNumber(), table.checks()),
          (_, value) -> value);
    }
  }

  private void rewrite(TableEntry before) {
    TableEntry now = TableTree.table(session.catalog(), before.oid());
    reshape(
        now,
        now,
        (column, value) -> reshaped(before.column(column.number()).type(), column.type(), value));
  }

  private static Expr reshaped(SqlType before, SqlType after, Expr value) {
    if (!RecordShapes.isOutdated(before, after)) {
      return value;
    }
    return call(
        after,
        value,
        Kernels.rows(
            (_, a, row, result) -> RecordShapes.reshape(before, after, a[0], row, result, row)));
  }

  private static Expr call(SqlType type, Expr value, ScalarKernel kernel) {
    var function =
        FunctionDef.internal(
            FUNCTION_OID,
            "reshaped",
            List.of(type),
            type,
            true,
            FunctionDef.Volatility.IMMUTABLE,
            kernel);
    return new Expr.Call(function, List.of(value), type);
  }

  /** Writes a field's new name. A result that had the field's name keeps that name. */
  private record RenamedField(TextReferences meanings, ObjectAddress field, String name)
      implements NamesInQuery {

    @Override
    public Expression expression(Expression written) {
      return switch (meanings.names(written, field) ? written : null) {
        case Expression.FieldSelection old ->
            new Expression.FieldSelection(old.operand(), name, old.position());
        case Expression.ColumnRef old -> {
          var names = new ArrayList<>(old.names());
          names.set(names.size() - 1, name);
          yield new Expression.ColumnRef(names, false, old.position());
        }
        case null, default -> written;
      };
    }

    @Override
    public String field(AssignmentTarget.Indirection written) {
      return meanings.names(written, field) ? name : NamesInQuery.super.field(written);
    }

    @Override
    public List<TargetItem> targets(TargetItem written) {
      return List.of(
          written.alias() == null && givesName(written.expression())
              ? new TargetItem(written.expression(), ColumnNames.of(written), written.position())
              : written);
    }

    private boolean givesName(Expression value) {
      return switch (value) {
        case Expression.TypeCast cast -> givesName(cast.operand());
        case Expression.Subscript subscript -> givesName(subscript.operand());
        case Expression.Collate collate -> givesName(collate.operand());
        case Expression.Case choice when choice.otherwise() != null ->
            givesName(choice.otherwise());
        default -> meanings.names(value, field);
      };
    }
  }
}
