package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.PolymorphicTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.ClusterNames;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.StandardRoutines;
import org.orrery.sql.catalog.StoredFunction;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.function.FunctionDef;

/**
 * Finds the function that a call means.
 *
 * @see <a href="https://www.postgresql.org/docs/15/typeconv-func.html">PostgreSQL, 10.3</a>
 */
public final class FunctionResolver {

  /** Index of an argument that a default stands for. */
  public static final int DEFAULT = -1;

  private final Analysis analysis;

  FunctionResolver(Analysis analysis) {
    this.analysis = analysis;
  }

  /**
   * What a call means.
   *
   * @param function the function
   * @param types declared types of the inputs, one per entry of {@code arguments}
   * @param arguments for each input the index of the call's argument, or {@link #DEFAULT}
   * @param variadicFrom first input that goes into the array of a variadic one; -1 for none
   */
  public record Match(
      FunctionDef function, List<SqlType> types, List<Integer> arguments, int variadicFrom) {

    /** Declared types in the order of the call's arguments. */
    List<SqlType> givenTypes(int count) {
      var given = new SqlType[count];
      for (int i = 0; i < arguments.size(); i++) {
        if (arguments.get(i) != DEFAULT) {
          given[arguments.get(i)] = types.get(i).base();
        }
      }
      return List.of(given);
    }

    public boolean usesDefaults() {
      return arguments.contains(DEFAULT);
    }
  }

  /** The arguments of a call: types, names ("" for positional) and VARIADIC before the last. */
  public record Call(
      List<String> name,
      List<SqlType> types,
      List<String> names,
      boolean isVariadic,
      List<SqlType> declared) {
    /** A call whose arguments are of no domains; else {@code declared} has these. */
    public Call(List<String> name, List<SqlType> types, List<String> names, boolean isVariadic) {
      this(name, types, names, isVariadic, types);
    }
  }

  /**
   * The function, or null when the call is a conversion written like a function.
   *
   * @throws OrreryException {@code 42883} or {@code 42725} at {@code position}
   */
  public @Nullable Match resolve(Call call, boolean mayBeCast, int position) {
    List<Match> matches = candidates(call);
    int count = call.types().size();
    var exact = new ArrayList<Match>();
    for (Match match : matches) {
      if (match.givenTypes(count).equals(call.types())) {
        exact.add(match);
      }
    }
    if (!exact.isEmpty()) {
      for (Match match : exact.size() > 1 ? exact : List.<Match>of()) {
        // Users' functions may differ only in their domains.
        RoutineEntry routine = analysis.catalog.routine(match.function().oid());
        if (routine != null
            && routine.argumentTypes().equals(call.declared())
            && exact.stream().anyMatch(this::hasDomains)) {
          return match;
        }
      }
      return unrivalled(distinct(exact, count).getFirst(), exact, call, position);
    }
    if (mayBeCast && isCast(call)) {
      return null;
    }
    var possible = new ArrayList<Match>();
    for (Match match : matches) {
      if (analysis.coercion.isPossible(call.types(), match.givenTypes(count), Context.IMPLICIT)) {
        possible.add(match);
      }
    }
    if (possible.isEmpty()) {
      FunctionDef stored = analysis.functions.function(StoredFunction.oid(call.name()));
      if (stored != null) {
        // A column that the text reads gets another type: another function of that name may fit.
        var name = List.of(stored.schema(), stored.name());
        var named = new Call(name, call.types(), call.names(), call.isVariadic());
        return resolve(named, mayBeCast, position);
      }
      TypeResolver.requireSchemaOf(
          ClusterNames.function(analysis.functions, call.name()), analysis.catalog, position);
      throw undefined(call, position);
    }
    List<Match> distinct = distinct(possible, count);
    Match best =
        distinct.size() == 1
            ? distinct.getFirst()
            : new Candidates(analysis.coercion)
                .select(
                    call.types(),
                    distinct,
                    match -> match.givenTypes(count),
                    match -> AvailableExtension.isCreated(analysis.catalog, match.function()));
    if (best == null) {
      throw ambiguous(call, position);
    }
    return unrivalled(best, possible, call, position);
  }

  /** Whether a name means one function for an argument of no type, and no conversion to text. */
  public boolean hasFunctionOfUnknown(List<String> name) {
    var call = new Call(name, List.of(BuiltinTypes.UNKNOWN), List.of(""), false);
    SqlType type = new TypeResolver(analysis).find(name);
    List<Match> matches =
        type == null || type.category() == 'S' ? List.of() : distinct(candidates(call), 1);
    return matches.size() == 1
        || (matches.size() > 1
            && new Candidates(analysis.coercion)
                    .select(call.types(), matches, match -> match.givenTypes(1), _ -> true)
                != null);
  }

  private boolean hasDomains(Match match) {
    RoutineEntry routine = analysis.catalog.routine(match.function().oid());
    return routine != null && routine.argumentTypes().stream().anyMatch(SqlType::isConstrained);
  }

  /** Refuses a choice that differs from another only in defaults or in what is variadic. */
  private Match unrivalled(Match chosen, List<Match> matches, Call call, int position) {
    int count = call.types().size();
    for (Match other : matches) {
      if (other.function().oid() != chosen.function().oid()
          && other.function().schema().equals(chosen.function().schema())
          && other.givenTypes(count).equals(chosen.givenTypes(count))
          && areRivals(chosen, other)) {
        throw ambiguous(call, position);
      }
    }
    return chosen;
  }

  private boolean areRivals(Match chosen, Match other) {
    if (isBuiltIn(chosen.function()) || isBuiltIn(other.function())) {
      return chosen.usesDefaults() && rank(chosen) == rank(other);
    }
    boolean isVariadic = chosen.variadicFrom() >= 0;
    return isVariadic == (other.variadicFrom() >= 0)
        && (isVariadic || chosen.usesDefaults() || other.usesDefaults());
  }

  /**
   * One of the functions with the same types: one without defaults, then not variadic, then the
   * first found.
   */
  private List<Match> distinct(List<Match> matches, int count) {
    var distinct = new ArrayList<Match>();
    for (Match match : matches) {
      int at = -1;
      for (int i = 0; i < distinct.size(); i++) {
        if (distinct.get(i).givenTypes(count).equals(match.givenTypes(count))) {
          at = i;
        }
      }
      if (at < 0) {
        distinct.add(match);
        continue;
      }
      Match known = distinct.get(at);
      boolean isBuiltIn = isBuiltIn(match.function()) || isBuiltIn(known.function());
      if (!isBuiltIn && !match.function().schema().equals(known.function().schema())) {
        // The schema that comes first in the path wins.
        continue;
      }
      if (rank(match) < rank(known)) {
        distinct.set(at, match);
      }
    }
    return distinct;
  }

  private static int rank(Match match) {
    return (match.usesDefaults() ? 2 : 0) + (match.variadicFrom() >= 0 ? 1 : 0);
  }

  private List<Match> candidates(Call call) {
    var matches = new ArrayList<Match>();
    FunctionDef stored = analysis.functions.function(StoredFunction.oid(call.name()));
    if (stored != null) {
      Match match = match(stored, call);
      return match == null ? matches : List.of(match);
    }
    List<String> name = ClusterNames.function(analysis.functions, call.name());
    String schema = name.size() > 1 ? name.get(name.size() - 2) : null;
    if (schema != null && schema.equals(TemporaryObjects.ALIAS)) {
      SchemaEntry own = analysis.searchPath().schema(analysis.catalog, schema);
      schema = own == null ? schema : own.name();
    }
    for (FunctionDef function : analysis.functions.functions(name.getLast())) {
      if (schema == null
          ? isVisible(function)
          : AvailableExtension.isIn(analysis.catalog, function, schema)) {
        Match match = match(function, call);
        if (match != null) {
          matches.add(match);
        }
      }
    }
    if (schema == null) {
      matches.sort(Comparator.comparingInt(match -> placeInPath(match.function())));
    }
    return analysis.searchPath().isOfCatalog()
        ? builtIn(matches, call)
        : ofUsersFirst(matches, call);
  }

  /**
   * An extension's functions can be called before it is created, but then never in the place of a
   * user's function that takes the arguments. Nor does a signature that PostgreSQL lacks hide one.
   */
  private List<Match> ofUsersFirst(List<Match> matches, Call call) {
    return Each.any(matches, match -> !isBuiltIn(match.function()) && takes(match, call))
        ? matches.stream()
            .filter(match -> AvailableExtension.isCreated(analysis.catalog, match.function()))
            .filter(match -> !StandardRoutines.hasOwnSignature(match.function().oid()))
            .toList()
        : matches;
  }

  private boolean takes(Match match, Call call) {
    return analysis.coercion.isPossible(
        call.types(), match.givenTypes(call.types().size()), Context.IMPLICIT);
  }

  /**
   * What a name means in text that the catalog keeps: the system's functions, else an extension's.
   * Users' functions have their OIDs there, but for texts of former versions.
   */
  private List<Match> builtIn(List<Match> matches, Call call) {
    for (Predicate<FunctionDef> isMeant :
        List.<Predicate<FunctionDef>>of(
            function -> function.schema().equals("pg_catalog") && isBuiltIn(function),
            FunctionResolver::isBuiltIn)) {
      List<Match> meant = Each.kept(matches, match -> isMeant.test(match.function()));
      if (Each.any(meant, match -> takes(match, call))) {
        return meant;
      }
    }
    return Each.kept(
        matches,
        match -> placeInPath(match.function()) == placeInPath(matches.getFirst().function()));
  }

  /**
   * The name of the function that {@code summary -> accessor(…)} calls. Neither the search path nor
   * the schema that was written counts: dumps set no path, and the toolkit moves its accessors.
   */
  public List<String> accessor(String name, SqlType summary) {
    return analysis.functions.functions(name).stream()
        .filter(each -> isBuiltIn(each) && each.argumentTypes().indexOf(summary) == 0)
        .findFirst()
        .map(each -> List.of(each.schema(), name))
        .orElse(List.of(name));
  }

  private static boolean isBuiltIn(FunctionDef function) {
    return StoredFunction.name(function) == null;
  }

  /** Among functions with the same arguments, the function whose schema comes first is meant. */
  private int placeInPath(FunctionDef function) {
    SchemaEntry schema =
        analysis.catalog.schema(AvailableExtension.schemaOf(analysis.catalog, function));
    List<Integer> path = analysis.searchPath().schemaOids();
    return schema == null || !path.contains(schema.oid())
        ? path.size()
        : path.indexOf(schema.oid());
  }

  private boolean isVisible(FunctionDef function) {
    if (isPipelineElement(function)) {
      return false;
    }
    boolean isOfCatalog =
        analysis.searchPath().isOfCatalog()
            && isBuiltIn(function)
            && !function.schema().equals(SystemSchemas.TOOLKIT_SCHEMA);
    if (isOfCatalog || function.schema().equals("pg_catalog")) {
      return true;
    }
    SchemaEntry schema = analysis.catalog.schema(function.schema());
    List<Integer> path = analysis.searchPath().schemaOids();
    if (schema != null && path.contains(schema.oid())) {
      // Temporary functions are called with their schema alone, so that none is in another's way.
      return !TemporaryObjects.isTemporary(schema);
    }
    SchemaEntry ofExtension =
        analysis.catalog.schema(AvailableExtension.schemaOf(analysis.catalog, function));
    return ofExtension != null && path.contains(ofExtension.oid());
  }

  /** Such a function is only called by {@code ->}, and must not make {@code sqrt($1)} ambiguous. */
  private static boolean isPipelineElement(FunctionDef function) {
    return function.schema().equals(SystemSchemas.TOOLKIT_SCHEMA)
        && isBuiltIn(function)
        && function.argumentTypes().indexOf(SummaryTypes.TIMEVECTOR) == 0;
  }

  private static @Nullable Match match(FunctionDef function, Call call) {
    int given = call.types().size();
    int declared = function.argumentTypes().size();
    boolean isNamed = Each.any(call.names(), name -> !name.isEmpty());
    if (isNamed) {
      return named(function, call);
    }
    if (function.isVariadic() && !call.isVariadic() && given >= declared) {
      return expanded(function, given);
    }

    if (given > declared || given < declared - function.defaults().size()) {
      return null;
    }
    var arguments = new ArrayList<Integer>();
    for (int i = 0; i < declared; i++) {
      arguments.add(i < given ? i : DEFAULT);
    }
    return new Match(function, function.argumentTypes(), arguments, -1);
  }

  private static Match expanded(FunctionDef function, int given) {
    int last = function.argumentTypes().size() - 1;
    SqlType declared = function.argumentTypes().get(last);
    SqlType element = PolymorphicTypes.variadicElement(declared);
    var types = new ArrayList<SqlType>(function.argumentTypes().subList(0, last));
    var arguments = new ArrayList<Integer>();
    for (int i = 0; i < given; i++) {
      arguments.add(i);
      if (i >= last) {
        types.add(element);
      }
    }
    return new Match(function, types, arguments, declared == BuiltinTypes.ANY ? -1 : last);
  }

  private static @Nullable Match named(FunctionDef function, Call call) {
    int declared = function.argumentTypes().size();
    if (call.types().size() > declared || function.isVariadic() != call.isVariadic()) {
      return null;
    }
    var arguments = new ArrayList<Integer>();
    for (int i = 0; i < declared; i++) {
      arguments.add(DEFAULT);
    }
    for (int i = 0; i < call.types().size(); i++) {
      String name = call.names().get(i);
      int at = name.isEmpty() ? i : function.argumentNames().indexOf(name);
      if (at < 0 || arguments.get(at) != DEFAULT) {
        return null;
      }
      arguments.set(at, i);
    }
    int firstDefault = declared - function.defaults().size();
    for (int i = 0; i < firstDefault; i++) {
      if (arguments.get(i) == DEFAULT) {
        return null;
      }
    }
    return new Match(function, function.argumentTypes(), arguments, -1);
  }

  /** {@code type(value)} where no function is called so. */
  private boolean isCast(Call call) {
    if (call.types().size() != 1 || call.isVariadic() || !call.names().getFirst().isEmpty()) {
      return false;
    }
    SearchPath path = analysis.searchPath().withoutTemporary();
    SqlType target = new TypeResolver(analysis.catalog, path).find(call.name());
    if (target == null || target.variety() == SqlType.Variety.COMPOSITE) {
      return false;
    }
    SqlType source = call.types().getFirst();
    if (source == BuiltinTypes.UNKNOWN) {
      return true;
    }
    if (source == target.base()) {
      return true;
    }
    var cast = analysis.functions.cast(source, target.base());
    if (cast != null) {
      return cast.method() != CastDef.Method.FUNCTION;
    }
    return source != BuiltinTypes.RECORD
        && source.variety() != SqlType.Variety.COMPOSITE
        && (source.category() == 'S' || target.category() == 'S')
        && analysis.coercion.isPossible(source, target, Context.EXPLICIT);
  }

  private OrreryException undefined(Call call, int position) {
    String kind = kindAt(position);
    return OrreryException.of(
            SqlState.UNDEFINED_FUNCTION, "%s %s does not exist", kind, signature(call))
        .withHint(
            "No "
                + kind
                + " matches the given name and argument types."
                + " You might need to add explicit type casts.")
        .at(position);
  }

  /** What messages call the routine whose name stands at a position. */
  private String kindAt(int position) {
    boolean isCalled =
        position != OrreryException.NO_POSITION && position == analysis.context.calledAt();
    return isCalled ? "procedure" : "function";
  }

  private OrreryException ambiguous(Call call, int position) {
    String kind = kindAt(position);
    return OrreryException.of(
            SqlState.AMBIGUOUS_FUNCTION, "%s %s is not unique", kind, signature(call))
        .withHint(
            "Could not choose a best candidate "
                + kind
                + ". You might need to add explicit type casts.")
        .at(position);
  }

  /** {@code name(type, name => type)}, as messages show a call. */
  public String signature(Call call) {
    var arguments = new ArrayList<String>();
    for (int i = 0; i < call.types().size(); i++) {
      String name = call.names().get(i);
      String type = analysis.typeName(call.declared().get(i));
      arguments.add(name.isEmpty() ? type : name + " => " + type);
    }
    return String.join(".", call.name()) + "(" + String.join(", ", arguments) + ")";
  }
}
