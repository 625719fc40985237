package org.orrery.sql.function;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/**
 * An operator as {@code pg_operator} shows it.
 *
 * @param oid its OID
 * @param schema name of the schema it is in
 * @param name its symbol
 * @param left type of the left operand; null for a prefix operator
 * @param right type of the right operand
 * @param function what computes it
 * @param commutator OID of its commutator, or 0
 * @param negator OID of its negator, or 0
 * @param made further facts of a user's operator; null for built-in operators
 */
public record OperatorDef(
    int oid,
    String schema,
    String name,
    @Nullable SqlType left,
    SqlType right,
    FunctionDef function,
    int commutator,
    int negator,
    @Nullable Made made) {

  /**
   * What {@code pg_operator} shows beside what calls need.
   *
   * @param owner OID of the role
   * @param restriction OID of a function that estimates rows, or 0
   * @param join OID of a function that estimates the rows of joins, or 0
   */
  public record Made(int owner, int restriction, int join, boolean canMerge, boolean canHash) {}

  /** Stands for the missing function of a shell. */
  public static final FunctionDef NO_FUNCTION =
      new FunctionDef(
          0,
          "pg_catalog",
          "-",
          List.of(),
          List.of(),
          List.of(),
          false,
          BuiltinTypes.VOID,
          List.of(),
          false,
          FunctionDef.Volatility.VOLATILE,
          false,
          new FunctionDef.Implementation.Planned("operator is only a shell"));

  /** Whether it is only a name that another operator has given as its commutator or negator. */
  public boolean isShell() {
    return function.equals(NO_FUNCTION);
  }

  /** Whether a user made it. */
  public boolean isUsers() {
    return made != null;
  }

  /**
   * The symbol under which a type has a comparison: {@code hstore} writes {@code #<#} for {@code
   * <}.
   */
  public static String comparing(String symbol, SqlType type) {
    boolean isEquality = symbol.equals("=") || symbol.equals("<>");
    return type == BuiltinTypes.HSTORE && !isEquality ? "#" + symbol + "#" : symbol;
  }
}
