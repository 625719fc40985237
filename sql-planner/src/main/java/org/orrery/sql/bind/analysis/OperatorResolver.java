package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.StoredFunction;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.ast.OperatorName;

/**
 * Finds the operator that a symbol means for its operands, and calls it.
 *
 * @see <a href="https://www.postgresql.org/docs/15/typeconv-oper.html">PostgreSQL, 10.2</a>
 */
public final class OperatorResolver {

  private final Analysis analysis;

  /** Where the operators stand. */
  private final Clause clause;

  /** For where no short function takes the place of its call. */
  public OperatorResolver(Analysis analysis) {
    this(analysis, Clause.CHECK);
  }

  public OperatorResolver(Analysis analysis, Clause clause) {
    this.analysis = analysis;
    this.clause = clause;
  }

  /** An operator with polymorphic types replaced. */
  public record Match(
      OperatorDef operator, @Nullable SqlType left, SqlType right, SqlType result) {}

  /** The operator; {@code left} null for prefix operators. */
  public Match resolve(OperatorName name, @Nullable SqlType left, SqlType right, int position) {
    OperatorDef operator = find(name, left, right, position);
    var actual = new ArrayList<SqlType>();
    var declared = new ArrayList<SqlType>();
    SqlType declaredLeft = operator.left();
    if (left != null && declaredLeft != null) {
      actual.add(left);
      declared.add(declaredLeft);
    }
    actual.add(right);
    declared.add(operator.right());
    List<SqlType> resolved =
        Polymorphism.resolve(
            analysis.coercion, actual, declared, operator.function().returnType(), position);
    return new Match(
        operator,
        left == null ? null : resolved.getFirst(),
        resolved.get(actual.size() - 1),
        resolved.getLast());
  }

  /** The operators that a name may mean, of two with the same types the first in the path. */
  private List<OperatorDef> named(OperatorName name, int position) {
    String symbol = name.symbol();
    if (name.schema().isEmpty()) {
      List<OperatorDef> users = defined(symbol);
      List<OperatorDef> builtin = builtIn(symbol);
      return users.isEmpty() || analysis.searchPath().isOfCatalog()
          ? builtin
          : inPath(builtin, users);
    }
    String schema = StoredFunction.schema(analysis.catalog, name.schema().getLast());
    analysis.names(List.of(schema, symbol), position);
    OperatorDef stored = analysis.functions.operator(StoredFunction.oid(List.of(schema, symbol)));
    if (stored != null) {
      return List.of(stored);
    }
    if (schema.equals("pg_catalog")) {
      return builtIn(symbol);
    }
    List<OperatorDef> named =
        Stream.concat(builtIn(symbol).stream(), defined(symbol).stream())
            .filter(each -> isIn(each, schema))
            .toList();
    if (named.isEmpty()) {
      var qualified = new ArrayList<>(name.schema());
      qualified.add(symbol);
      TypeResolver.requireSchemaOf(qualified, analysis.catalog, position);
    }
    return named;
  }

  /** Users' operators without the shells. */
  private List<OperatorDef> defined(String symbol) {
    return Each.kept(analysis.functions.usersOperators(symbol), each -> !each.isShell());
  }

  private List<OperatorDef> builtIn(String symbol) {
    var usable = new ArrayList<>(analysis.functions.operators(symbol));
    usable.removeIf(each -> !AvailableExtension.isUsable(analysis.catalog, each));
    return usable;
  }

  private List<OperatorDef> inPath(List<OperatorDef> builtin, List<OperatorDef> users) {
    var found = new ArrayList<OperatorDef>();
    for (int schemaOid : analysis.searchPath().withoutTemporary().schemaOids()) {
      if (schemaOid == SystemSchemas.PG_CATALOG) {
        addMissing(
            found,
            builtin.stream()
                .filter(each -> AvailableExtension.ofBuiltIn(each.oid()) == null)
                .toList());
      }
      SchemaEntry schema = analysis.catalog.schema(schemaOid);
      addMissing(
          found,
          users.stream()
              .filter(each -> schema != null && each.schema().equals(schema.name()))
              .toList());
    }
    // The operators of extensions are found from every path, after all that it leads to.
    addMissing(found, builtin);
    return found;
  }

  private static void addMissing(List<OperatorDef> found, List<OperatorDef> more) {
    for (OperatorDef each : more) {
      if (found.stream().noneMatch(known -> types(known).equals(types(each)))) {
        found.add(each);
      }
    }
  }

  private OperatorDef find(OperatorName name, @Nullable SqlType left, SqlType right, int position) {
    List<OperatorDef> named = named(name, position);
    // An unknown operand is first taken to be of the other's type.
    SqlType exactLeft = left == BuiltinTypes.UNKNOWN ? right : left;
    SqlType exactRight = right == BuiltinTypes.UNKNOWN && left != null ? left : right;
    for (OperatorDef operator : named) {
      if (operator.left() == exactLeft && operator.right() == exactRight) {
        return operator;
      }
    }
    List<SqlType> arguments = left == null ? List.of(right) : List.of(left, right);
    List<SqlType> given = bases(arguments);
    var possible = new ArrayList<OperatorDef>();
    for (OperatorDef operator : named) {
      if ((operator.left() == null) == (left == null)
          && analysis.coercion.isPossible(given, bases(types(operator)), Context.IMPLICIT)) {
        possible.add(operator);
      }
    }
    if (possible.isEmpty()) {
      boolean isServers =
          name.schema().isEmpty()
              ? analysis.searchPath().isOfCatalog()
              : name.schema().getLast().equals("pg_catalog");
      // The texts that check keys and bounds mean the comparisons of the type's class.
      OperatorDef ofClass =
          isServers && exactLeft == exactRight
              ? OperatorClasses.comparison(analysis.catalog, name.symbol(), exactRight)
              : null;
      if (ofClass == null) {
        throw undefined(name, left, right, position);
      }
      return ofClass;
    }
    OperatorDef best =
        possible.size() == 1
            ? possible.getFirst()
            : new Candidates(analysis.coercion)
                .select(arguments, possible, OperatorResolver::types, this::isCreated);
    if (best == null) {
      throw OrreryException.of(
              SqlState.AMBIGUOUS_FUNCTION,
              "operator is not unique: %s",
              signature(name, left, right))
          .withHint(
              "Could not choose a best candidate operator."
                  + " You might need to add explicit type casts.")
          .at(position);
    }
    return best;
  }

  private static List<SqlType> bases(List<SqlType> types) {
    return Each.mapped(types, SqlType::base);
  }

  private boolean isCreated(OperatorDef operator) {
    return AvailableExtension.isCreated(
        analysis.catalog, AvailableExtension.ofBuiltIn(operator.oid()));
  }

  /** Whether an operator is in a schema, or of an extension that was created there. */
  private boolean isIn(OperatorDef operator, String schemaName) {
    if (operator.isUsers()) {
      return operator.schema().equals(schemaName);
    }
    SchemaEntry schema = AvailableExtension.schemaOfMember(analysis.catalog, operator.oid());
    // Texts of former releases name the schema that the extension was in then.
    return schema != null
        && (schema.name().equals(schemaName) || analysis.searchPath().isOfCatalog());
  }

  /** The declared types of an operator's operands. */
  public static List<SqlType> types(OperatorDef operator) {
    SqlType left = operator.left();
    return left == null ? List.of(operator.right()) : List.of(left, operator.right());
  }

  private OrreryException undefined(
      OperatorName name, @Nullable SqlType left, SqlType right, int position) {
    if (analysis.functions.usersOperators(name.symbol()).stream()
        .anyMatch(each -> each.isShell() && each.left() == left && each.right() == right)) {
      return OrreryException.of(
              SqlState.UNDEFINED_FUNCTION,
              "operator is only a shell: %s",
              signature(name, left, right))
          .at(position);
    }
    return OrreryException.of(
            SqlState.UNDEFINED_FUNCTION,
            "operator does not exist: %s",
            signature(name, left, right))
        .withHint(
            left == null
                ? "No operator matches the given name and argument type."
                    + " You might need to add an explicit type cast."
                : "No operator matches the given name and argument types."
                    + " You might need to add explicit type casts.")
        .at(position);
  }

  private String signature(OperatorName name, @Nullable SqlType left, SqlType right) {
    String symbol =
        name.schema().isEmpty()
            ? name.symbol()
            : String.join(".", name.schema()) + "." + name.symbol();
    return (left == null ? "" : analysis.typeName(left) + " ")
        + symbol
        + " "
        + analysis.typeName(right);
  }

  /**
   * The operator of two values: a user's for exactly their domains, else the operator of their base
   * types.
   */
  public Match select(OperatorName name, @Nullable Bound left, Bound right, int position) {
    return select(name, left == null ? null : left.declared(), right.declared(), position);
  }

  /** The same for the types that the values are declared with. */
  public Match select(OperatorName name, @Nullable SqlType left, SqlType right, int position) {
    // An operand without a type is first taken for one of the other operand's type.
    SqlType exactLeft = left == BuiltinTypes.UNKNOWN ? right : left;
    SqlType exactRight = left != null && right == BuiltinTypes.UNKNOWN ? left : right;
    boolean isOwn =
        ((exactLeft != null && exactLeft.isConstrained()) || exactRight.isConstrained())
            && !defined(name.symbol()).isEmpty()
            && named(name, position).stream()
                .anyMatch(each -> each.left() == exactLeft && each.right() == exactRight);
    if (isOwn) {
      return resolve(name, exactLeft, exactRight, position);
    }
    try {
      return resolve(name, left == null ? null : left.base(), right.base(), position);
    } catch (OrreryException e) {
      // The message names the domains.
      throw e.state() == SqlState.UNDEFINED_FUNCTION ? undefined(name, left, right, position) : e;
    }
  }

  /** Calls the operator that the operands' types select. */
  public Bound.Value call(OperatorName name, @Nullable Bound left, Bound right, int position) {
    Match match = select(name, left, right, position);
    List<RexNode> operands = operands(match, left, right);
    List<Bound> given = left == null ? List.of(right) : List.of(left, right);
    List<SqlType> inputs = types(match.operator());
    List<SqlType> actual = Each.mapped(given, Bound::type);
    FunctionDef function =
        Polymorphism.withOutputs(
            analysis.coercion, match.operator().function(), actual, inputs, position);
    RexNode inlined =
        match.operator().isUsers()
            ? Inlining.inline(analysis, clause, function, match.result(), operands)
            : null;
    RexNode call =
        inlined == null
            ? analysis.call(function, kind(match.operator()), match.result(), operands)
            : inlined;
    var value = new Bound.Value(call, match.result(), -1, position);
    if (DomainRules.fillsRows(function)) {
      SqlType declared = DomainRules.ofResult(analysis, function, inputs, given);
      Bound.Value filled = value.as(declared);
      return DomainRules.constrained(analysis, filled, filled.declared()).as(filled.declared());
    }
    return match.operator().isUsers() || right.declared().isConstrained()
        ? value.as(DomainRules.ofResult(analysis, function, inputs, given))
        : value;
  }

  /** The operands as an operator takes them. */
  public List<RexNode> operands(Match match, @Nullable Bound left, Bound right) {
    var operands = new ArrayList<RexNode>();
    SqlType leftType = match.left();
    if (left != null && leftType != null) {
      operands.add(analysis.coercion.argument(left, beside(right, left, leftType)));
    }
    operands.add(analysis.coercion.argument(right, beside(left, right, match.right())));
    return operands;
  }

  /**
   * The type that an operand is read as. Beside an int2vector or oidvector, a literal is such a
   * vector too, unless it is written as an array.
   */
  private static SqlType beside(@Nullable Bound other, Bound operand, SqlType resolved) {
    SqlType element = other == null || !other.type().isArray() ? null : other.type().element();
    return other != null
            && element != null
            && element.array() == resolved
            && operand instanceof Bound.Literal(String text, int _)
            && text != null
            && !text.contains("{")
        ? other.type()
        : resolved;
  }

  /** Calcite's name for comparisons, which its rules look for. */
  public static SqlKind kind(OperatorDef operator) {
    if (HashKeys.isGeometric(operator.right())) {
      return SqlKind.OTHER_FUNCTION;
    }
    if (operator.isUsers()
        || operator.left() == null
        || operator.function().returnType() != BuiltinTypes.BOOL) {
      return SqlKind.OTHER_FUNCTION;
    }
    return switch (operator.name()) {
      case "=" -> SqlKind.EQUALS;
      case "<>" -> SqlKind.NOT_EQUALS;
      case "<" -> SqlKind.LESS_THAN;
      case "<=" -> SqlKind.LESS_THAN_OR_EQUAL;
      case ">" -> SqlKind.GREATER_THAN;
      case ">=" -> SqlKind.GREATER_THAN_OR_EQUAL;
      default -> SqlKind.OTHER_FUNCTION;
    };
  }

  /** Whether arrays and rows can compare the values of a type that they hold. */
  boolean comparesInside(String symbol, SqlType part) {
    return part.variety() != SqlType.Variety.BASE
        || onType(symbol, part) != null
        || OperatorClasses.madeForKeys(analysis.catalog, part) != null;
  }

  /** The operator of a symbol on two values of a type, or null. */
  @Nullable OperatorDef onType(String symbol, SqlType type) {
    SqlType element = type.isArray() ? type.element() : null;
    if ((element != null && !comparesInside(symbol, element))
        || !Each.all(type.attributes(), field -> comparesInside(symbol, field.type()))) {
      return null;
    }
    if (HashKeys.isGeometric(type)) {
      // Their operators compare areas or lengths, which is no order of the shapes.
      return null;
    }
    OperatorDef indirect = null;
    for (OperatorDef operator : builtIn(OperatorDef.comparing(symbol, type))) {
      if (operator.left() == type && operator.right() == type) {
        return operator;
      }
      if (operator.left() == operator.right()
          && operator.left() != null
          && isSortedAs(type, operator.right())) {
        indirect = operator;
      }
    }
    return indirect;
  }

  private static boolean isSortedAs(SqlType type, SqlType sorted) {
    return ((type == BuiltinTypes.VARCHAR || type == BuiltinTypes.PG_NODE_TREE)
            && sorted == BuiltinTypes.TEXT)
        || (type.isArray() && sorted == BuiltinTypes.ANYARRAY)
        || (type.variety() == SqlType.Variety.ENUM && sorted == BuiltinTypes.ANYENUM)
        || (type.variety() == SqlType.Variety.RANGE && sorted == BuiltinTypes.ANYRANGE)
        || (type.variety() == SqlType.Variety.MULTIRANGE && sorted == BuiltinTypes.ANYMULTIRANGE)
        || (type.variety() == SqlType.Variety.COMPOSITE && sorted == BuiltinTypes.RECORD)
        || (type == BuiltinTypes.CIDR && sorted == BuiltinTypes.INET)
        || (type.name().startsWith("reg") && sorted == BuiltinTypes.OID);
  }

  /** Requires that values of a type can be sorted. */
  public void requireOrdering(SqlType type, int position) {
    if (onType("<", type) == null && UsersOrder.of(analysis, type, SqlKind.LESS_THAN) == null) {
      throw OrreryException.of(
              SqlState.UNDEFINED_FUNCTION,
              "could not identify an ordering operator for type %s",
              TypeNames.format(type, -1))
          .withHint("Use an explicit ordering operator or modify the query.")
          .at(position);
    }
  }

  /** Requires that values of a type can be grouped. */
  public void requireEquality(SqlType type, int position) {
    if (type != BuiltinTypes.UNKNOWN
        && onType("=", type) == null
        && UsersOrder.of(analysis, type, SqlKind.EQUALS) == null) {
      throw OrreryException.of(
              SqlState.UNDEFINED_FUNCTION,
              "could not identify an equality operator for type %s",
              TypeNames.format(type, -1))
          .at(position);
    }
  }
}
