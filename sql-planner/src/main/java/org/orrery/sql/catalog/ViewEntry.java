package org.orrery.sql.catalog;

import java.util.List;
import org.orrery.base.setting.BooleanWords;

/**
 * A view.
 *
 * @param columns its output columns
 * @param sql its query, relations named as {@link StoredRelation}
 * @param options {@code name=value}, as {@code pg_class.reloptions} shows them
 */
public record ViewEntry(
    int oid,
    int schemaOid,
    String name,
    int ownerOid,
    List<ColumnEntry> columns,
    String sql,
    List<String> options)
    implements CatalogEntry, Relation {

  /** No CHECK OPTION. */
  public static final char UNCHECKED = ' ';

  private static final String CHECK_OPTION = "check_option=";

  public ViewEntry {
    columns = List.copyOf(columns);
    options = List.copyOf(options);
  }

  /** A view without options. */
  public ViewEntry(
      int oid, int schemaOid, String name, int ownerOid, List<ColumnEntry> columns, String sql) {
    this(oid, schemaOid, name, ownerOid, columns, sql, List.of());
  }

  /** WITH CHECK OPTION: {@code l} for LOCAL, {@code c} for CASCADED, a blank for none. */
  public char checkOption() {
    for (String option : options) {
      if (option.startsWith(CHECK_OPTION)) {
        return option.charAt(CHECK_OPTION.length());
      }
    }
    return UNCHECKED;
  }

  /** Whether users' functions must not see rows that it leaves out. */
  public boolean isBarrier() {
    return isOn("security_barrier=");
  }

  /** Whether its query needs the reader's privileges instead of the owner's. */
  public boolean isInvoker() {
    return isOn("security_invoker=");
  }

  private boolean isOn(String prefix) {
    return options.stream()
        .anyMatch(
            each -> each.startsWith(prefix) && BooleanWords.isOn(each.substring(prefix.length())));
  }

  /** A copy under another name, in another schema, or with another owner. */
  public ViewEntry withPlace(int newSchemaOid, String newName, int newOwnerOid) {
    return new ViewEntry(oid, newSchemaOid, newName, newOwnerOid, columns, sql, options);
  }

  /** With other columns and their query. */
  public ViewEntry with(List<ColumnEntry> newColumns, String newSql) {
    return new ViewEntry(oid, schemaOid, name, ownerOid, newColumns, newSql, options);
  }

  /** With other options. */
  public ViewEntry withOptions(List<String> newOptions) {
    return new ViewEntry(oid, schemaOid, name, ownerOid, columns, sql, newOptions);
  }
}
