package org.orrery.sql.pgcatalog;

import java.util.function.Consumer;
import org.orrery.data.Batch;
import org.orrery.sql.exec.plan.RowSource;
import org.orrery.sql.function.EvaluationContext;

/** Rows that depend on the session or on data, made anew each time. */
public record SessionRowSource(RelationShape shape, SessionFiller filler) implements RowSource {

  @Override
  public void produce(EvaluationContext context, Consumer<Batch> output) {
    produce(context, Wanted.ALL, output);
  }

  @Override
  public void produce(EvaluationContext context, Wanted wanted, Consumer<Batch> output) {
    var writer = new RowWriter(shape, wanted);
    filler.fill(context, writer);
    writer.give(output);
  }
}
