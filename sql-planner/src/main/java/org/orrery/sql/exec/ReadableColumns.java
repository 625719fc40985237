package org.orrery.sql.exec;

import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;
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

    /** A duplicate key with its expressions as the session sees them; null if it is unknown. */
    @Nullable String shownKey(DuplicateKey duplicate, ExecutionContext context);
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
  public static OrreryException withKey(OrreryException error, ExecutionContext context) {
    if (!(error.getCause() instanceof DuplicateKey duplicate) || error.detail() != null) {
      return error;
    }
    Source source = context.session(Source.class);
    String key =
        source.isKeyReadable(duplicate.indexOid()) ? source.shownKey(duplicate, context) : null;
    return key == null ? error : error.withDetail("Key " + key + " already exists.");
  }
}
