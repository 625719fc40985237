package org.orrery.base.list;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One step of a stream over a list, as a plain loop. A stream needs a dozen calls and five objects
 * before its first element, and planning a statement goes through hundreds of short lists. Code
 * that most statements run uses these methods; elsewhere a stream is as good. Lists are read by
 * index.
 */
public final class Each {
  private Each() {}

  /** Whether an element passes a test. Later elements are not tested. */
  public static <T> boolean any(List<T> list, Predicate<? super T> test) {
    return gives(list, test, true);
  }

  /** Whether no element passes a test. */
  public static <T> boolean none(List<T> list, Predicate<? super T> test) {
    return !gives(list, test, true);
  }

  /** Whether no element fails a test. */
  public static <T> boolean all(List<T> list, Predicate<? super T> test) {
    return !gives(list, test, false);
  }

  private static <T> boolean gives(List<T> list, Predicate<? super T> test, boolean answer) {
    for (int i = 0, size = list.size(); i < size; i++) {
      if (test.test(list.get(i)) == answer) {
        return true;
      }
    }
    return false;
  }

  /** A new list of what a function gives for the elements, in their order. */
  public static <T, R> List<R> mapped(List<T> list, Function<? super T, ? extends R> function) {
    int size = list.size();
    var results = new ArrayList<R>(size);
    for (int i = 0; i < size; i++) {
      results.add(function.apply(list.get(i)));
    }
    return results;
  }

  /** A new list of the elements that pass a test, in their order. */
  public static <T> List<T> kept(List<T> list, Predicate<? super T> test) {
    var kept = new ArrayList<T>();
    for (int i = 0, size = list.size(); i < size; i++) {
      T element = list.get(i);
      if (test.test(element)) {
        kept.add(element);
      }
    }
    return kept;
  }
}
