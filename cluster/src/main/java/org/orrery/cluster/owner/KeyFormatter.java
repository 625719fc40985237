package org.orrery.cluster.owner;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.data.Batch;
import org.orrery.storage.api.DuplicateKey;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

/** Shows the values of a key: owners know no types. Implemented where types are known. */
@FunctionalInterface
public interface KeyFormatter {

  /** Shows nothing. */
  KeyFormatter NONE = (_, _, _, _) -> null;

  /**
   * A key as in {@code Key (a, b)=(1, x) already exists.}
   *
   * @param rows a batch of {@code schema}
   * @param position the row
   * @return what needs the batch no more; null when it cannot be shown
   */
  DuplicateKey.@Nullable Text format(TableSchema schema, UniqueKey key, Batch rows, int position);

  /** The constraint that an error names, with its table. */
  default ErrorSubject subject(TableSchema schema, UniqueKey key, long chunkId) {
    return ErrorSubject.constraint(schema.schemaName(), schema.name(), key.name());
  }
}
