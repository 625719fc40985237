package org.orrery.sql.pgcatalog.function;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.OperatorGroupEntry;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.inheritance.Partitions;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.IndexColumns;
import org.orrery.sql.pgcatalog.text.StoredText;

/** PostgreSQL's functions about partitions and the places of rows. */
final class PartitionFunctions {

  private static final OperatorClasses CLASSES = new OperatorClasses();

  private PartitionFunctions() {}

  static void addTo(Contributions to) {
    to.scalar("satisfies_hash_partition(oid,int4,int4,any)", new HashPartitionKernel(List.of()));
    to.sql(
        "pg_get_partkeydef(oid)",
        (context, a, row) -> key(context, (int) Kernels.longAt(a, 0, row)));
    to.sql(
        "pg_get_partition_constraintdef(oid)",
        (context, a, row) -> constraint(context, (int) Kernels.longAt(a, 0, row)));
    to.count(
        "pg_partition_root(regclass)",
        (context, a, row) -> {
          List<Integer> ancestors = ancestors(catalog(context), (int) Kernels.longAt(a, 0, row));
          return ancestors.isEmpty() ? null : Integer.toUnsignedLong(ancestors.getLast());
        });
    to.count(
        "pg_relation_filenode(regclass)",
        (context, a, row) -> {
          Relation relation = catalog(context).relation((int) Kernels.longAt(a, 0, row));
          int node =
              relation == null ? 0 : RelationStorageEntry.fileNode(catalog(context), relation);
          return node == 0 ? null : (Long) Integer.toUnsignedLong(node);
        });
    to.set(
        "pg_partition_ancestors(regclass)",
        (context, arguments, _) -> {
          var rows = new ArrayList<List<@Nullable Object>>();
          if (arguments[0] instanceof Long oid) {
            ancestors(catalog(context), oid.intValue()).forEach(each -> rows.add(List.of(each)));
          }
          return Contributions.rows(rows, List.of(BuiltinTypes.REGCLASS));
        });
    to.set(
        "pg_partition_tree(regclass)",
        (context, arguments, _) -> {
          var rows = new ArrayList<List<@Nullable Object>>();
          if (arguments[0] instanceof Long oid && isPart(catalog(context), oid.intValue())) {
            addTree(catalog(context), oid.intValue(), rows);
          }
          return Contributions.rows(
              rows,
              List.of(
                  BuiltinTypes.REGCLASS,
                  BuiltinTypes.REGCLASS,
                  BuiltinTypes.BOOL,
                  BuiltinTypes.INT4));
        });
  }

  private static Catalog catalog(EvaluationContext context) {
    return SessionInfo.of(context).catalog();
  }

  private static @Nullable String key(EvaluationContext context, int oid) {
    Catalog catalog = catalog(context);
    PartitionKey key = catalog.partitionKey(oid);
    return key == null || !(catalog.relation(oid) instanceof TableEntry table)
        ? null
        : key.parts(table).stream()
            .map(part -> shown(context, part) + comparing(context, table, part))
            .collect(
                Collectors.joining(
                    ", ", key.strategy().name().toUpperCase(Locale.ROOT) + " (", ")"));
  }

  /** A column, a call, or an expression in parentheses. */
  private static String shown(EvaluationContext context, PartitionKey.Part part) {
    String text = part.column() == 0 ? StoredText.shown(context, part.sql()) : part.sql();
    return part.column() != 0 || IndexColumns.isCall(text) ? text : "(" + text + ")";
  }

  /** The collation and operator class of a part, where they are not the usual ones. */
  private static String comparing(
      EvaluationContext context, TableEntry table, PartitionKey.Part part) {
    Catalog catalog = catalog(context);
    SearchPath path = SessionInfo.of(context).searchPath();
    var text = new StringBuilder();
    int collationOid = part.collationOid(table);
    if (collationOid != (part.column() == 0 ? 0 : table.column(part.column()).collationOid())) {
      CollationEntry collation = ColumnCollations.entry(catalog, collationOid);
      text.append(" COLLATE ")
          .append(qualified(catalog, path, collation.namespace(), collation.name()));
    }
    int classOid = part.comparing().classOid();
    var made = catalog.find(OperatorGroupEntry.OperatorClass.class, classOid);
    if (made != null && !(made.isDefault() && made.method().equals(IndexEntry.BTREE))) {
      text.append(' ').append(qualified(catalog, path, made.schemaOid(), made.name()));
    } else if (made == null && classOid != 0) {
      text.append(' ').append(CLASSES.nameOf(classOid));
    }
    return text.toString();
  }

  private static String qualified(Catalog catalog, SearchPath path, int schemaOid, String name) {
    SchemaEntry schema = path.schemaOids().contains(schemaOid) ? null : catalog.schema(schemaOid);
    return (schema == null ? "" : Deparser.identifier(schema.name()) + ".")
        + Deparser.identifier(name);
  }

  private static @Nullable String constraint(EvaluationContext context, int oid) {
    Catalog catalog = catalog(context);
    String condition =
        catalog.relation(oid) instanceof TableEntry table
            ? Partitions.condition(catalog, table)
            : null;
    return condition == null || condition.equals("true")
        ? null
        : StoredText.shown(context, condition);
  }

  private static boolean isPart(Catalog catalog, int oid) {
    InheritanceEntry inheritance = catalog.inheritance(oid);
    var index = catalog.index(oid);
    return (inheritance != null && (inheritance.key() != null || inheritance.bound() != null))
        || (index != null
            && (inheritance != null || catalog.partitionKey(index.tableOid()) != null));
  }

  /** A partition and what it is one of, up to the root; none for others. */
  private static List<Integer> ancestors(Catalog catalog, int oid) {
    var ancestors = new ArrayList<Integer>();
    int each = oid;
    while (isPart(catalog, each)) {
      ancestors.add(each);
      InheritanceEntry inheritance = catalog.inheritance(each);
      if (inheritance == null || inheritance.parents().isEmpty()) {
        break;
      }
      each = inheritance.parents().getFirst();
    }
    return ancestors;
  }

  /** Adds a partitioned table or index and all below it, level by level. */
  private static void addTree(Catalog catalog, int oid, List<List<@Nullable Object>> rows) {
    var open = new ArrayDeque<>(List.of(oid));
    Map<Integer, Integer> levels = new HashMap<>(Map.of(oid, 0));
    while (!open.isEmpty()) {
      int each = open.remove();
      int level = Objects.requireNonNull(levels.get(each));
      IndexEntry index = catalog.index(each);
      List<Integer> ancestors = ancestors(catalog, each);
      boolean isLeaf = catalog.partitionKey(index == null ? each : index.tableOid()) == null;
      rows.add(Arrays.asList(each, ancestors.size() > 1 ? ancestors.get(1) : null, isLeaf, level));
      for (InheritanceEntry child : catalog.children(each)) {
        levels.put(child.oid(), level + 1);
        open.add(child.oid());
      }
    }
  }
}
