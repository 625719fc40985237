package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.codec.WhenAbsent;

/**
 * What a user's aggregate is made of, as {@code pg_aggregate} has it.
 *
 * @param transitionOid function of the state and a row's arguments that gives the next state
 * @param stateType type of the state, maybe polymorphic
 * @param stateBytes size of a state as its maker expects it; 0 for no expectation
 * @param initialValue text of the state before the first row; null for NULL
 * @param finalOid function that makes the result of the last state; 0 when it is the result
 * @param isFinalExtra whether that function takes the types of the arguments too, as NULLs
 * @param finalModify whether it may change the state: {@code r}, {@code s} or {@code w}
 * @param combineOid function that makes one of two states; 0 for none
 * @param sortOperatorOid operator by which the first of sorted rows is the result; 0 for none
 * @param directCount arguments before ORDER BY of an ordered-set aggregate; -1 for other aggregates
 * @param isHypothetical whether the last direct arguments are a row that is supposed among the rest
 * @param serialOid function that makes bytes of a state; 0 for none
 * @param deserialOid function that makes a state of those bytes; 0 for none
 * @param builtInOid the built-in aggregate that has the same functions, and runs; 0 for none
 * @param moving what runs over frames that rows leave again; null for nothing else
 */
public record AggregateParts(
    int transitionOid,
    SqlType stateType,
    int stateBytes,
    @Nullable String initialValue,
    int finalOid,
    boolean isFinalExtra,
    char finalModify,
    int combineOid,
    int sortOperatorOid,
    @WhenAbsent("-1") int directCount,
    boolean isHypothetical,
    int serialOid,
    int deserialOid,
    int builtInOid,
    @Nullable Moving moving) {

  /**
   * The items of CREATE AGGREGATE that begin with M.
   *
   * @param inverseOid function that takes a row out of a state again
   */
  public record Moving(
      int transitionOid,
      int inverseOid,
      int stateTypeOid,
      int stateBytes,
      @Nullable String initialValue,
      int finalOid,
      boolean isFinalExtra,
      char finalModify) {}

  /** Its {@code aggkind}: normal, ordered-set or hypothetical-set. */
  public char kind() {
    return directCount < 0 ? 'n' : isHypothetical ? 'h' : 'o';
  }

  /** OIDs of its functions; 0 stands for one that it lacks. */
  List<Integer> functions() {
    var all = new ArrayList<>(List.of(transitionOid, finalOid, combineOid, serialOid, deserialOid));
    if (moving != null) {
      all.addAll(List.of(moving.transitionOid, moving.inverseOid, moving.finalOid));
    }
    return all;
  }

  AggregateParts withStateType(SqlType type) {
    return new AggregateParts(
        transitionOid,
        type,
        stateBytes,
        initialValue,
        finalOid,
        isFinalExtra,
        finalModify,
        combineOid,
        sortOperatorOid,
        directCount,
        isHypothetical,
        serialOid,
        deserialOid,
        builtInOid,
        moving);
  }
}
