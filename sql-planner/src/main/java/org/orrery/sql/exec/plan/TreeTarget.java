package org.orrery.sql.exec.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * The tables that a statement writes by the name of a partitioned table or a parent.
 *
 * @param parts the tables that have rows; a parent is the first
 * @param numbers the number of each part by the OID of its table
 * @param triggered the parts that have triggers
 * @param levels how new rows find their partition; null when the statement has none to place
 * @param mayMove whether an updated row may leave its partition
 */
public record TreeTarget(
    List<Part> parts,
    Map<Integer, Integer> numbers,
    List<TableTarget> triggered,
    @Nullable Level levels,
    boolean mayMove) {

  /** A tree of these parts. */
  public static TreeTarget of(List<Part> parts, @Nullable Level levels, boolean mayMove) {
    var numbers = new HashMap<Integer, Integer>();
    parts.forEach(part -> numbers.put(part.target().schema().tableOid(), numbers.size()));
    List<TableTarget> triggered =
        parts.stream().map(Part::target).filter(each -> each.triggered() != null).toList();
    return new TreeTarget(List.copyOf(parts), Map.copyOf(numbers), triggered, levels, mayMove);
  }

  /** The number of the part that a table is. */
  public int partOf(int tableOid) {
    return Objects.requireNonNull(numbers.get(tableOid));
  }

  /**
   * One of the tables.
   *
   * @param columns for each of its columns the named table's column, or -1
   * @param arbiters its keys that decide ON CONFLICT
   * @param exclusions OIDs of the indexes of its exclusion constraints that do
   * @param functions OIDs of what its own expressions call; only its writers need EXECUTE on them
   * @param late set if the table is locked only when a row goes to it
   */
  public record Part(
      TableTarget target,
      List<Integer> columns,
      List<UniqueKey> arbiters,
      List<Integer> exclusions,
      Set<Integer> functions,
      @Nullable Late late) {}

  /**
   * What it takes to bind a part of an INSERT anew.
   *
   * @param isRightIn whether the part, as it was bound, is right in a version of the catalog
   * @param rootOid the named table
   * @param changed its columns that ON CONFLICT assigns to
   * @param deciding OIDs of its indexes that decide ON CONFLICT; null for all of each partition
   */
  public record Late(
      Predicate<Object> isRightIn,
      int rootOid,
      Set<Integer> changed,
      @Nullable List<Integer> deciding) {}

  /**
   * A partitioned table. Its expressions are over the columns of the named table.
   *
   * @param table its name, for errors
   * @param key its partition key, for errors
   * @param branches its partitions, the default one last
   * @param modulus the greatest of its partitions; 0 unless it is partitioned by hash
   * @param edges where partitions begin among the values of the key's first part, or among the
   *     remainders of its hash, ascending; empty for a key that cannot be searched
   */
  public record Level(
      int tableOid,
      ErrorSubject table,
      List<KeyPart> key,
      List<Branch> branches,
      int modulus,
      List<Edge> edges) {}

  /**
   * A column or expression of a partition key.
   *
   * @param column attribute number; 0 for an expression
   */
  public record KeyPart(int column, String sql, Expr value) {}

  /**
   * A partition.
   *
   * @param condition which rows of its parent belong to it; null for all that no other one takes
   * @param below its own partitions; null when it has rows
   * @param part its number among the parts, when it has rows
   */
  public record Branch(@Nullable Expr condition, @Nullable Level below, int part) {}

  /**
   * The least value of a range, a listed value or a remainder.
   *
   * @param low null for MINVALUE
   * @param branch the number of its partition
   */
  public record Edge(@Nullable Object low, int branch) {}
}
