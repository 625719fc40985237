package org.orrery.sql.command.routine;

import static org.orrery.sql.command.routine.RoutineDeclaration.invalid;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.PolymorphicTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.AggregateParts;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.RoutineEntry.Parameter;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.function.CalledFunction;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.function.aggregate.OpaqueStates;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.DdlStatement.CreateAggregate;
import org.orrery.sql.parser.ast.DdlStatement.DefinitionItem;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.routine.RoutineAggregate;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;

/** CREATE [OR REPLACE] AGGREGATE. */
public final class AggregateCommands {

  private final SessionAccess session;
  private final Map<String, DefinitionItem> items = new HashMap<>();

  /** Arguments before ORDER BY; -1 when there is none. */
  private int directCount;

  /** Creates the commands for one statement of a session. */
  public AggregateCommands(SessionAccess session) {
    this.session = session;
  }

  /** Makes the aggregate; its tag. */
  public String create(CreateAggregate create) {
    SchemaEntry schema = Names.creationSchema(session, create.name());
    create.definition().forEach(this::read);
    if (!items.containsKey("stype")) {
      throw invalid("aggregate stype must be specified");
    }
    if (!items.containsKey("sfunc")) {
      throw invalid("aggregate sfunc must be specified");
    }
    checkMovingItems();
    directCount = create.directCount();
    List<Parameter> parameters = withoutShells(parameters(create));
    if (directCount >= 0
        && isVariadic(parameters)
        && parameters.getLast().type() != BuiltinTypes.ANY) {
      throw OrreryException.notSupported(
          "a variadic ordered-set aggregate must use VARIADIC type ANY");
    }
    if (isSet("hypothetical")) {
      checkHypothetical(parameters);
    }
    SqlType state = state("", parameters);
    char parallel = RoutineOptions.parallel(text("parallel"), 'u');
    AggregateParts parts = parts(parameters, state);
    SqlType result = result("", parameters, state);
    RoutineDeclaration.requireDetermined("result", result, parameters);
    SqlType moving =
        parts.moving() == null ? result : result("m", parameters, state("m", parameters));
    if (moving != result) {
      throw invalid(
          "moving-aggregate implementation returns type "
              + TypeNames.format(moving, -1)
              + ", but plain implementation returns type "
              + TypeNames.format(result, -1));
    }
    var routines = new RoutineCommands(session);
    String name = create.name().name();
    RoutineEntry existing =
        routines.find(schema, name, parameters.stream().map(Parameter::type).toList());
    var aggregate =
        new RoutineEntry(
            existing == null ? (int) session.tables().catalog().allocateOids(1) : existing.oid(),
            schema.oid(),
            name,
            existing == null ? session.currentRole().oid() : existing.ownerOid(),
            false,
            RoutineEntry.INTERNAL,
            0,
            parameters,
            result,
            false,
            Volatility.IMMUTABLE,
            false,
            false,
            false,
            parallel,
            1,
            0,
            List.of(),
            "aggregate_dummy",
            null,
            parts);
    if (existing != null) {
      routines.checkReplaces(create.orReplace(), existing, aggregate);
      checkKind(name, Objects.requireNonNull(existing.aggregate()), parts);
    }
    session.apply(new CatalogChange(session.catalog()).dependOn(schema).put(aggregate));
    return "CREATE AGGREGATE";
  }

  private static void checkKind(String name, AggregateParts before, AggregateParts now) {
    if (before.kind() != now.kind()) {
      String kind =
          switch (before.kind()) {
            case 'n' -> "an ordinary aggregate function";
            case 'o' -> "an ordered-set aggregate";
            default -> "a hypothetical-set aggregate";
          };
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "cannot change routine kind")
          .withDetail("\"" + name + "\" is " + kind + ".");
    }
  }

  /** Takes an item under its name of today; old ones end with a digit. */
  private void read(DefinitionItem item) {
    String name =
        switch (item.name()) {
          case "sfunc1" -> "sfunc";
          case "stype1" -> "stype";
          case "initcond1" -> "initcond";
          default -> item.name();
        };
    switch (name) {
      case "sfunc",
          "stype",
          "sspace",
          "initcond",
          "finalfunc",
          "finalfunc_extra",
          "finalfunc_modify",
          "combinefunc",
          "sortop",
          "parallel",
          "basetype",
          "serialfunc",
          "deserialfunc",
          "msfunc",
          "minvfunc",
          "mfinalfunc",
          "mfinalfunc_extra",
          "mfinalfunc_modify",
          "mstype",
          "msspace",
          "minitcond",
          "hypothetical" ->
          items.put(name, item);
      default ->
          session.notice(
              Notice.warning(
                  SqlState.SYNTAX_ERROR, "aggregate attribute \"" + name + "\" not recognized"));
    }
  }

  private @Nullable TypeName typeName(String name) {
    DefinitionItem item = items.get(name);
    return item == null ? null : item.type();
  }

  private @Nullable String text(String name) {
    DefinitionItem item = items.get(name);
    TypeName word = item == null ? null : item.type();
    return word != null ? word.name() : item == null ? null : item.text();
  }

  private static List<Parameter> withoutShells(List<Parameter> parameters) {
    for (Parameter parameter : parameters) {
      if (parameter.type().isShell()) {
        throw invalid("aggregate cannot accept shell type " + parameter.type().name());
      }
    }
    return parameters;
  }

  private List<Parameter> parameters(CreateAggregate create) {
    if (create.parameters() != null) {
      if (items.containsKey("basetype")) {
        throw invalid("basetype is redundant with aggregate input type specification");
      }
      return RoutineDeclaration.parameters(create.parameters(), false, session);
    }
    TypeName base = typeName("basetype");
    String word = text("basetype");
    if (word == null) {
      throw invalid("aggregate input type must be specified");
    }
    return word.equalsIgnoreCase("any")
        ? List.of()
        : List.of(
            new Parameter(
                'i',
                "",
                RoutineDeclaration.type(base == null ? PgParser.type(word) : base, session),
                null));
  }

  /** The items of a moving aggregate come with MSTYPE, and it with its two functions. */
  private void checkMovingItems() {
    if (items.containsKey("mstype")) {
      for (String item : List.of("msfunc", "minvfunc")) {
        if (!items.containsKey(item)) {
          throw invalid("aggregate " + item + " must be specified when mstype is specified");
        }
      }
      return;
    }
    for (String item : List.of("msfunc", "minvfunc", "mfinalfunc", "msspace", "minitcond")) {
      if (items.containsKey(item)) {
        throw invalid("aggregate " + item + " must not be specified without mstype");
      }
    }
  }

  /** The type of the state. Here and below {@code mode} is "m" for the moving one, else empty. */
  private SqlType state(String mode, List<Parameter> parameters) {
    TypeName name = typeName(mode + "stype");
    SqlType state =
        RoutineDeclaration.type(
            name != null ? name : PgParser.type(String.valueOf(text(mode + "stype"))), session);
    boolean isGeneric = PolymorphicTypes.isPolymorphic(state);
    if (state.variety() == SqlType.Variety.PSEUDO
        && !isGeneric
        && !(isOpaque(state) && session.currentRole().isSuperuser())) {
      throw invalid("aggregate transition data type cannot be " + TypeNames.format(state, -1));
    }
    RoutineDeclaration.requireDetermined("transition", state, parameters);
    String initial = text(mode + "initcond");
    if (initial != null && !isGeneric) {
      Object _ = RoutineAggregate.value(initial, state, session.runner().evaluation().format());
    }
    return state;
  }

  private static boolean isOpaque(SqlType state) {
    return state == BuiltinTypes.byName("internal");
  }

  private AggregateParts parts(List<Parameter> parameters, SqlType state) {
    if ((items.containsKey("serialfunc") || items.containsKey("deserialfunc"))
        && !isOpaque(state)) {
      throw invalid(
          "serialization functions may be specified only when the aggregate transition data type is"
              + " internal");
    }
    if (items.containsKey("serialfunc") != items.containsKey("deserialfunc")) {
      throw invalid("must specify both or neither of serialization and deserialization functions");
    }
    char modify = finalModify("");
    FunctionDef transition = transition("", "sfunc", "transition", parameters, state);
    CalledFunction finisher = finisher("", parameters, state);
    String same = finisher == null ? null : OpaqueStates.aggregate(transition, finisher.function());
    AggregateParts.Moving moving = items.containsKey("mstype") ? moving(parameters, same) : null;
    int combiner = helper("combinefunc", "combine", List.of(state, state), state);
    int serial = helper("serialfunc", "serialization", List.of(state), BuiltinTypes.BYTEA);
    int deserial =
        helper("deserialfunc", "deserialization", List.of(BuiltinTypes.BYTEA, state), state);
    return new AggregateParts(
        transition.oid(),
        state,
        bytes(""),
        text("initcond"),
        finisher == null ? 0 : finisher.function().oid(),
        isExtra(""),
        modify,
        combiner,
        sortOperator(parameters),
        directCount,
        isSet("hypothetical"),
        serial,
        deserial,
        isOpaque(state) ? builtIn(transition, finisher, parameters) : 0,
        moving);
  }

  private int helper(String item, String role, List<SqlType> arguments, SqlType result) {
    if (!items.containsKey(item)) {
      return 0;
    }
    CalledFunction function = function(item, arguments);
    requireResult(role, function, result);
    return function.function().oid();
  }

  /** The built-in aggregate that runs for one with an opaque state. */
  private int builtIn(
      FunctionDef transition, @Nullable CalledFunction finisher, List<Parameter> parameters) {
    if (finisher == null) {
      RoutineDeclaration.requireDetermined("result", transition.returnType(), parameters);
    }
    if (finisher != null
        && isSet("hypothetical")
        && OpaqueStates.rank(finisher.function())
            != null) { // The binder computes these from counts.
      return 0;
    }
    String name = finisher == null ? null : OpaqueStates.aggregate(transition, finisher.function());
    if (name == null) {
      throw OrreryException.notSupported(
          "states of type internal are supported only with the functions of a built-in aggregate");
    }
    List<SqlType> types = parameters.stream().map(Parameter::type).toList();
    return session
        .planner()
        .function(List.of("pg_catalog", name), types, session.planning())
        .function()
        .oid();
  }

  /**
   * The moving mode.
   *
   * @param builtIn the name of the built-in aggregate that the plain mode runs, or null
   */
  private AggregateParts.Moving moving(List<Parameter> parameters, @Nullable String builtIn) {
    SqlType state = state("m", parameters);
    FunctionDef forward = transition("m", "msfunc", "transition", parameters, state);
    FunctionDef inverse = transition("m", "minvfunc", "inverse transition", parameters, state);
    if (forward.isStrict() != inverse.isStrict()) {
      throw invalid(
          "strictness of aggregate's forward and inverse transition functions must match");
    }
    CalledFunction finisher = finisher("m", parameters, state);
    boolean isBuiltIn =
        builtIn != null
            && finisher != null
            && builtIn.equals(OpaqueStates.aggregate(forward, finisher.function()))
            && OpaqueStates.isInverse(inverse);
    if (isOpaque(state) && !isBuiltIn) {
      throw OrreryException.notSupported(
          "moving states of type internal are supported only with the functions of the same"
              + " built-in aggregate");
    }
    return new AggregateParts.Moving(
        forward.oid(),
        inverse.oid(),
        state.oid(),
        bytes("m"),
        text("minitcond"),
        finisher == null ? 0 : finisher.function().oid(),
        isExtra("m"),
        finalModify("m"));
  }

  private FunctionDef transition(
      String mode, String item, String role, List<Parameter> parameters, SqlType state) {
    var arguments = new ArrayList<>(List.of(state));
    // A variadic direct argument stands for the aggregated ones too.
    parameters.stream()
        .skip(Math.max(0, Math.min(directCount, parameters.size() - 1)))
        .forEach(each -> arguments.add(each.type()));
    CalledFunction transition = function(item, arguments);
    if (isVariadic(parameters)
        && parameters.getLast().type() == BuiltinTypes.ANY
        && !transition.function().isVariadic()) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "function %s(%s) must accept VARIADIC ANY to be used in this aggregate",
          transition.function().name(),
          String.join(", ", arguments.stream().map(each -> TypeNames.format(each, -1)).toList()));
    }
    requireResult(role, transition, state);
    if (transition.function().isStrict()
        && text(mode + "initcond") == null
        && (arguments.size() < 2 || !isSame(arguments.get(1), state))) {
      throw invalid(
          "must not omit initial value when transition function is strict and transition type is"
              + " not compatible with input type");
    }
    return transition.function();
  }

  /** Whether an input's value can be the first state as it is. */
  private boolean isSame(SqlType input, SqlType state) {
    CastDef cast = session.catalog().functions().cast(input.base(), state.base());
    return input.base() == state.base() || (cast != null && cast.method() == CastDef.Method.BINARY);
  }

  private int bytes(String mode) {
    String bytes = text(mode + "sspace");
    if (bytes != null && !bytes.matches("[0-9]{1,9}")) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "%ssspace requires an integer value", mode);
    }
    return bytes == null ? 0 : Integer.parseInt(bytes);
  }

  private boolean isExtra(String mode) {
    return isSet(mode + "finalfunc_extra");
  }

  private static boolean isVariadic(List<Parameter> parameters) {
    return !parameters.isEmpty() && parameters.getLast().mode() == 'v';
  }

  private boolean isSet(String item) {
    return items.containsKey(item) && !"false".equals(text(item));
  }

  /** A supposed row has the types of the rows that it is supposed among. */
  private void checkHypothetical(List<Parameter> parameters) {
    if (directCount < 0) {
      throw invalid("only ordered-set aggregates can be hypothetical");
    }
    List<SqlType> types = parameters.stream().map(Parameter::type).toList();
    List<SqlType> aggregated = types.subList(directCount, types.size());
    if (aggregated.size() > directCount
        || !aggregated.equals(types.subList(directCount - aggregated.size(), directCount))) {
      throw invalid(
          "a hypothetical-set aggregate must have direct arguments matching its aggregated"
              + " arguments");
    }
  }

  private char finalModify(String mode) {
    String modify = text(mode + "finalfunc_modify");
    return switch (modify) {
      case null -> directCount < 0 ? 'r' : 'w';
      case "read_only" -> 'r';
      case "shareable" -> 's';
      case "read_write" -> 'w';
      default ->
          throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "parameter \"%sfinalfunc_modify\" must be READ_ONLY, SHAREABLE, or READ_WRITE",
              mode);
    };
  }

  private SqlType result(String mode, List<Parameter> parameters, SqlType state) {
    CalledFunction finisher = finisher(mode, parameters, state);
    return finisher == null ? state : finisher.type();
  }

  private @Nullable CalledFunction finisher(
      String mode, List<Parameter> parameters, SqlType state) {
    if (!items.containsKey(mode + "finalfunc")) {
      return null;
    }
    var arguments = new ArrayList<>(List.of(state));
    parameters.stream()
        .limit(isExtra(mode) ? parameters.size() : Math.max(0, directCount))
        .forEach(each -> arguments.add(each.type()));
    CalledFunction function = function(mode + "finalfunc", arguments);
    if (isExtra(mode) && function.function().isStrict()) {
      throw invalid("final function with extra arguments must not be declared STRICT");
    }
    return function;
  }

  private CalledFunction function(String item, List<SqlType> arguments) {
    TypeName name = typeName(item);
    String text = text(item);
    if (text == null) {
      throw invalid("aggregate " + item + " must be the name of a function");
    }
    CalledFunction found =
        session
            .planner()
            .function(
                name == null ? List.of(text) : name.names(),
                arguments.stream().map(SqlType::base).toList(),
                session.planning());
    if (found.function().kind() != 'f') {
      throw OrreryException.of(
          SqlState.UNDEFINED_FUNCTION,
          "function %s(%s) does not exist",
          text,
          String.join(", ", arguments.stream().map(each -> TypeNames.format(each, -1)).toList()));
    }
    if (found.function().returnsSet()) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH, "function %s returns a set", found.function().name());
    }
    session.permissions().requireExecute(found.function());
    return found;
  }

  private static void requireResult(String role, CalledFunction function, SqlType state) {
    if (function.type() != state.base()) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "return type of %s function %s is not %s",
          role,
          function.function().name(),
          TypeNames.format(state, -1));
    }
  }

  private int sortOperator(List<Parameter> parameters) {
    DefinitionItem item = items.get("sortop");
    OperatorName name = item == null ? null : item.operator();
    if (name == null) {
      return 0;
    }
    if (parameters.size() != 1) {
      throw invalid("sort operator can only be specified for single-argument aggregates");
    }
    SqlType type = parameters.getFirst().type();
    for (OperatorDef operator : session.catalog().functions().operators(name.symbol())) {
      if (operator.left() == type && operator.right() == type) {
        return operator.oid();
      }
    }
    String shown = TypeNames.format(type, -1);
    throw OrreryException.of(
        SqlState.UNDEFINED_FUNCTION,
        "operator does not exist: %s %s %s",
        shown,
        name.symbol(),
        shown);
  }
}
