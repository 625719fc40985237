package org.orrery.sql.pgcatalog;

import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.RowSource;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.SetFunction;

/**
 * Rows of an extension's view: the result of the function with the view's name, called with true.
 *
 * @param function that name
 */
public record FunctionSource(String function) implements RowSource {

  @Override
  public void produce(EvaluationContext context, Consumer<Batch> output) {
    for (FunctionDef each : SessionInfo.of(context).catalog().functionsNamed(function)) {
      if (each.implementation() instanceof Implementation.SetReturning(SetFunction set)) {
        var arguments = new @Nullable Object[each.argumentTypes().size()];
        Arrays.fill(arguments, 1L);
        SetFunction.Rows rows =
            set.call(context, arguments, each.argumentTypes().toArray(SqlType[]::new));
        for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
          output.accept(batch);
        }
        return;
      }
    }
    throw Invariant.broken("a view has no function " + function);
  }
}
