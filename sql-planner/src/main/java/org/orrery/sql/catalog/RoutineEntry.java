package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.PolymorphicTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef.Volatility;

/**
 * A function, procedure or aggregate that a user has made.
 *
 * @param isProcedure whether it is called by CALL
 * @param language {@code sql}, {@code plpgsql}, or {@code internal} for aggregates
 * @param languageOid a user's language that it was declared in, which {@code language} runs; 0 for
 *     none
 * @param parameters in the order in which they were declared, output columns too
 * @param returnType {@code pg_proc.prorettype}: {@code record} for several output columns
 * @param parallel {@code pg_proc.proparallel}
 * @param settings what SET clauses say, in their order
 * @param source its text as written; empty for a body that is SQL's own
 * @param body the body {@code RETURN …} or {@code BEGIN ATOMIC … END}, with a {@link RuleEntry}'s
 *     placeholders for what it writes; null when it is a text
 * @param aggregate what an aggregate is made of; null for functions and procedures
 */
public record RoutineEntry(
    int oid,
    int schemaOid,
    String name,
    int ownerOid,
    boolean isProcedure,
    String language,
    int languageOid,
    List<Parameter> parameters,
    SqlType returnType,
    boolean returnsSet,
    Volatility volatility,
    boolean isStrict,
    boolean isSecurityDefiner,
    boolean isLeakproof,
    char parallel,
    float cost,
    float rows,
    List<Setting> settings,
    String source,
    @Nullable String body,
    @Nullable AggregateParts aggregate)
    implements CatalogEntry {

  /** What runs its statements one after the other. */
  public static final String SQL = "sql";

  /** PostgreSQL's procedural language. */
  public static final String PLPGSQL = "plpgsql";

  /** The language of other names for built-in functions; aggregates are said to have it too. */
  public static final String INTERNAL = "internal";

  /** The language of other names for the functions of extensions. */
  public static final String C = "c";

  public RoutineEntry {
    parameters = List.copyOf(parameters);
    settings = List.copyOf(settings);
  }

  /**
   * A parameter.
   *
   * @param mode as in {@code pg_proc.proargmodes}: i, o, b (both), v (variadic), t (table column)
   * @param name an empty string for none
   * @param defaultSql its default; null for none
   */
  public record Parameter(char mode, String name, SqlType type, @Nullable String defaultSql) {

    /** Whether callers of a function give it. */
    public boolean isInput() {
      return mode == 'i' || mode == 'b' || mode == 'v';
    }

    /** Whether it is a column of the result. */
    public boolean isOutput() {
      return mode == 'o' || mode == 'b' || mode == 't';
    }
  }

  /** A setting while the routine runs. */
  public record Setting(String name, String value) {}

  /** One without parameters that is run once and is not in the catalog, such as the block of DO. */
  public static RoutineEntry anonymous(
      String name, boolean isProcedure, SqlType returnType, String source) {
    return new RoutineEntry(
        0,
        0,
        name,
        0,
        isProcedure,
        PLPGSQL,
        0,
        List.of(),
        returnType,
        false,
        Volatility.VOLATILE,
        false,
        false,
        false,
        'u',
        0,
        0,
        List.of(),
        source,
        null,
        null);
  }

  /** Types of the parameters, of the result and of an aggregate's state. */
  public List<SqlType> types() {
    Stream<SqlType> results =
        aggregate == null ? Stream.of(returnType) : Stream.of(returnType, aggregate.stateType());
    return Stream.concat(parameters.stream().map(Parameter::type), results).toList();
  }

  /** The body with the present names of what it writes; null when it is a text. */
  public @Nullable String body(Catalog catalog) {
    return body == null ? null : RuleEntry.withNames(catalog, body);
  }

  /** {@code pg_proc.prokind}. */
  public char kind() {
    return aggregate != null ? 'a' : isProcedure ? 'p' : isWindow() ? 'w' : 'f';
  }

  /** A copy with other objects for its types. */
  public RoutineEntry withTypes(UnaryOperator<SqlType> types) {
    var copy = new Copy();
    copy.parameters =
        parameters.stream()
            .map(
                each ->
                    new Parameter(
                        each.mode(), each.name(), types.apply(each.type()), each.defaultSql()))
            .toList();
    copy.returnType = types.apply(returnType);
    copy.aggregate =
        aggregate == null ? null : aggregate.withStateType(types.apply(aggregate.stateType()));
    return copy.build();
  }

  /** A copy with other texts for the defaults of its parameters. */
  public RoutineEntry withDefaults(BiFunction<String, SqlType, String> changed) {
    var copy = new Copy();
    copy.parameters =
        parameters.stream()
            .map(
                each ->
                    each.defaultSql() == null
                        ? each
                        : new Parameter(
                            each.mode(),
                            each.name(),
                            each.type(),
                            changed.apply(each.defaultSql(), each.type())))
            .toList();
    return copy.build();
  }

  /** What callers of a function give. */
  public List<Parameter> inputs() {
    return parametersThat(Parameter::isInput);
  }

  /** The declared columns of the result; a single one only names a plain result. */
  public List<Parameter> outputs() {
    return parametersThat(Parameter::isOutput);
  }

  /** Without a stream, since every call of the routine asks. */
  private List<Parameter> parametersThat(Predicate<Parameter> test) {
    var chosen = new ArrayList<Parameter>(parameters.size());
    for (Parameter each : parameters) {
      if (test.test(each)) {
        chosen.add(each);
      }
    }
    return Collections.unmodifiableList(chosen);
  }

  /** Types of the inputs, by which routines of one name differ. */
  public List<SqlType> inputTypes() {
    return inputs().stream().map(Parameter::type).toList();
  }

  /** What a call gives: the inputs of a function, all parameters of a procedure. */
  public List<Parameter> arguments() {
    return isProcedure ? parameters : inputs();
  }

  /** Declared types of the {@link #arguments}. */
  public List<SqlType> argumentTypes() {
    return arguments().stream().map(Parameter::type).toList();
  }

  /** Names of the result's columns; a column without a name is called by its number. */
  public List<String> outputNames() {
    List<Parameter> outputs = outputs();
    return IntStream.range(0, outputs.size())
        .mapToObj(i -> outputs.get(i).name().isEmpty() ? "column" + (i + 1) : outputs.get(i).name())
        .toList();
  }

  /** What one of its declared types is in a call with arguments of some types. */
  public SqlType actual(SqlType declared, List<SqlType> given) {
    return PolymorphicTypes.isPolymorphic(declared)
        ? PolymorphicTypes.actual(declared, argumentTypes(), given)
        : declared;
  }

  /** Whether it came with a range type, as the function that makes the type's values. */
  public boolean isRangeConstructor() {
    return language.equals(INTERNAL)
        && source.contains("range_constructor")
        && returnType.isDefined();
  }

  /** Whether it is another name for a built-in window function. */
  public boolean isWindow() {
    return language.equals(INTERNAL) && source.startsWith(BuiltInBodies.WINDOW);
  }

  /** Whether event triggers alone call it. */
  public boolean isEventTrigger() {
    return returnType == BuiltinTypes.EVENT_TRIGGER;
  }

  /** Whether triggers alone call it. */
  public boolean isTrigger() {
    return returnType == BuiltinTypes.TRIGGER;
  }

  /** A copy with a body of SQL's own. */
  public RoutineEntry withBody(String newBody) {
    var copy = new Copy();
    copy.body = newBody;
    return copy.build();
  }

  /** A copy with another schema, name or owner. */
  public RoutineEntry with(int newSchema, String newName, int newOwner) {
    var copy = new Copy();
    copy.schemaOid = newSchema;
    copy.name = newName;
    copy.ownerOid = newOwner;
    return copy.build();
  }

  /** The components, of which a method changes some before it builds the copy. */
  private final class Copy {
    int oid = RoutineEntry.this.oid;
    int schemaOid = RoutineEntry.this.schemaOid;
    String name = RoutineEntry.this.name;
    int ownerOid = RoutineEntry.this.ownerOid;
    boolean isProcedure = RoutineEntry.this.isProcedure;
    String language = RoutineEntry.this.language;
    List<Parameter> parameters = RoutineEntry.this.parameters;
    SqlType returnType = RoutineEntry.this.returnType;
    boolean returnsSet = RoutineEntry.this.returnsSet;
    Volatility volatility = RoutineEntry.this.volatility;
    boolean isStrict = RoutineEntry.this.isStrict;
    boolean isSecurityDefiner = RoutineEntry.this.isSecurityDefiner;
    boolean isLeakproof = RoutineEntry.this.isLeakproof;
    char parallel = RoutineEntry.this.parallel;
    float cost = RoutineEntry.this.cost;
    float rows = RoutineEntry.this.rows;
    List<Setting> settings = RoutineEntry.this.settings;
    String source = RoutineEntry.this.source;
    @Nullable String body = RoutineEntry.this.body;
    @Nullable AggregateParts aggregate = RoutineEntry.this.aggregate;

    RoutineEntry build() {
      return new RoutineEntry(
          oid,
          schemaOid,
          name,
          ownerOid,
          isProcedure,
          language,
          languageOid,
          parameters,
          returnType,
          returnsSet,
          volatility,
          isStrict,
          isSecurityDefiner,
          isLeakproof,
          parallel,
          cost,
          rows,
          settings,
          source,
          body,
          aggregate);
    }
  }

  /** Whether a language only gives other names to functions that are built in. */
  public static boolean isOfAliases(String language) {
    return language.equals(INTERNAL) || language.equals(C);
  }
}
