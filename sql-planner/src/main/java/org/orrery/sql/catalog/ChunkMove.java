package org.orrery.sql.catalog;

import java.util.Collection;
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
 * A chunk that gets another OID: its rows are written anew, it is copied with its database, it
 * becomes a plain table, or a plain table becomes it. Its entries and the views on it follow.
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
      case ChunkEntry own ->
          new ChunkEntry(
              toOid,
              own.tableOid(),
              own.schemaOid(),
              own.ownName(),
              own.standIns(),
              own.reordering());
      case CompressedChunkEntry converted -> converted.of(toOid);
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
              filter == null ? null : redirected(filter, Map.of(fromOid, this)));
      default -> entry;
    };
  }

  /** An index as it is afterwards; it keeps its OID and its name. */
  public IndexEntry moved(IndexEntry index) {
    List<IndexEntry.Key> keys =
        index.keys().stream()
            .map(key -> key.withColumn(column(key.column())).withStoredAs(0))
            .toList();
    return ChunkIndexes.copy(index, index.oid(), toOid)
        .withKeys(keys, index.predicateSql())
        .withIncluded(columns(index.included()));
  }

  /** The views and materialized views that read moved relations, as they are afterwards. */
  public static List<CatalogEntry> readers(Catalog catalog, Collection<ChunkMove> moves) {
    Map<Integer, ChunkMove> byOid = new HashMap<>();
    Set<CatalogEntry> readers = new LinkedHashSet<>();
    for (ChunkMove move : moves) {
      byOid.put(move.fromOid, move);
      for (Dependency edge :
          catalog.dependencies().dependents(ObjectAddress.relation(move.fromOid))) {
        CatalogEntry holder = catalog.dependencies().holder(edge.dependent());
        if (holder instanceof ViewEntry || holder instanceof MaterializedViewEntry) {
          readers.add(holder);
        }
      }
    }
    return readers.stream()
        .map(
            each ->
                switch (each) {
                  case ViewEntry view -> view.with(view.columns(), redirected(view.sql(), byOid));
                  case MaterializedViewEntry view ->
                      new MaterializedViewEntry(
                          view.oid(), redirected(view.sql(), byOid), view.isPopulated());
                  default -> each;
                })
        .toList();
  }

  private static String redirected(String sql, Map<Integer, ChunkMove> moves) {
    return STORED
        .matcher(sql)
        .replaceAll(
            name -> {
              ChunkMove move = moves.get((int) Long.parseLong(name.group(1)));
              if (move == null) {
                return Matcher.quoteReplacement(name.group());
              }
              String numbers =
                  Stream.of(name.group(2).split(" ", -1))
                      .skip(1)
                      .map(each -> " " + move.column(Integer.parseInt(each)))
                      .collect(Collectors.joining());
              return "pg_relation.\"" + Integer.toUnsignedString(move.toOid) + numbers;
            });
  }
}
