package org.orrery.sql.exec.fragment;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.zone.TimeZones;
import org.orrery.base.zone.ZoneAbbreviations;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.reflect.RecordClass;

/**
 * Reads what a {@link PortableWriter} has written. Makes only records and constants of Orrery's
 * classes.
 */
public final class PortableReader {
  private static final Tag[] TAGS = Tag.values();
  private static final String OWN_CLASSES = "org.orrery.";

  /** Asking the JVM for a class by its name takes longer than reading all else of a small value. */
  private static final Map<String, Class<?>> NAMED = new ConcurrentHashMap<>();

  private final ByteBuffer source;
  private final FunctionRegistry builtins;
  private final List<Class<?>> classes = new ArrayList<>();
  private final List<SqlType> types = new ArrayList<>(0);

  public PortableReader(ByteBuffer source, FunctionRegistry builtins) {
    this.source = source;
    this.builtins = builtins;
  }

  /** What the values come from. */
  public ByteBuffer source() {
    return source;
  }

  /**
   * Reads a value that is not null.
   *
   * @throws OrreryException {@code 08P01} when the bytes are no value of that class
   */
  public <T> T read(Class<T> type) {
    try {
      return type.cast(Objects.requireNonNull(read()));
    } catch (ClassNotFoundException | RuntimeException e) {
      throw OrreryException.of(
              SqlState.PROTOCOL_VIOLATION, "invalid %s from another node", type.getSimpleName())
          .causedBy(e);
    }
  }

  private @Nullable Object read() throws ClassNotFoundException {
    return switch (TAGS[source.get()]) {
      case NULL -> null;
      case FALSE -> false;
      case TRUE -> true;
      case INT -> source.getInt();
      case LONG -> source.getLong();
      case DOUBLE -> source.getDouble();
      case TEXT -> text();
      case BYTES -> bytes();
      case INTS -> IntStream.range(0, count()).map(_ -> source.getInt()).toArray();
      case NUMERIC -> BatchBytes.numeric(text());
      case LIST -> Arrays.asList(values(count()));
      case MAP -> map();
      case ENUM -> constant(readClass(), read(String.class));
      case RECORD -> {
        RecordClass type = RecordClass.of(readClass());
        yield type.make(values(type.componentCount()));
      }
      case TYPE -> Objects.requireNonNull(BuiltinTypes.find(source.getInt()));
      case NEW_TYPE -> {
        types.add(read(TypeRecipe.class).make());
        yield types.getLast();
      }
      case EARLIER_TYPE -> types.get(source.getInt());
      case FUNCTION -> Objects.requireNonNull(builtins.function(source.getInt()));
      case VALUES -> read(ListedRows.class).values();
      case ZONE -> Objects.requireNonNull(TimeZones.named(text()));
      case ABBREVIATIONS -> Objects.requireNonNull(ZoneAbbreviations.named(text()));
      case NAMES -> FragmentSession.NO_NAMES;
    };
  }

  private @Nullable Object[] values(int count) throws ClassNotFoundException {
    var values = new @Nullable Object[count];
    for (int i = 0; i < count; i++) {
      values[i] = read();
    }
    return values;
  }

  private Map<Object, Object> map() {
    var map = new LinkedHashMap<Object, Object>();
    for (int left = count(); left > 0; left--) {
      map.put(read(Object.class), read(Object.class));
    }
    return map;
  }

  private static Object constant(Class<?> type, String name) {
    return Arrays.stream(type.getEnumConstants())
        .filter(each -> ((Enum<?>) each).name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private Class<?> readClass() throws ClassNotFoundException {
    int number = source.getShort();
    if (number == classes.size()) {
      classes.add(named(read(String.class)));
    }
    return classes.get(number);
  }

  private static Class<?> named(String name) throws ClassNotFoundException {
    Class<?> type = NAMED.get(name);
    if (type == null) {
      if (!name.startsWith(OWN_CLASSES)) {
        throw new ClassNotFoundException(name);
      }
      type = Class.forName(name, false, PortableReader.class.getClassLoader());
      NAMED.put(name, type);
    }
    return type;
  }

  private String text() {
    return new String(bytes(), StandardCharsets.UTF_8);
  }

  private byte[] bytes() {
    var bytes = new byte[count()];
    source.get(bytes);
    return bytes;
  }

  /** A number of things that follow, each of which takes a byte at least. */
  private int count() {
    int count = source.getInt();
    return Objects.checkIndex(count, source.remaining() + 1);
  }
}
