package org.orrery.sql.pgcatalog.function;

import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.SessionInfo;

/** What access methods, indexes and their columns can do, as drivers ask for it. */
final class IndexProperties {

  private static final Set<String> OF_METHODS =
      Set.of("can_order", "can_unique", "can_multi_col", "can_exclude", "can_include");

  /** PostgreSQL's access methods by OID, with what each can do. */
  private static final Map<Integer, Set<String>> METHODS =
      Map.of(
          403,
          OF_METHODS,
          405,
          Set.of("can_exclude"),
          783,
          Set.of("can_multi_col", "can_exclude", "can_include"),
          2742,
          Set.of("can_multi_col"),
          4000,
          Set.of("can_exclude", "can_include"),
          3580,
          Set.of("can_multi_col"),
          AvailableExtension.BLOOM.oidFirst(),
          Set.of("can_multi_col"));

  private IndexProperties() {}

  static void addTo(Contributions to) {
    to.answer(
        "pg_indexam_has_property(oid,text)",
        (context, a, row) -> ofMethod(builtIn(context, intAt(a, 0, row)), property(a, 1, row)));
    to.answer(
        "pg_index_has_property(regclass,text)",
        (context, a, row) -> {
          IndexEntry index = index(context, intAt(a, 0, row));
          return index == null ? null : ofIndex(builtIn(context, index), property(a, 1, row));
        });
    to.answer(
        "pg_index_column_has_property(regclass,int4,text)",
        (context, a, row) -> {
          IndexEntry index = index(context, intAt(a, 0, row));
          return index == null
              ? null
              : ofColumn(index, builtIn(context, index), intAt(a, 1, row), property(a, 2, row));
        });
  }

  private static String property(Vector[] arguments, int index, int row) {
    return Objects.requireNonNull(textAt(arguments, index, row)).toLowerCase(Locale.ROOT);
  }

  private static @Nullable IndexEntry index(EvaluationContext context, int oid) {
    Catalog catalog = SessionInfo.of(context).catalog();
    return catalog.index(oid);
  }

  /** The built-in method whose abilities an index has. */
  private static String builtIn(EvaluationContext context, IndexEntry index) {
    return AccessMethodEntry.builtInOf(SessionInfo.of(context).catalog(), index.method());
  }

  /** The OID of the built-in method whose abilities a method has. */
  private static int builtIn(EvaluationContext context, int methodOid) {
    Catalog catalog = SessionInfo.of(context).catalog();
    AccessMethodEntry made = catalog.find(AccessMethodEntry.class, methodOid);
    String like = made == null ? null : made.indexMethod();
    return like == null ? methodOid : AccessMethodEntry.oidOf(catalog, like);
  }

  private static @Nullable Boolean ofMethod(int oid, String property) {
    Set<String> abilities = METHODS.get(oid);
    if (abilities == null || !OF_METHODS.contains(property)) {
      return null;
    }
    return abilities.contains(property);
  }

  private static @Nullable Boolean ofIndex(String method, String property) {
    return switch (property) {
      case "clusterable" -> method.equals(IndexEntry.BTREE) || method.equals("gist");
      case "index_scan" -> !Set.of("gin", "brin", "bloom").contains(method);
      case "bitmap_scan" -> true;
      case "backward_scan" -> method.equals(IndexEntry.BTREE) || method.equals("hash");
      default -> null;
    };
  }

  private static @Nullable Boolean ofColumn(
      IndexEntry index, String method, int number, String property) {
    if (number < 1 || number > index.keys().size() + index.included().size()) {
      return null;
    }
    if (number > index.keys().size()) {
      return switch (property) {
        case "orderable", "distance_orderable" -> false;
        case "returnable" -> true;
        default -> null;
      };
    }
    IndexEntry.Key key = index.keys().get(number - 1);
    boolean isOrdered = method.equals(IndexEntry.BTREE);
    return switch (property) {
      case "asc" -> isOrdered && !key.isDescending();
      case "desc" -> isOrdered && key.isDescending();
      case "nulls_first" -> isOrdered && key.nullsFirst();
      case "nulls_last" -> isOrdered && !key.nullsFirst();
      case "orderable", "returnable", "search_array", "search_nulls" -> isOrdered;
      case "distance_orderable" -> false;
      default -> null;
    };
  }
}
