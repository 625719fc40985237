package org.orrery.sql.exec.fragment;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneAbbreviations;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.ByteSink;
import org.orrery.data.Numeric;
import org.orrery.data.form.ObjectNames;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.reflect.RecordClass;

/**
 * Writes plans and values for a node of the same build: a {@link Tag}, then the value. A record is
 * its class and its components, so a new sort of plan needs no code here. Built-in types and
 * functions are their OIDs, users' types their {@link TypeRecipe}s. {@link PortableReader} reads
 * them.
 */
public final class PortableWriter {
  private final ByteSink sink;
  private final FunctionRegistry builtins;
  private final UnaryOperator<Expr> known;
  private final long bytesMax;
  private final Map<Class<?>, Integer> classes = new HashMap<>();

  /** Users' types so far. The reader makes each once, for types are compared by identity. */
  private final List<SqlType> types = new ArrayList<>(0);

  /** A writer that writes each expression as {@code known} gives it. */
  public PortableWriter(ByteSink sink, FunctionRegistry builtins, UnaryOperator<Expr> known) {
    this(sink, builtins, known, Long.MAX_VALUE);
  }

  /** A writer for which no string is portable that would make the sink longer than a limit. */
  public PortableWriter(
      ByteSink sink, FunctionRegistry builtins, UnaryOperator<Expr> known, long bytesMax) {
    this.sink = sink;
    this.bytesMax = bytesMax;
    this.builtins = builtins;
    this.known = known;
  }

  /** What the values go to; a caller may put bytes of its own between them. */
  public ByteSink sink() {
    return sink;
  }

  /**
   * Writes a value.
   *
   * @throws NotPortable when a part of it exists only in this node's catalog or memory
   */
  public void write(@Nullable Object value) {
    switch (value) {
      case null -> tag(Tag.NULL);
      case Boolean flag -> tag(flag ? Tag.TRUE : Tag.FALSE);
      case Integer number -> tag(Tag.INT).writeInt(number);
      case Long number -> tag(Tag.LONG).writeLong(number);
      case Double number -> tag(Tag.DOUBLE).writeLong(Double.doubleToRawLongBits(number));
      case String text -> text(Tag.TEXT, text);
      case Numeric number -> text(Tag.NUMERIC, number.toString());
      case byte[] bytes -> bytes(Tag.BYTES, bytes);
      case int[] numbers -> {
        tag(Tag.INTS).writeInt(numbers.length);
        Arrays.stream(numbers).forEach(sink::writeInt);
      }
      case List<?> list -> {
        tag(Tag.LIST).writeInt(list.size());
        list.forEach(this::write);
      }
      case Map<?, ?> map -> {
        tag(Tag.MAP).writeInt(map.size());
        map.forEach(
            (key, each) -> {
              write(key);
              write(each);
            });
      }
      case ZoneOffsets zone -> text(Tag.ZONE, zone.name());
      case ZoneAbbreviations abbreviations -> text(Tag.ABBREVIATIONS, abbreviations.name());
      case ObjectNames _ -> tag(Tag.NAMES);
      case SqlType type -> type(type);
      case FunctionDef function -> function(function);
      case Expr expression -> components((Record) known.apply(expression));
      case PhysicalPlan.Values values -> {
        tag(Tag.VALUES);
        write(ListedRows.of(values));
      }
      case Enum<?> constant -> {
        ofClass(Tag.ENUM, constant.getDeclaringClass());
        write(constant.name());
      }
      case Record record -> components(record);
      default -> throw new NotPortable("a value exists only on the leader");
    }
  }

  @SuppressWarnings("ReferenceEquality") // a type is one object
  private void type(SqlType type) {
    if (BuiltinTypes.find(type.oid()) == type) {
      tag(Tag.TYPE).writeInt(type.oid());
    } else if (types.contains(type)) {
      tag(Tag.EARLIER_TYPE).writeInt(types.indexOf(type));
    } else {
      tag(Tag.NEW_TYPE);
      write(TypeRecipe.of(type));
      types.add(type);
    }
  }

  /** A function that the binder has made travels if its kernel is a record or a constant. */
  private void function(FunctionDef function) {
    if (function.equals(builtins.function(function.oid()))) {
      tag(Tag.FUNCTION).writeInt(function.oid());
      return;
    }
    try {
      components(function);
    } catch (NotPortable _) {
      throw new NotPortable("function " + function.name() + " runs only on the leader");
    }
  }

  private void components(Record record) {
    ofClass(Tag.RECORD, record.getClass());
    RecordClass type = RecordClass.of(record.getClass());
    for (int component = 0; component < type.componentCount(); component++) {
      write(type.component(record, component));
    }
  }

  /** A class is numbered in the order of first use, which also brings its name. */
  private void ofClass(Tag tag, Class<?> type) {
    Integer known = classes.putIfAbsent(type, classes.size());
    tag(tag).writeShort(known == null ? classes.size() - 1 : known);
    if (known == null) {
      write(type.getName());
    }
  }

  private void text(Tag tag, String text) {
    bytes(tag, text.getBytes(StandardCharsets.UTF_8));
  }

  private void bytes(Tag tag, byte[] bytes) {
    if (bytes.length > bytesMax - sink.length()) {
      throw new NotPortable("the query's values are too large");
    }
    tag(tag).writeInt(bytes.length);
    sink.writeBytes(bytes, 0, bytes.length);
  }

  @CanIgnoreReturnValue
  @SuppressWarnings("EnumOrdinal") // see Tag
  private ByteSink tag(Tag tag) {
    sink.writeByte(tag.ordinal());
    return sink;
  }
}
