package org.orrery.sql.exec;

import java.util.Collection;
import java.util.Set;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.storage.api.DuplicateKey;

/**
 * What errors may show of a table's rows to the role that runs a statement: the columns that it may
 * read, and nothing where policies may hide rows from it.
 *
 * @param isTable whether it may read the table as a whole
 * @param columns attribute numbers of the columns that it may read by themselves
 * @param isFiltered whether policies hold for it
 */
public record ReadableColumns(boolean isTable, Set<Integer> columns, boolean isFiltered) {

  public ReadableColumns {
    columns = Set.copyOf(columns);
  }

  /** Tells what is readable. Got by {@link EvaluationContext#session}, once an error happens. */
  public interface Source {

    /** The columns of a table. */
    ReadableColumns of(int tableOid);

    /** Whether the keys of an index may be shown. */
    boolean isKeyReadable(int indexOid);

    /** A key as storage writes it, with its expressions as the session sees them. */
    String shownKey(int indexOid, String key);
  }

  /**
   * Whether the values of a key may be shown.
   *
   * @param numbers its columns; 0 for an expression, which takes the whole table
   */
  public boolean areReadable(Collection<Integer> numbers) {
    return !isFiltered && (isTable || columns.containsAll(numbers));
  }

  /** Adds to an error of storage about a duplicate key the key, where it may be shown. */
  public static OrreryException withKey(OrreryException error, EvaluationContext context) {
    if (!(error.getCause() instanceof DuplicateKey duplicate) || error.detail() != null) {
      return error;
    }
    String key = duplicate.key(context.format());
    Source source = context.session(Source.class);
    return key == null || !source.isKeyReadable(duplicate.indexOid())
        ? error
        : error.withDetail(
            "Key " + source.shownKey(duplicate.indexOid(), key) + " already exists.");
  }
}
