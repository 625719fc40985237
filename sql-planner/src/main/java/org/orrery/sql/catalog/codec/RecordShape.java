package org.orrery.sql.catalog.codec;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.sql.reflect.RecordClass;

/**
 * The stored components of a record class, with their names. A class is inspected once, when the
 * first of its records is written or read.
 *
 * <p>It uses reflection, because a record's declaration already lists all that must be stored; a
 * hand-written codec repeats the list twice and can disagree with it.
 */
public final class RecordShape {

  /** A component of the record, with its stored name. */
  public record Component(String name, Type type, RecordComponent declaration) {}

  private static final ClassValue<RecordShape> SHAPES =
      new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
          return new RecordShape(type);
        }
      };

  private static final ClassValue<Map<String, Class<?>>> ALTERNATIVES =
      new ClassValue<>() {
        @Override
        protected Map<String, Class<?>> computeValue(Class<?> type) {
          var byTag = new HashMap<String, Class<?>>();
          collect(type, byTag);
          return Map.copyOf(byTag);
        }
      };

  private final String tag;
  private final List<Component> components;
  private final RecordClass records;

  private RecordShape(Class<?> type) {
    tag = tagOf(type);
    components = Arrays.stream(type.getRecordComponents()).map(RecordShape::component).toList();
    records = RecordClass.of(type);
  }

  private static Component component(RecordComponent declared) {
    StoredAs renamed = declared.getAnnotation(StoredAs.class);
    String name = renamed == null ? declared.getName() : renamed.value();
    return new Component(name, declared.getGenericType(), declared);
  }

  /** The shape of a record class. */
  public static RecordShape of(Class<?> type) {
    return SHAPES.get(type);
  }

  /** The record classes that a sealed interface permits, by tag; for a record class, itself. */
  public static Map<String, Class<?>> alternatives(Class<?> type) {
    return ALTERNATIVES.get(type);
  }

  private static void collect(Class<?> type, Map<String, Class<?>> byTag) {
    if (type.isRecord()) {
      Class<?> other = byTag.put(tagOf(type), type);
      Invariant.check(other == null || other.equals(type), "two records have one tag");
    } else if (type.isInterface() && type.isSealed()) {
      for (Class<?> permitted : type.getPermittedSubclasses()) {
        collect(permitted, byTag);
      }
    } else {
      throw Invariant.broken("the catalog cannot store " + type);
    }
  }

  private static String tagOf(Class<?> type) {
    StoredAs renamed = type.getAnnotation(StoredAs.class);
    return renamed == null ? type.getSimpleName() : renamed.value();
  }

  /** The stored name of the class. It does not depend on the package. */
  public String tag() {
    return tag;
  }

  /** The components, in the constructor's order. */
  public List<Component> components() {
    return components;
  }

  /** The value of a component of a record. */
  @Nullable Object get(Object record, int index) {
    return records.component(record, index);
  }

  /**
   * A record of the components' values.
   *
   * @throws IOException when the constructor refuses the values
   */
  public Object create(@Nullable Object[] values) throws IOException {
    try {
      return records.make(values);
    } catch (IllegalArgumentException e) {
      throw new IOException("values that no " + tag + " has", e);
    }
  }
}
