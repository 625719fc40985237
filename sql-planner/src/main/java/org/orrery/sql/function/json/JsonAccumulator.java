package org.orrery.sql.function.json;

import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.GroupBuffers;
import org.orrery.sql.function.RowAccumulator;

/**
 * {@code json_agg}, {@code json_object_agg} and their jsonb forms: the text between the brackets,
 * in the order the rows come, NULLs included.
 */
final class JsonAccumulator implements RowAccumulator {

  private final JsonPrinter printer;
  private final List<SqlType> types;
  private final boolean isBinary;
  private final String separator;
  private final GroupBuffers texts = new GroupBuffers();

  /** An array of one argument's values, or an object of the first one's keys. */
  JsonAccumulator(EvaluationContext context, List<SqlType> types, boolean isBinary) {
    this.printer = JsonPrinter.of(context);
    this.types = List.copyOf(types);
    this.isBinary = isBinary;
    this.separator =
        types.size() == 1 && JsonPrinter.isStructured(types.getFirst()) ? ", \n " : ", ";
  }

  private boolean isObject() {
    return types.size() == 2;
  }

  @Override
  public void ensureGroups(int count) {
    texts.ensureGroups(count);
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    ByteSink text = texts.of(group);
    if (text == null) {
      text = new ByteSink(32);
    } else {
      text.writeString(arguments[0].isNull(row) ? ", " : separator);
    }
    if (isObject()) {
      if (arguments[0].isNull(row)) {
        throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "field name must not be null");
      }
      printer.writeKey(types.getFirst(), arguments[0], row, text);
      text.writeString(" : ");
    }
    printer.write(types.getLast(), arguments[types.size() - 1], row, text);
    texts.keep(group, text);
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    var whole = new ByteSink(64);
    for (int row = 0; row < count; row++) {
      ByteSink text = texts.of(firstGroup + row);
      if (text == null) {
        target.setNull(row);
        continue;
      }
      whole.truncate(0);
      whole.ensure(text.length() + "{  }".length());
      whole.writeString(isObject() ? "{ " : "[");
      whole.writeBytes(text.array(), 0, text.length());
      whole.writeString(isObject() ? " }" : "]");
      JsonPrinter.store(whole, isBinary, target, row);
    }
  }

  @Override
  public boolean grows() {
    return true;
  }

  @Override
  public void forget(int group) {
    texts.forget(group);
  }

  @Override
  public long retainedBytes() {
    return texts.retainedBytes();
  }
}
