package org.orrery.sql.catalog.codec;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;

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
  private final Method[] accessors;
  private final Constructor<?> constructor;

  private RecordShape(Class<?> type) {
    RecordComponent[] declared = type.getRecordComponents();
    var all = new ArrayList<Component>();
    var parameters = new Class<?>[declared.length];
    accessors = new Method[declared.length];
    for (int i = 0; i < declared.length; i++) {
      StoredAs renamed = declared[i].getAnnotation(StoredAs.class);
      String name = renamed == null ? declared[i].getName() : renamed.value();
      all.add(new Component(name, declared[i].getGenericType(), declared[i]));
      parameters[i] = declared[i].getType();
      accessors[i] = declared[i].getAccessor();
      accessors[i].setAccessible(true);
    }
    tag = tagOf(type);
    components = List.copyOf(all);
    try {
      constructor = type.getDeclaredConstructor(parameters);
    } catch (NoSuchMethodException e) {
      throw Invariant.broken("no canonical constructor of " + type).causedBy(e);
    }
    constructor.setAccessible(true);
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
    try {
      return accessors[index].invoke(record);
    } catch (ReflectiveOperationException e) {
      throw Invariant.broken("cannot call " + accessors[index]).causedBy(e);
    }
  }

  /**
   * A record of the components' values.
   *
   * @throws IOException when the constructor refuses the values
   */
  public Object create(@Nullable Object[] values) throws IOException {
    try {
      return constructor.newInstance(values);
    } catch (InvocationTargetException | IllegalArgumentException e) {
      throw new IOException("values that no " + tag + " has", e);
    } catch (ReflectiveOperationException e) {
      throw Invariant.broken("cannot call " + constructor).causedBy(e);
    }
  }
}
