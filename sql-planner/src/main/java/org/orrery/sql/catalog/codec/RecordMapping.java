package org.orrery.sql.catalog.codec;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.SqlType;

/**
 * Turns Java records into {@link StoredRecord}s and back.
 *
 * <p>A component may be a boolean, char, int, long, float or double, boxed or not; a {@code
 * String}; an enum, stored by name; a {@link SqlType}, stored by OID; a record; a sealed interface
 * of records; a {@code List} or {@code Set}; or a {@code Map}, stored as a list in which keys and
 * values alternate. A component that a stored record lacks gets the value that {@link WhenAbsent}
 * describes. A stored component that the class lacks is refused, because a later build wrote it.
 */
public final class RecordMapping {

  /** A stored record has a tag, a component or an enum constant that this build does not know. */
  public static final class UnknownNameException extends IOException {
    private static final long serialVersionUID = 1L;

    UnknownNameException(String name) {
      super(name);
    }
  }

  private final IntFunction<SqlType> types;

  /** A mapping that finds the types of OIDs with {@code types}. */
  public RecordMapping(IntFunction<SqlType> types) {
    this.types = types;
  }

  /** The stored form of a record. */
  public static StoredRecord store(Object record) {
    RecordShape shape = RecordShape.of(record.getClass());
    Map<String, @Nullable Object> components =
        LinkedHashMap.newLinkedHashMap(shape.components().size());
    for (int i = 0; i < shape.components().size(); i++) {
      RecordShape.Component component = shape.components().get(i);
      Object value = shape.get(record, i);
      if (value != null || !component.declaration().isAnnotationPresent(StoredIfSet.class)) {
        components.put(component.name(), storeValue(value));
      }
    }
    return new StoredRecord(shape.tag(), components);
  }

  private static @Nullable Object storeValue(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case Boolean _, String _, Long _, Double _ -> value;
      case Integer number -> Long.valueOf(number.longValue());
      case Character character -> Long.valueOf(character.charValue());
      case Float number -> Double.valueOf(number.doubleValue());
      case Enum<?> constant -> constant.name();
      case SqlType type -> Long.valueOf(type.oid());
      case Record record -> store(record);
      case Collection<?> elements -> {
        List<@Nullable Object> list = new ArrayList<>(elements.size());
        for (Object element : elements) {
          list.add(storeValue(element));
        }
        yield list;
      }
      case Map<?, ?> map -> {
        List<@Nullable Object> list = new ArrayList<>(2 * map.size());
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          list.add(storeValue(entry.getKey()));
          list.add(storeValue(entry.getValue()));
        }
        yield list;
      }
      default -> throw Invariant.broken("the catalog cannot store " + value.getClass());
    };
  }

  /**
   * The Java record of a stored one.
   *
   * @param type a record class or a sealed interface
   * @throws IOException when the stored record does not fit the type
   */
  public <T> T load(StoredRecord stored, Class<T> type) throws IOException {
    Class<?> sort = RecordShape.alternatives(type).get(stored.tag());
    if (sort == null) {
      throw new UnknownNameException(stored.tag());
    }
    RecordShape shape = RecordShape.of(sort);
    @Nullable Object[] values = new Object[shape.components().size()];
    int known = 0;
    for (int i = 0; i < values.length; i++) {
      RecordShape.Component component = shape.components().get(i);
      Object value = stored.components().get(component.name());
      boolean isStored = value != null || stored.components().containsKey(component.name());
      known += isStored ? 1 : 0;
      values[i] = loadValue(isStored ? value : absent(component), component.type());
    }
    if (known < stored.components().size()) {
      var unknown = new ArrayList<>(stored.components().keySet());
      shape.components().forEach(each -> unknown.remove(each.name()));
      throw new UnknownNameException(stored.tag() + "." + unknown.getFirst());
    }
    return type.cast(shape.create(values));
  }

  private @Nullable Object loadValue(@Nullable Object stored, Type type) throws IOException {
    if (stored == null) {
      return null;
    }
    if (type instanceof ParameterizedType generic) {
      return loadAll(as(List.class, stored), generic);
    }
    var plain = (Class<?>) type;
    if (plain == int.class || plain == Integer.class) {
      return as(Long.class, stored).intValue();
    } else if (plain == String.class) {
      return as(String.class, stored);
    } else if (plain == boolean.class || plain == Boolean.class) {
      return as(Boolean.class, stored);
    } else if (plain == long.class || plain == Long.class) {
      return as(Long.class, stored);
    } else if (plain == char.class || plain == Character.class) {
      return (char) as(Long.class, stored).intValue();
    } else if (plain == float.class || plain == Float.class) {
      return as(Double.class, stored).floatValue();
    } else if (plain == double.class || plain == Double.class) {
      return as(Double.class, stored);
    } else if (plain == SqlType.class) {
      return types.apply(as(Long.class, stored).intValue());
    } else if (plain.isEnum()) {
      return constant(plain, as(String.class, stored));
    }
    return load(as(StoredRecord.class, stored), plain);
  }

  private Object loadAll(List<?> stored, ParameterizedType type) throws IOException {
    Type[] arguments = type.getActualTypeArguments();
    if (type.getRawType().equals(Map.class)) {
      if (stored.size() % 2 != 0) {
        throw new IOException("a key without a value");
      }
      Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
      for (int i = 0; i < stored.size(); i += 2) {
        map.put(loadValue(stored.get(i), arguments[0]), loadValue(stored.get(i + 1), arguments[1]));
      }
      return map;
    }
    Collection<@Nullable Object> elements =
        type.getRawType().equals(Set.class) ? newSet(arguments[0]) : new ArrayList<>(stored.size());
    for (Object element : stored) {
      Object value = loadValue(element, arguments[0]);
      if (value == null && elements instanceof Set) {
        throw new IOException("null in a set");
      }
      elements.add(value);
    }
    return elements;
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // The class is checked to be an enum.
  private static Set<@Nullable Object> newSet(Type element) {
    return element instanceof Class plain && plain.isEnum()
        ? EnumSet.noneOf(plain)
        : new LinkedHashSet<>();
  }

  private static Object constant(Class<?> type, String name) throws IOException {
    for (Object constant : type.getEnumConstants()) {
      if (((Enum<?>) constant).name().equals(name)) {
        return constant;
      }
    }
    throw new UnknownNameException(type.getSimpleName() + "." + name);
  }

  private static <T> T as(Class<T> type, Object stored) throws IOException {
    if (!type.isInstance(stored)) {
      throw new IOException("a value that is no " + type.getSimpleName());
    }
    return type.cast(stored);
  }

  /** The stored value that stands in for a component which an older build did not have. */
  private static @Nullable Object absent(RecordShape.Component component) throws IOException {
    WhenAbsent declared = component.declaration().getAnnotation(WhenAbsent.class);
    String text = declared == null ? null : declared.value();
    Class<?> type = component.declaration().getType();
    if (text == null
        && !type.isPrimitive()
        && component.declaration().getAnnotatedType().isAnnotationPresent(Nullable.class)) {
      return null;
    } else if (type == boolean.class) {
      return Boolean.parseBoolean(text);
    } else if (type == char.class) {
      return text == null ? 0L : (long) text.charAt(0);
    } else if (type == float.class || type == double.class) {
      return text == null ? 0.0 : Double.parseDouble(text);
    } else if (type == int.class || type == long.class || (type == SqlType.class && text != null)) {
      return text == null ? 0L : Long.parseLong(text);
    } else if (type == String.class) {
      return text == null ? "" : text;
    } else if (type.isEnum()) {
      return text == null ? ((Enum<?>) type.getEnumConstants()[0]).name() : text;
    } else if (component.type() instanceof ParameterizedType) {
      return List.of();
    } else if (type.isRecord()) {
      return new StoredRecord(RecordShape.of(type).tag(), Map.of());
    }
    throw new IOException("no value for " + component.name());
  }
}
