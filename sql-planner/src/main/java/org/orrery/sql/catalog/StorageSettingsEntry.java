package org.orrery.sql.catalog;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.orrery.base.list.Each;

/**
 * A table's storage parameters and statistics. Orrery's storage needs none of them; tools that
 * dump, copy and replicate tables ask for them.
 *
 * @param oid the table's OID
 * @param parameters {@code name=value}, as {@code pg_class.reloptions} shows them
 * @param replicaIdentity {@code pg_class.relreplident}: how logical replication identifies rows
 * @param identityIndex OID of the index that does, also when it is gone; 0 for none
 * @param clusterIndex OID of the index that rows are to be ordered by; 0 for none
 * @param statistics what CREATE STATISTICS has asked for
 * @param toastParameters {@code name=value} of the parameters that begin with {@code toast.}
 */
public record StorageSettingsEntry(
    int oid,
    List<String> parameters,
    char replicaIdentity,
    int identityIndex,
    int clusterIndex,
    List<ExtendedStatistics> statistics,
    TableAnalysis analysis,
    List<String> toastParameters)
    implements CatalogEntry {

  /** Rows are told apart by the primary key. */
  public static final char BY_PRIMARY_KEY = 'd';

  /** Rows are told apart by an index. */
  public static final char BY_INDEX = 'i';

  public StorageSettingsEntry {
    parameters = List.copyOf(parameters);
    statistics = List.copyOf(statistics);
    toastParameters = List.copyOf(toastParameters);
  }

  /** The default settings of a table. */
  public static StorageSettingsEntry none(int tableOid) {
    return new StorageSettingsEntry(
        tableOid, List.of(), BY_PRIMARY_KEY, 0, 0, List.of(), TableAnalysis.NONE, List.of());
  }

  /** A copy with other parameters. */
  public StorageSettingsEntry withParameters(List<String> newParameters) {
    return new StorageSettingsEntry(
        oid,
        newParameters,
        replicaIdentity,
        identityIndex,
        clusterIndex,
        statistics,
        analysis,
        toastParameters);
  }

  /** A copy with other parameters of TOAST. */
  public StorageSettingsEntry withToast(List<String> newParameters) {
    return new StorageSettingsEntry(
        oid,
        parameters,
        replicaIdentity,
        identityIndex,
        clusterIndex,
        statistics,
        analysis,
        newParameters);
  }

  /** A copy with rows told apart otherwise. */
  public StorageSettingsEntry withIdentity(char identity, int indexOid) {
    return new StorageSettingsEntry(
        oid, parameters, identity, indexOid, clusterIndex, statistics, analysis, toastParameters);
  }

  /** A copy ordered by another index. */
  public StorageSettingsEntry withCluster(int indexOid) {
    return new StorageSettingsEntry(
        oid,
        parameters,
        replicaIdentity,
        identityIndex,
        indexOid,
        statistics,
        analysis,
        toastParameters);
  }

  /** A copy with other statistics. */
  public StorageSettingsEntry withStatistics(List<ExtendedStatistics> newStatistics) {
    return new StorageSettingsEntry(
        oid,
        parameters,
        replicaIdentity,
        identityIndex,
        clusterIndex,
        newStatistics,
        analysis,
        toastParameters);
  }

  /** A copy with the results of VACUUM or ANALYZE. */
  public StorageSettingsEntry withAnalysis(TableAnalysis newAnalysis) {
    return new StorageSettingsEntry(
        oid,
        parameters,
        replicaIdentity,
        identityIndex,
        clusterIndex,
        statistics,
        newAnalysis,
        toastParameters);
  }

  /** These settings without the statistics on columns that a table has lost. */
  StorageSettingsEntry of(TableEntry table) {
    Set<Integer> numbers =
        table.columns().stream().map(ColumnEntry::number).collect(Collectors.toSet());
    return withStatistics(Each.kept(statistics, each -> numbers.containsAll(each.read())));
  }

  /** The table has the name. */
  @Override
  public String name() {
    return Integer.toUnsignedString(oid);
  }
}
