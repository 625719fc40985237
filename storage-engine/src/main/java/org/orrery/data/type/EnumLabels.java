package org.orrery.data.type;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;

/**
 * The values of an enum. In memory and on disk a value is a number that orders it among the others,
 * so that everything that sorts, compares and counts numbers works on enums. A value that comes
 * between two others gets a number between theirs.
 */
public final class EnumLabels {

  /** Numbers between two values that were declared one after the other. */
  public static final long GAP = 1L << 32;

  /**
   * A value.
   *
   * @param number what orders it; never used for another value, whatever becomes of the label
   */
  public record Label(long number, String name) {}

  private final List<Label> labels;
  private final long[] numbers;
  private final byte[][] names;
  private final int[] byName;

  /** The values, in their order. */
  public EnumLabels(List<Label> labels) {
    this.labels = List.copyOf(labels);
    this.numbers = labels.stream().mapToLong(Label::number).toArray();
    this.names =
        labels.stream()
            .map(label -> label.name().getBytes(StandardCharsets.UTF_8))
            .toArray(byte[][]::new);
    var sorted = new ArrayList<Integer>();
    for (int i = 0; i < names.length; i++) {
      sorted.add(i);
    }
    sorted.sort(Comparator.comparing(i -> names[i], Arrays::compareUnsigned));
    this.byName = sorted.stream().mapToInt(Integer::intValue).toArray();
  }

  /** The values of new labels. */
  public static List<Label> numbered(List<String> names) {
    // Each version of the catalog that has the type lists them anew.
    HeapGuard.requireObjects(4L * names.size());
    var labels = new ArrayList<Label>();
    for (String name : names) {
      labels.add(new Label(GAP * (labels.size() + 1), name));
    }
    return labels;
  }

  /** The values of an enum type; null for other types. */
  public static @Nullable EnumLabels of(SqlType type) {
    return type.codec() instanceof EnumCodec codec ? codec.labels() : null;
  }

  /** The values, in their order. */
  public List<Label> all() {
    return labels;
  }

  /** The place of a number, which must be a value's, or -1. */
  int indexOf(long number) {
    int index = Arrays.binarySearch(numbers, number);
    return index < 0 ? -1 : index;
  }

  /** The label at a place, in UTF-8. */
  byte[] name(int index) {
    return names[index];
  }

  /** The place of a label, or -1. */
  int indexOf(byte[] text, int offset, int length) {
    int low = 0;
    int high = byName.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      byte[] name = names[byName[middle]];
      int order = Arrays.compareUnsigned(name, 0, name.length, text, offset, offset + length);
      if (order == 0) {
        return byName[middle];
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -1;
  }

  /** The number at a place. */
  long number(int index) {
    return numbers[index];
  }
}
