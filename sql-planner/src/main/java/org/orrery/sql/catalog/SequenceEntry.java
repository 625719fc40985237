package org.orrery.sql.catalog;

import java.util.List;
import java.util.Objects;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.storage.api.SequenceStore;

/**
 * A sequence.
 *
 * @param type int2, int4 or int8
 * @param start its START value
 * @param first the first value it gives, or where it was restarted
 * @param cache how many values a session takes at once
 * @param storageId under which its position is kept; a restart gives a new one
 * @param tableOid the table whose column owns it; 0 for none
 * @param column attribute number of the owning column
 * @param identity {@code a} or {@code d} when it is an identity column's (ALWAYS, BY DEFAULT), else
 *     a blank
 * @param revision counts the changes of its options, each of which ends what sessions took ahead
 */
public record SequenceEntry(
    int oid,
    int schemaOid,
    String name,
    int ownerOid,
    SqlType type,
    long start,
    long first,
    long increment,
    long min,
    long max,
    long cache,
    boolean isCycling,
    long storageId,
    int tableOid,
    int column,
    char identity,
    int revision)
    implements CatalogEntry, Relation {

  /** What belongs to no identity column. */
  public static final char NO_IDENTITY = ' ';

  private static final List<ColumnEntry> COLUMNS =
      List.of(
          new ColumnEntry(1, "last_value", BuiltinTypes.INT8, -1, true, null, null),
          new ColumnEntry(2, "log_cnt", BuiltinTypes.INT8, -1, true, null, null),
          new ColumnEntry(3, "is_called", BuiltinTypes.BOOL, -1, true, null, null));

  @Override
  public List<ColumnEntry> columns() {
    return COLUMNS;
  }

  /** Whether the sequence belongs to an identity column. */
  public boolean isIdentity() {
    return identity != NO_IDENTITY;
  }

  /** How it goes on. */
  public SequenceStore.Range range() {
    return new SequenceStore.Range(first, increment, min, max, isCycling);
  }

  /** Where it is. */
  public SequenceStore.State state(SequenceStore store) {
    SequenceStore.State state = store.state(storageId);
    return state == null ? new SequenceStore.State(first, false) : state;
  }

  /** A copy under another name or in another schema. */
  public SequenceEntry withPlace(int newSchemaOid, String newName) {
    var copy = new Copy();
    copy.schemaOid = newSchemaOid;
    copy.name = newName;
    return copy.build();
  }

  /** A copy with its position elsewhere. */
  SequenceEntry withStorage(long newStorageId) {
    var copy = new Copy();
    copy.storageId = newStorageId;
    return copy.build();
  }

  /** The detail of errors about a sequence that a column owns. */
  public String linkDetail(Catalog catalog) {
    return "Sequence \"%s\" is linked to table \"%s\"."
        .formatted(name, Objects.requireNonNull(catalog.relation(tableOid)).name());
  }

  /** A copy with another owner. */
  public SequenceEntry withOwner(int newOwner) {
    var copy = new Copy();
    copy.ownerOid = newOwner;
    return copy.build();
  }

  /** A copy owned by another column, or by none when {@code newTable} is 0. */
  public SequenceEntry ownedBy(int newTable, int newColumn) {
    var copy = new Copy();
    copy.tableOid = newTable;
    copy.column = newColumn;
    return copy.build();
  }

  /** A copy for the other sort of identity column. */
  public SequenceEntry withIdentity(char newIdentity) {
    var copy = new Copy();
    copy.identity = newIdentity;
    return copy.build();
  }

  /** A copy that begins anew at a value. */
  public SequenceEntry restarted(long value, long newStorageId) {
    var copy = new Copy();
    copy.first = value;
    copy.storageId = newStorageId;
    return copy.build();
  }

  /** The components, of which a method changes some before it builds the copy. */
  private final class Copy {
    int oid = SequenceEntry.this.oid;
    int schemaOid = SequenceEntry.this.schemaOid;
    String name = SequenceEntry.this.name;
    int ownerOid = SequenceEntry.this.ownerOid;
    SqlType type = SequenceEntry.this.type;
    long start = SequenceEntry.this.start;
    long first = SequenceEntry.this.first;
    long increment = SequenceEntry.this.increment;
    long min = SequenceEntry.this.min;
    long max = SequenceEntry.this.max;
    long cache = SequenceEntry.this.cache;
    boolean isCycling = SequenceEntry.this.isCycling;
    long storageId = SequenceEntry.this.storageId;
    int tableOid = SequenceEntry.this.tableOid;
    int column = SequenceEntry.this.column;
    char identity = SequenceEntry.this.identity;
    int revision = SequenceEntry.this.revision;

    SequenceEntry build() {
      return new SequenceEntry(
          oid, schemaOid, name, ownerOid, type, start, first, increment, min, max, cache, isCycling,
          storageId, tableOid, column, identity, revision);
    }
  }
}
