package org.orrery.sql.exec.plan;

import java.util.Arrays;
import java.util.function.Consumer;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.storage.api.TupleIds;

/**
 * The rows of a system catalog with a chunk and a row id behind their columns, as a table's scan
 * gives them. A row's id is its place among all rows, so ranges leave no row out.
 *
 * @param width how many columns the catalog has
 */
public record NumberedRows(RowSource rows, int width) implements RowSource {

  @Override
  public void produce(EvaluationContext context, Consumer<Batch> output) {
    long[] next = {TupleIds.HOT};
    rows.produce(
        context,
        batch -> {
          var ids = new LongVector(batch.rowCount());
          for (int i = 0; i < batch.size(); i++) {
            ids.setLong(batch.position(i), next[0]++);
          }
          Vector[] columns = Arrays.copyOf(batch.columns(), width + 2);
          columns[width] = new LongVector(batch.rowCount());
          columns[width + 1] = ids;
          var numbered = new Batch(columns, batch.rowCount());
          numbered.select(batch.selection(), batch.size());
          output.accept(numbered);
        });
  }
}
