package org.orrery.sql.catalog;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A chunk that becomes a plain table, or a plain table that becomes a chunk. Its entries and the
 * views on it follow.
 *
 * @param columns the new number of each column that has another one afterwards
 */
public record ChunkMove(int fromOid, int toOid, Map<Integer, Integer> columns) {

  /** A name in a stored query, as {@link StoredRelation#name} is written. */
  private static final Pattern STORED = Pattern.compile("pg_relation\\.\"(\\d+)((?: \\d+)*)");

  public ChunkMove {
    columns = Map.copyOf(columns);
  }

  /** A move between relations whose columns have the same names. */
  public static ChunkMove between(Relation from, Relation to) {
    var columns = new HashMap<Integer, Integer>();
    for (ColumnEntry column : from.columns()) {
      to.columns().stream()
          .filter(each -> each.name().equals(column.name()))
          .forEach(each -> columns.put(column.number(), each.number()));
    }
    return new ChunkMove(from.oid(), to.oid(), columns);
  }

  private int column(int number) {
    return columns.getOrDefault(number, number);
  }

  private List<Integer> columns(List<Integer> numbers) {
    return numbers.stream().map(this::column).toList();
  }

  private <T> Map<Integer, T> parts(Map<Integer, T> byColumn) {
    var moved = new HashMap<Integer, T>();
    byColumn.forEach((number, value) -> moved.put(number < 0 ? number : column(number), value));
    return moved;
  }

  /** One of the entries that {@link ChunkObjects#of} lists, as it is afterwards. */
  public CatalogEntry moved(CatalogEntry entry) {
    return switch (entry) {
      case StorageSettingsEntry settings ->
          StorageSettingsEntry.none(toOid)
              .withParameters(settings.parameters())
              .withCluster(settings.clusterIndex());
      case RelationStorageEntry storage ->
          new RelationStorageEntry(
              toOid, storage.isUnlogged(), parts(storage.columns()), storage.tablespaceOid());
      case AclEntry acl -> new AclEntry(acl.classOid(), toOid, parts(acl.lists()));
      case CommentEntry comment when comment.oid() == fromOid ->
          new CommentEntry(comment.classOid(), toOid, parts(comment.texts()));
      case IndexEntry index -> moved(index);
      case TriggerEntry trigger -> trigger.on(trigger.oid(), toOid, columns(trigger.columns()));
      case PublishedTableEntry(int oid, int publicationOid, int _, var numbers, String filter) ->
          new PublishedTableEntry(
              oid,
              publicationOid,
              toOid,
              columns(numbers).stream().sorted().toList(),
              filter == null ? null : redirected(filter));
      default -> entry;
    };
  }

  /** An index as it is afterwards; it keeps its OID and its name. */
  public IndexEntry moved(IndexEntry index) {
    List<IndexEntry.Key> keys =
        index.keys().stream().map(key -> key.withColumn(column(key.column())).unstored()).toList();
    return ChunkIndexes.copy(index, index.oid(), toOid)
        .withKeys(keys, index.predicateSql())
        .withIncluded(columns(index.included()));
  }

  /** A foreign key of the chunk's hypertable as a key of the plain table. */
  public ForeignKeyEntry copied(ForeignKeyEntry key, int newOid) {
    return key.on(newOid, toOid, this::columns);
  }

  /** The views and materialized views that read the relation, as they are afterwards. */
  public List<CatalogEntry> readers(Catalog catalog) {
    Set<CatalogEntry> readers = new LinkedHashSet<>();
    for (Dependency edge : catalog.dependencies().dependents(ObjectAddress.relation(fromOid))) {
      CatalogEntry holder = catalog.dependencies().holder(edge.dependent());
      if (holder instanceof ViewEntry view) {
        readers.add(view.with(view.columns(), redirected(view.sql())));
      } else if (holder instanceof MaterializedViewEntry view) {
        readers.add(
            new MaterializedViewEntry(view.oid(), redirected(view.sql()), view.isPopulated()));
      }
    }
    return List.copyOf(readers);
  }

  private String redirected(String sql) {
    return STORED
        .matcher(sql)
        .replaceAll(
            name -> {
              if ((int) Long.parseLong(name.group(1)) != fromOid) {
                return Matcher.quoteReplacement(name.group());
              }
              String numbers =
                  Stream.of(name.group(2).split(" ", -1))
                      .skip(1)
                      .map(each -> " " + column(Integer.parseInt(each)))
                      .collect(Collectors.joining());
              return "pg_relation.\"" + Integer.toUnsignedString(toOid) + numbers;
            });
  }
}
