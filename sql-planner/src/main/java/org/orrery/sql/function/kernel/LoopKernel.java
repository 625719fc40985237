package org.orrery.sql.function.kernel;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A function of one row in a loop. Hundreds of functions share a loop, so the JIT inlines none of
 * them, and the call costs more than many of them do. A function that has had many rows therefore
 * gets a copy of the loop's class for itself.
 *
 * @param <F> the function
 */
final class LoopKernel<F> implements ScalarKernel {

  private static final Logger LOG = LoggerFactory.getLogger(LoopKernel.class);

  /** The calls for so many rows take about as long as compiling a copy does. */
  static final int ROWS_BEFORE_COPY = 1 << 22;

  /** Smaller batches do not count, and never use a copy: it is compiled for long loops. */
  private static final int BATCH_ROWS_MIN = 128;

  /** By the function's class, since some kernels are made for each call or batch. */
  private static final ClassValue<Use> USES =
      new ClassValue<>() {
        @Override
        protected Use computeValue(Class<?> type) {
          return new Use();
        }
      };

  private final RowLoop<F> shared;
  private final F function;

  private static final class Use {
    private final AtomicLong rows = new AtomicLong();
    private volatile @Nullable RowLoop<?> copy;
  }

  /** All functions of one class must come with loops of one class. */
  LoopKernel(RowLoop<F> shared, F function) {
    this.shared = shared;
    this.function = function;
  }

  @Override
  public void evaluate(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    loopFor(count).run(function, context, arguments, selection, count, result);
  }

  @SuppressWarnings("unchecked") // A copy is of the shared loop.
  RowLoop<F> loopFor(int count) {
    if (count < BATCH_ROWS_MIN) {
      return shared;
    }
    Use use = USES.get(function.getClass());
    RowLoop<?> copy = use.copy;
    if (copy != null) {
      return (RowLoop<F>) copy;
    }
    long before = use.rows.getAndAdd(count);
    if (before < ROWS_BEFORE_COPY && before + count >= ROWS_BEFORE_COPY) {
      use.copy = copyOf(shared.getClass());
    }
    return shared;
  }

  /** Null when the class cannot be read, as after an upgrade has removed the running jar. */
  static @Nullable RowLoop<?> copyOf(Class<?> loop) {
    String file = loop.getName().substring(loop.getPackageName().length() + 1) + ".class";
    try (InputStream code = loop.getResourceAsStream(file)) {
      if (code == null) {
        throw new IOException(file + " is missing");
      }
      Class<?> copy =
          MethodHandles.lookup().defineHiddenClass(code.readAllBytes(), true).lookupClass();
      return (RowLoop<?>) copy.getDeclaredConstructor().newInstance();
    } catch (IOException | ReflectiveOperationException | LinkageError e) {
      LOG.warn("function.loop_not_copied", e);
      return null;
    }
  }
}
