package org.orrery.sql.function;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;

/**
 * A function, procedure or aggregate as {@code pg_proc} shows it, and its implementation.
 *
 * @param oid PostgreSQL's OID; Orrery's own are below 16384 and unused by PostgreSQL 15
 * @param schema {@code pg_catalog}, or the schema an extension's functions live in
 * @param name its name
 * @param argumentTypes input types, which may be polymorphic pseudo-types; a variadic function's
 *     last one is the array type
 * @param argumentNames names of the inputs, for named notation; an empty string where there is none
 * @param defaults values of the last {@code defaults.size()} inputs when left out, as SQL
 *     expressions such as {@code NULL::interval} or {@code true}
 * @param isVariadic whether the last input takes any number of element values
 * @param returnType its result, maybe polymorphic; the element for a set
 * @param outputs OUT columns; a single one only names the plain result, none is a plain result too
 * @param isStrict whether a NULL argument makes the result NULL without a call
 * @param volatility when two calls may differ
 * @param isLeakproof whether it can never raise an error or show its arguments
 * @param implementation what runs
 */
public record FunctionDef(
    int oid,
    String schema,
    String name,
    List<SqlType> argumentTypes,
    List<String> argumentNames,
    List<String> defaults,
    boolean isVariadic,
    SqlType returnType,
    List<OutputColumn> outputs,
    boolean isStrict,
    Volatility volatility,
    boolean isLeakproof,
    Implementation implementation) {

  private static final Set<String> OF_CHANCE =
      Set.of("random", "gen_random_uuid", "clock_timestamp", "tablesample");

  public FunctionDef {
    argumentTypes = List.copyOf(argumentTypes);
    argumentNames = List.copyOf(argumentNames);
    defaults = List.copyOf(defaults);
    outputs = List.copyOf(outputs);
  }

  /**
   * A function that the binder puts into plans. Users cannot name it, and it is not in {@code
   * pg_proc}.
   */
  public static FunctionDef internal(
      int oid,
      String name,
      List<SqlType> argumentTypes,
      SqlType returnType,
      boolean isStrict,
      Volatility volatility,
      ScalarKernel kernel) {
    return new FunctionDef(
        oid,
        "pg_catalog",
        name,
        argumentTypes,
        Collections.nCopies(argumentTypes.size(), ""),
        List.of(),
        false,
        returnType,
        List.of(),
        isStrict,
        volatility,
        false,
        new Implementation.Scalar(kernel));
  }

  /** When two calls with the same arguments may give different results. */
  public enum Volatility {
    IMMUTABLE('i'),
    STABLE('s'),
    VOLATILE('v');

    private final char code;

    Volatility(char code) {
      this.code = code;
    }

    /** The letter in {@code pg_proc}. */
    public char code() {
      return code;
    }

    /** By its letter. */
    public static Volatility of(char code) {
      return switch (code) {
        case 'i' -> IMMUTABLE;
        case 's' -> STABLE;
        default -> VOLATILE;
      };
    }
  }

  /**
   * An OUT column, or a field of an anonymous record.
   *
   * @param collationOid 0 for the default collation, and for types without any
   * @param fields of the anonymous records that the column holds; none when they are not known
   */
  public record OutputColumn(
      String name, SqlType type, int collationOid, List<OutputColumn> fields) {
    /** A column that holds no anonymous records with known fields. */
    public OutputColumn(String name, SqlType type, int collationOid) {
      this(name, type, collationOid, List.of());
    }

    /** A column without a collation of its own. */
    public OutputColumn(String name, SqlType type) {
      this(name, type, 0);
    }
  }

  /** What runs when the function is called. */
  public sealed interface Implementation {

    /** One value per row. */
    record Scalar(ScalarKernel kernel) implements Implementation {}

    /** As {@link Scalar}, for CALL alone; the value is of no use. */
    record Procedure(ScalarKernel kernel) implements Implementation {}

    /** Any number of rows per call; usable in FROM and in a select list. */
    record SetReturning(SetFunction function) implements Implementation {}

    /** Many rows to one value. */
    record Aggregate(AggregateFunction function) implements Implementation {}

    /** A window function that is not an aggregate. */
    record Window(WindowFunction function) implements Implementation {}

    /**
     * A function that cannot be called by itself; a call gives {@code message} as {@code 0A000}.
     */
    record Planned(String message) implements Implementation {}
  }

  /**
   * A copy for a call whose result is rows of known columns.
   *
   * @param type {@code record} or a composite type
   * @param columns the columns, as a query lists them or as the type has them
   */
  public FunctionDef withRow(SqlType type, List<SqlType.Attribute> columns) {
    Implementation made =
        switch (implementation) {
          case Implementation.SetReturning(SetFunction function) ->
              new Implementation.SetReturning(function.forRow(columns));
          case Implementation.Scalar(ScalarKernel kernel) ->
              new Implementation.Scalar(kernel.forRow(columns));
          default -> implementation;
        };
    var copy = new Copy();
    copy.returnType = type;
    copy.outputs =
        columns.stream().map(each -> new OutputColumn(each.name(), each.type())).toList();
    copy.implementation = made;
    return copy.build();
  }

  /** A copy for a call that has resolved its polymorphic OUT columns. */
  public FunctionDef withOutputs(List<OutputColumn> actual) {
    var copy = new Copy();
    copy.outputs = actual;
    return copy.build();
  }

  /**
   * A copy for a call with {@code VARIADIC array} in the place of any number of arguments of any
   * type.
   */
  public FunctionDef withSpreadArguments() {
    if (!(implementation instanceof Implementation.Scalar(ScalarKernel kernel))) {
      return this;
    }
    // Only format() goes on with an array that is NULL.
    var spread = new SpreadArguments(kernel, name.equals("format"), List.of(), null);
    var copy = new Copy();
    copy.implementation = new Implementation.Scalar(spread);
    return copy.build();
  }

  /** A copy that is known never to raise an error or to show its arguments. */
  public FunctionDef asLeakproof() {
    return promising(volatility, true);
  }

  /** A copy that promises something else about its calls. */
  public FunctionDef promising(Volatility newVolatility, boolean isNowLeakproof) {
    var copy = new Copy();
    copy.volatility = newVolatility;
    copy.isLeakproof = isNowLeakproof;
    return copy.build();
  }

  /** The same function with another implementation, which its name tells from the usual one. */
  public FunctionDef variant(String newName, Implementation newImplementation) {
    var copy = new Copy();
    copy.name = newName;
    copy.implementation = newImplementation;
    return copy.build();
  }

  /** The same function, not called for NULL. Its name tells it from the one that is. */
  public FunctionDef asStrict() {
    if (isStrict) {
      return this;
    }
    var copy = new Copy();
    copy.name = name + " strict";
    copy.isStrict = true;
    return copy.build();
  }

  /** {@code pg_proc.prokind}. */
  public char kind() {
    return switch (implementation) {
      case Implementation.Aggregate _ -> 'a';
      case Implementation.Window _ -> 'w';
      case Implementation.Procedure _ -> 'p';
      case Implementation.Scalar _, Implementation.SetReturning _, Implementation.Planned _ -> 'f';
    };
  }

  /** Whether it returns a set. */
  public boolean returnsSet() {
    return implementation instanceof Implementation.SetReturning;
  }

  /** Whether two calls with equal arguments may give different results within one statement. */
  public boolean isVolatile() {
    return volatility == Volatility.VOLATILE;
  }

  /** Whether it runs statements of its session, as users' functions do. */
  public boolean runsStatements() {
    return implementation instanceof Implementation.Scalar(ScalarKernel kernel)
        && kernel.runsStatements();
  }

  /** Whether it is a user's function that returns a set. */
  public boolean isSetOfUser() {
    return implementation instanceof Implementation.SetReturning && !Oids.isBuiltIn(oid);
  }

  /** Whether a row of the result has several columns. */
  public boolean isComposite() {
    return outputs.size() > 1
        || returnType.variety() == SqlType.Variety.COMPOSITE
        || (returnType == BuiltinTypes.RECORD && !outputs.isEmpty());
  }

  /** The element type of a variadic function's last input, else null. */
  public @Nullable SqlType variadicElement() {
    return isVariadic ? argumentTypes.getLast().element() : null;
  }

  /**
   * Whether the number of calls can be observed: the function is volatile, and no source of chance.
   */
  public boolean hasEffects() {
    return volatility == Volatility.VOLATILE
        && !(schema.equals("pg_catalog") && OF_CHANCE.contains(name));
  }

  /** Whether it tries an advisory lock, which is of use only for a row of the result. */
  public boolean triesLock() {
    return schema.equals("pg_catalog") && name.startsWith("pg_try_advisory_");
  }

  /** The components, of which a method changes some before it builds the copy. */
  private final class Copy {
    int oid = FunctionDef.this.oid;
    String schema = FunctionDef.this.schema;
    String name = FunctionDef.this.name;
    List<SqlType> argumentTypes = FunctionDef.this.argumentTypes;
    List<String> argumentNames = FunctionDef.this.argumentNames;
    List<String> defaults = FunctionDef.this.defaults;
    boolean isVariadic = FunctionDef.this.isVariadic;
    SqlType returnType = FunctionDef.this.returnType;
    List<OutputColumn> outputs = FunctionDef.this.outputs;
    boolean isStrict = FunctionDef.this.isStrict;
    Volatility volatility = FunctionDef.this.volatility;
    boolean isLeakproof = FunctionDef.this.isLeakproof;
    Implementation implementation = FunctionDef.this.implementation;

    FunctionDef build() {
      return new FunctionDef(
          oid,
          schema,
          name,
          argumentTypes,
          argumentNames,
          defaults,
          isVariadic,
          returnType,
          outputs,
          isStrict,
          volatility,
          isLeakproof,
          implementation);
    }
  }
}
