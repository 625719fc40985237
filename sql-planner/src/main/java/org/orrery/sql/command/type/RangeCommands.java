package org.orrery.sql.command.type;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.RoutineEntry.Parameter;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TypeFinder;

/**
 * CREATE TYPE … AS RANGE: the range type, its multirange type and the functions that make their
 * values.
 */
public final class RangeCommands {
  private static final Set<String> ITEMS =
      Set.of(
          "subtype",
          "subtype_opclass",
          "collation",
          "canonical",
          "subtype_diff",
          "multirange_type_name");

  private final SessionAccess session;
  private final TypeCommands types;

  public RangeCommands(SessionAccess session) {
    this.session = session;
    this.types = new TypeCommands(session);
  }

  /** Makes the types; the tag. */
  public String create(DdlStatement.DefineType create) {
    SchemaEntry schema = Names.creationSchema(session, create.name());
    TypeEntry range = types.blank(schema, create.name().name());
    var options = new TypeOptions(session, create.definition());
    for (String item : options.names()) {
      if (!ITEMS.contains(item)) {
        throw OrreryException.of(
            SqlState.SYNTAX_ERROR, "type attribute \"%s\" not recognized", item);
      }
    }
    SqlType subtype = subtype(options);
    int operatorClass = operatorClass(options, subtype);
    int collation = collation(options, subtype);
    if (options.name("canonical") != null) {
      throw OrreryException.of(
              SqlState.INVALID_OBJECT_DEFINITION,
              "cannot specify a canonical function without a pre-created shell type")
          .withHint(
              "Create the type as a shell type, then create its canonicalization function, then do"
                  + " a full CREATE TYPE.");
    }
    int difference = difference(options, subtype);
    TypeEntry multirange = multirange(options, schema, range.name());
    session.apply(
        new CatalogChange(session.catalog())
            .dependOn(schema)
            .put(
                range.with(
                    new TypeEntry.Range(
                        subtype.oid(), multirange.oid(), collation, operatorClass, difference)))
            .put(multirange.with(new TypeEntry.Multirange(range.oid()))));
    addConstructors(range, multirange, subtype);
    return "CREATE TYPE";
  }

  private SqlType subtype(TypeOptions options) {
    SqlType subtype = options.type("subtype");
    if (subtype == null) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "type attribute \"subtype\" is required");
    }
    if (subtype.variety() == SqlType.Variety.PSEUDO) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH, "range subtype cannot be %s", TypeNames.format(subtype, -1));
    }
    TypeFinder.use(session, subtype);
    return subtype;
  }

  private int operatorClass(TypeOptions options, SqlType subtype) {
    var classes = new OperatorClasses();
    int usual = classes.find("btree", null, subtype.base());
    QualifiedName named = options.name("subtype_opclass");
    var made =
        named == null
            ? OperatorClasses.madeForKeys(session.catalog(), subtype.base())
            : OperatorClasses.made(session.catalog(), session.searchPath(), "btree", named);
    if (made != null && made.typeOid() == subtype.base().oid()) {
      if (!OperatorClasses.hasOrderOfType(session.catalog(), made)) {
        throw otherOrder();
      }
      return made.oid();
    }
    if (named != null && !classes.exists("btree", named.name())) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "operator class \"%s\" does not exist for access method \"btree\"",
          named.name());
    }
    int found = named == null ? usual : classes.find("btree", named.name(), subtype.base());
    if (found == 0 && named != null) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "operator class \"%s\" does not accept data type %s",
          named.name(),
          TypeNames.format(subtype, -1));
    }
    if (found == 0) {
      throw OrreryException.of(
              SqlState.UNDEFINED_OBJECT,
              "data type %s has no default operator class for access method \"btree\"",
              TypeNames.format(subtype, -1))
          .withHint(
              "You must specify an operator class for the range type or define a default operator"
                  + " class for the subtype.");
    }
    if (found != usual && subtype.base().category() != 'S') {
      throw otherOrder();
    }
    return found;
  }

  private static OrreryException otherOrder() {
    return OrreryException.notSupported(
        "ranges in another order than that of their subtype are not supported");
  }

  private int collation(TypeOptions options, SqlType subtype) {
    QualifiedName named = options.name("collation");
    if (Objects.requireNonNullElse(subtype.base().element(), subtype).category() != 'S') {
      if (named != null) {
        throw OrreryException.of(
            SqlState.WRONG_OBJECT_TYPE,
            "range collation specified but subtype does not support collation");
      }
      return 0;
    }
    int oid =
        named == null
            ? CollationEntry.DEFAULT_OID
            : TextObjects.COLLATIONS
                .require(session.catalog(), session.searchPath(), named.parts())
                .oid();
    if (!ColumnCollations.of(session.catalog(), oid).isBytewise()) {
      throw OrreryException.notSupported("ranges with collations of languages are not supported");
    }
    return oid;
  }

  private static int difference(TypeOptions options, SqlType subtype) {
    FunctionDef function =
        options.function("subtype_diff", List.of(subtype.base(), subtype.base()));
    if (function == null) {
      return 0;
    }
    String fault =
        function.returnType() != BuiltinTypes.FLOAT8
            ? "return type double precision"
            : function.volatility() != Volatility.IMMUTABLE ? "be immutable" : null;
    if (fault != null) {
      String type = TypeNames.format(subtype, -1);
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION,
          "range subtype diff function %s(%s, %s) must %s",
          function.name(),
          type,
          type,
          fault);
    }
    return function.oid();
  }

  /**
   * The multirange type under the name that is given, or under one made of the range type's name.
   */
  private TypeEntry multirange(TypeOptions options, SchemaEntry schema, String range) {
    QualifiedName named = options.name("multirange_type_name");
    if (named != null) {
      if (named.name().equals(range) && Names.creationSchema(session, named).equals(schema)) {
        throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "type \"%s\" already exists", range);
      }
      return types.blank(Names.creationSchema(session, named), named.name());
    }
    String made =
        range.contains("range") ? range.replaceFirst("range", "multirange") : range + "_multirange";
    String name = made.substring(0, Math.min(made.length(), 63));
    if (session.catalog().type(schema.name(), name) != null) {
      throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "type \"%s\" already exists", name)
          .withDetail("Failed while creating a multirange type for type \"" + range + "\".")
          .withHint(
              "You can manually specify a multirange type name using the \"multirange_type_name\""
                  + " attribute.");
    }
    return types.blank(schema, name);
  }

  private void addConstructors(TypeEntry range, TypeEntry multirange, SqlType subtype) {
    SqlType one = Objects.requireNonNull(session.catalog().type(range.oid()));
    var bound = new Parameter('i', "", subtype, null);
    session.apply(
        new CatalogChange(session.catalog())
            .put(constructor(range, "range_constructor2", bound, bound))
            .put(
                constructor(
                    range,
                    "range_constructor3",
                    bound,
                    bound,
                    new Parameter('i', "", BuiltinTypes.TEXT, null)))
            .put(constructor(multirange, "multirange_constructor0"))
            .put(
                constructor(
                    multirange, "multirange_constructor1", new Parameter('i', "", one, null)))
            .put(
                constructor(
                    multirange,
                    "multirange_constructor2",
                    new Parameter('v', "", Objects.requireNonNull(one.array()), null))));
  }

  private RoutineEntry constructor(TypeEntry type, String source, Parameter... parameters) {
    List<SqlType> inputs = Stream.of(parameters).map(Parameter::type).toList();
    for (RoutineEntry other : session.catalog().routines()) {
      if (other.schemaOid() == type.schemaOid()
          && other.name().equals(type.name())
          && other.inputTypes().equals(inputs)) {
        throw OrreryException.of(
            SqlState.DUPLICATE_FUNCTION,
            "function \"%s\" already exists with same argument types",
            type.name());
      }
    }
    return new RoutineEntry(
        (int) session.tables().catalog().allocateOids(1),
        type.schemaOid(),
        type.name(),
        SystemSchemas.POSTGRES_ROLE,
        false,
        RoutineEntry.INTERNAL,
        0,
        List.of(parameters),
        Objects.requireNonNull(session.catalog().type(type.oid())),
        false,
        Volatility.IMMUTABLE,
        source.startsWith("multi"),
        false,
        false,
        's',
        1,
        0,
        List.of(),
        source,
        null,
        null);
  }
}
