package org.orrery.sql.exec.fragment;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How the records of one class are taken apart and made. */
record RecordClass(List<Method> accessors, Constructor<?> constructor) {
  private static final ClassValue<RecordClass> KNOWN =
      new ClassValue<>() {
        @Override
        protected RecordClass computeValue(Class<?> type) {
          RecordComponent[] components = type.getRecordComponents();
          List<Method> accessors =
              Arrays.stream(components).map(RecordComponent::getAccessor).toList();
          accessors.forEach(accessor -> accessor.setAccessible(true));
          try {
            Constructor<?> constructor =
                type.getDeclaredConstructor(
                    Arrays.stream(components)
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return new RecordClass(accessors, constructor);
          } catch (NoSuchMethodException e) {
            throw new LinkageError("a record has a canonical constructor", e);
          }
        }
      };

  static RecordClass of(Class<?> type) {
    return KNOWN.get(type);
  }

  @Nullable Object component(Record value, int index) {
    try {
      return accessors.get(index).invoke(value);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("a record gives its components", e);
    }
  }

  Object make(@Nullable Object[] components) {
    try {
      return constructor.newInstance(components);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("the components make no " + constructor.getName(), e);
    }
  }
}
