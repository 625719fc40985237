package org.orrery.sql.timeseries.hypertable;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.data.type.BuiltinTypes.VOID;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.kernel.Kernels.textOrNull;
import static org.orrery.sql.timeseries.hypertable.HypertableFunctions.isTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AttachedTablespaceEntry;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ChunkEntry;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.Placement;
import org.orrery.storage.api.lock.LockMode;

/** Tablespaces of hypertables. They are kept and shown; see {@link TablespaceEntry}. */
public final class TablespaceFunctions {

  private TablespaceFunctions() {}

  public static void declare(FunctionList list) {
    list.scalar(
        "attach_tablespace",
        List.of(
            required("tablespace", NAME),
            required("hypertable", REGCLASS),
            optional("if_not_attached", BOOL, "false")),
        VOID,
        Volatility.VOLATILE,
        TablespaceFunctions::attach);
    list.scalar(
        "detach_tablespace",
        List.of(
            required("tablespace", NAME),
            optional("hypertable", REGCLASS, "NULL"),
            optional("if_attached", BOOL, "false")),
        INT4,
        Volatility.VOLATILE,
        TablespaceFunctions::detach);
    list.scalar(
        "detach_tablespaces",
        List.of(required("hypertable", REGCLASS)),
        INT4,
        Volatility.VOLATILE,
        (context, a, _) ->
            detach(
                context,
                DimensionFunctions.locked(context, "detach_tablespaces()", a[0]),
                _ -> true));
    list.strictly()
        .set(
            "show_tablespaces",
            List.of(required("hypertable", REGCLASS)),
            NAME,
            Volatility.VOLATILE,
            (context, a, _) -> {
              SessionAccess session = SessionAccess.of(context);
              var rows = new RowsOf(List.of(NAME));
              for (TablespaceEntry each :
                  AttachedTablespaceEntry.of(
                      session.catalog(), Hypertables.hypertable(session, a[0]).oid())) {
                rows = rows.add(each.name());
              }
              return rows.rows();
            });
    list.scalar(
        "move_chunk",
        List.of(
            required("chunk", REGCLASS),
            required("destination_tablespace", NAME),
            optional("index_destination_tablespace", NAME, "NULL"),
            optional("reorder_index", REGCLASS, "NULL"),
            optional("verbose", BOOL, "false")),
        VOID,
        Volatility.VOLATILE,
        TablespaceFunctions::move);
  }

  private static TablespaceEntry named(SessionAccess session, @Nullable Object name) {
    String text = textOrNull(name);
    if (text == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid tablespace name");
    }
    return TablespaceEntry.require(session.catalog(), text);
  }

  private static Object attach(EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    SessionAccess session = SessionAccess.of(context);
    TableEntry table = DimensionFunctions.locked(context, "attach_tablespace()", a[1]);
    TablespaceEntry tablespace = new Placement(session).usable(named(session, a[0]).name());
    var attached = new ArrayList<>(AttachedTablespaceEntry.of(session.catalog(), table.oid()));
    if (attached.contains(tablespace)) {
      tell(context, isTrue(a[2]), SqlState.TS_TABLESPACE_ATTACHED, tablespace, table);
    } else {
      attached.add(tablespace);
      session.apply(
          AttachedTablespaceEntry.set(
              new CatalogChange(session.catalog()).dependOn(table), table.oid(), attached));
    }
    return DimensionFunctions.nothing();
  }

  /** Detaches from one hypertable, or from all that the role owns; gives how many those were. */
  private static Object detach(EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    SessionAccess session = SessionAccess.of(context);
    TablespaceEntry tablespace = named(session, a[0]);
    Predicate<TablespaceEntry> isNamed = each -> each.oid() == tablespace.oid();
    if (a[1] != null) {
      TableEntry table = DimensionFunctions.locked(context, "detach_tablespace()", a[1]);
      long count = detach(context, table, isNamed);
      if (count == 0) {
        tell(context, isTrue(a[2]), SqlState.TS_TABLESPACE_NOT_ATTACHED, tablespace, table);
      }
      return count;
    }
    long count = 0;
    for (TableEntry table : Hypertables.all(session.catalog())) {
      if (session.permissions().owns(SecuredObject.of(session.catalog(), table))) {
        count +=
            detach(
                context,
                DimensionFunctions.locked(
                    context, "detach_tablespace()", Integer.toUnsignedLong(table.oid())),
                isNamed);
      }
    }
    return count;
  }

  private static long detach(
      EvaluationContext context, TableEntry table, Predicate<TablespaceEntry> goes) {
    SessionAccess session = SessionAccess.of(context);
    List<TablespaceEntry> before = AttachedTablespaceEntry.of(session.catalog(), table.oid());
    List<TablespaceEntry> kept = before.stream().filter(goes.negate()).toList();
    if (kept.size() < before.size()) {
      session.apply(
          AttachedTablespaceEntry.set(new CatalogChange(session.catalog()), table.oid(), kept));
    }
    return (long) before.size() - kept.size();
  }

  private static void tell(
      EvaluationContext context,
      boolean isExpected,
      SqlState state,
      TablespaceEntry tablespace,
      TableEntry table) {
    String how = state == SqlState.TS_TABLESPACE_ATTACHED ? "already" : "not";
    String message =
        "tablespace \"%s\" is %s attached to hypertable \"%s\""
            .formatted(tablespace.name(), how, table.name());
    if (!isExpected) {
      throw OrreryException.of(state, "%s", message);
    }
    context.notice(Notice.notice(state, message + ", skipping"));
  }

  private static @Nullable Object move(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    SessionAccess session = SessionAccess.of(context);
    ChunkRelation chunk = Hypertables.chunk(session, a[0]);
    session.permissions().requireHypertable(chunk.table());
    if (a[1] == null || a[2] == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "valid chunk, destination_tablespace, and index_destination_tablespaces are required");
    }
    var placement = new Placement(session);
    TablespaceEntry destination = placement.usable(named(session, a[1]).name());
    TablespaceEntry _ = placement.usable(named(session, a[2]).name());
    session.lock(chunk, LockMode.SHARE_UPDATE_EXCLUSIVE);
    session.put(ChunkEntry.of(session.catalog(), chunk));
    placement.move(chunk.oid(), destination);
    return null;
  }
}
