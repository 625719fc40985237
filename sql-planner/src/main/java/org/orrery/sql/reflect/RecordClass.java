package org.orrery.sql.reflect;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;

/** Takes the records of one class apart, and makes them. A class is inspected once. */
public final class RecordClass {

  private static final ClassValue<RecordClass> KNOWN =
      new ClassValue<>() {
        @Override
        protected RecordClass computeValue(Class<?> type) {
          return new RecordClass(type);
        }
      };

  private final List<Method> accessors;
  private final Constructor<?> constructor;

  private RecordClass(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    accessors = Arrays.stream(components).map(RecordComponent::getAccessor).toList();
    accessors.forEach(accessor -> accessor.setAccessible(true));
    try {
      constructor =
          type.getDeclaredConstructor(
              Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw Invariant.broken("no canonical constructor of " + type).causedBy(e);
    }
    constructor.setAccessible(true);
  }

  /** Inspects a record class, or finds it inspected. */
  public static RecordClass of(Class<?> type) {
    return KNOWN.get(type);
  }

  /** How many components a record has. */
  public int componentCount() {
    return accessors.size();
  }

  /** The value of a component of a record. */
  public @Nullable Object component(Object record, int index) {
    try {
      return accessors.get(index).invoke(record);
    } catch (ReflectiveOperationException e) {
      throw Invariant.broken("cannot call " + accessors.get(index)).causedBy(e);
    }
  }

  /**
   * A record of the components' values.
   *
   * @throws IllegalArgumentException when the constructor refuses the values
   */
  public Object make(@Nullable Object[] components) {
    try {
      return constructor.newInstance(components);
    } catch (InvocationTargetException e) {
      throw new IllegalArgumentException("the components make no " + constructor.getName(), e);
    } catch (ReflectiveOperationException e) {
      throw Invariant.broken("cannot call " + constructor).causedBy(e);
    }
  }
}
