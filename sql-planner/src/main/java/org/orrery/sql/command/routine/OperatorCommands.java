package org.orrery.sql.command.routine;

import static org.orrery.sql.command.routine.RoutineDeclaration.invalid;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Cascade;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogKeys;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.OperatorEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.command.role.Ownership;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.DdlStatement.CreateOperator;
import org.orrery.sql.parser.ast.DdlStatement.DefinitionItem;
import org.orrery.sql.parser.ast.DdlStatement.Drop;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.pgcatalog.UncallableFunctions;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;
import org.orrery.sql.pgcatalog.text.OperatorText;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TemporaryTables;
import org.orrery.storage.api.CatalogObject;

/** CREATE, ALTER and DROP OPERATOR. */
public final class OperatorCommands {

  private static final int INTERNAL = BuiltinTypes.INTERNAL.oid();

  private static final List<Integer> RESTRICTION_ARGUMENTS =
      List.of(INTERNAL, BuiltinTypes.OID.oid(), INTERNAL, BuiltinTypes.INT4.oid());

  private static final List<Integer> JOIN_ARGUMENTS =
      List.of(INTERNAL, BuiltinTypes.OID.oid(), INTERNAL, BuiltinTypes.INT2.oid(), INTERNAL);

  private final SessionAccess session;

  public OperatorCommands(SessionAccess session) {
    this.session = session;
  }

  private static OperatorEntry entry(CatalogValue catalog, OperatorDef operator) {
    var key = new CatalogObject.Key(CatalogKeys.OPERATOR, operator.oid());
    return (OperatorEntry) Objects.requireNonNull(catalog.entry(key), "an operator without entry");
  }

  // ---- CREATE

  /** CREATE OPERATOR; its tag. */
  public String create(CreateOperator create) {
    SchemaEntry schema = Names.creationSchema(session, create.name());
    Map<String, DefinitionItem> items = items(create);
    SqlType left = operand(items.get("leftarg"));
    SqlType right = operand(items.get("rightarg"));
    DefinitionItem called = items.getOrDefault("function", items.get("procedure"));
    if (called == null || called.type() == null) {
      throw invalid("operator function must be specified");
    }
    if (right == null) {
      throw left == null
          ? invalid("operator argument types must be specified")
          : invalid("operator right argument type must be specified")
              .withDetail("Postfix operators are not supported.");
    }
    if (left == null) {
      requireBinary(items);
    }
    FunctionDef function =
        function(called.type().names(), left == null ? List.of(right) : List.of(left, right));
    session.permissions().requireExecute(function);
    String symbol = create.name().name();
    if (function.returnType() != BuiltinTypes.BOOL) {
      requireBoolean(items);
    }
    if (symbol.equals(symbol(items.get("negator")))) {
      throw invalid("operator cannot be its own negator or sort operator");
    }
    OperatorDef shell = find(schema.name(), symbol, left, right);
    if (shell != null && !shell.isShell()) {
      throw OrreryException.of(SqlState.DUPLICATE_FUNCTION, "operator %s already exists", symbol);
    }
    if (shell != null) {
      session.permissions().requireOwner(SecuredObject.of(entry(session.catalog(), shell)));
    }
    var operator =
        new OperatorEntry(
            shell != null ? shell.oid() : (int) session.tables().catalog().allocateOids(1),
            schema.oid(),
            symbol,
            session.currentRole().oid(),
            left == null ? 0 : left.oid(),
            right.oid(),
            function.oid(),
            symbol(items.get("commutator")),
            symbol(items.get("negator")),
            estimator(items.get("restrict")),
            estimator(items.get("join")),
            isSet(items.get("merges")),
            isSet(items.get("hashes")));
    session.apply(new CatalogChange(session.catalog()).dependOn(schema).put(operator));
    if (left != null) {
      reserve(items.get("commutator"), right, left);
    }
    reserve(items.get("negator"), left, right);
    return "CREATE OPERATOR";
  }

  /** Makes a shell for a commutator or negator that does not exist yet. */
  private void reserve(@Nullable DefinitionItem item, @Nullable SqlType left, SqlType right) {
    OperatorName name = item == null ? null : item.operator();
    if (item == null || name == null) {
      return;
    }
    var parts = new ArrayList<>(name.schema());
    parts.add(name.symbol());
    var qualified = new QualifiedName(parts, item.position());
    Names.requireUsage(session, qualified.schema());
    if (find(qualified.schema(), name.symbol(), left, right) == null) {
      SchemaEntry schema = Names.creationSchema(session, qualified);
      var shell =
          new OperatorEntry(
              (int) session.tables().catalog().allocateOids(1),
              schema.oid(),
              name.symbol(),
              session.currentRole().oid(),
              left == null ? 0 : left.oid(),
              right.oid(),
              0,
              "",
              "",
              0,
              0,
              false,
              false);
      session.apply(new CatalogChange(session.catalog()).dependOn(schema).put(shell));
    }
  }

  private Map<String, DefinitionItem> items(CreateOperator create) {
    var items = new HashMap<String, DefinitionItem>();
    for (DefinitionItem item : create.definition()) {
      switch (item.name()) {
        // Former versions named the operators of merge joins.
        case "sort1", "sort2", "ltcmp", "gtcmp" ->
            items.put("merges", new DefinitionItem("merges", null, null, null, item.position()));
        case "leftarg",
            "rightarg",
            "function",
            "procedure",
            "commutator",
            "negator",
            "restrict",
            "join",
            "hashes",
            "merges" ->
            items.put(item.name(), item);
        default ->
            session.notice(
                Notice.warning(
                    SqlState.SYNTAX_ERROR,
                    "operator attribute \"" + item.name() + "\" not recognized"));
      }
    }
    return items;
  }

  private static void requireBoolean(Map<String, DefinitionItem> items) {
    Map<String, String> ofConditions =
        Map.of(
            "negator",
            "have negators",
            "restrict",
            "have restriction selectivity",
            "join",
            "have join selectivity",
            "merges",
            "merge join",
            "hashes",
            "hash");
    for (String item : List.of("negator", "restrict", "join", "merges", "hashes")) {
      if (items.containsKey(item)) {
        throw invalid("only boolean operators can " + ofConditions.get(item));
      }
    }
  }

  private static void requireBinary(Map<String, DefinitionItem> items) {
    Map<String, String> ofTwo =
        Map.of(
            "commutator", "have commutators",
            "join", "have join selectivity",
            "merges", "merge join",
            "hashes", "hash");
    for (String item : List.of("commutator", "join", "merges", "hashes")) {
      if (items.containsKey(item)) {
        throw invalid("only binary operators can " + ofTwo.get(item));
      }
    }
  }

  private @Nullable SqlType operand(@Nullable DefinitionItem item) {
    TypeName type = item == null ? null : item.type();
    if (type == null) {
      return null;
    }
    if (type.setOf()) {
      throw invalid("SETOF type not allowed for operator argument");
    }
    return RoutineDeclaration.type(type, session);
  }

  private FunctionDef function(List<String> name, List<SqlType> types) {
    String schema = name.size() > 1 ? name.get(name.size() - 2) : null;
    Names.requireUsage(session, schema);
    for (FunctionDef each :
        SqlNames.functions(session.catalog(), session.searchPath(), schema, name.getLast())) {
      if (each.kind() != 'p' && session.catalog().signature(each).equals(types)) {
        return each;
      }
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_FUNCTION,
        "function %s(%s) does not exist",
        String.join(".", name),
        String.join(", ", types.stream().map(each -> TypeNames.format(each, -1)).toList()));
  }

  /** An estimator of how many rows are left, which PostgreSQL's planner would call. */
  private int estimator(@Nullable DefinitionItem item) {
    TypeName name = item == null ? null : item.type();
    if (item == null || name == null) {
      return 0;
    }
    List<FunctionDef> found = session.catalog().functionsNamed(name.name());
    boolean isRestriction = "restrict".equals(item.name());
    int internal =
        UncallableFunctions.oid(
            name.name(), isRestriction ? RESTRICTION_ARGUMENTS : JOIN_ARGUMENTS);
    if (found.isEmpty() && internal == 0) {
      throw OrreryException.of(
          SqlState.UNDEFINED_FUNCTION,
          "function %s(internal, oid, internal, %s) does not exist",
          name.name(),
          isRestriction ? "integer" : "smallint, internal");
    }
    return found.isEmpty() ? internal : found.getFirst().oid();
  }

  private static String symbol(@Nullable DefinitionItem item) {
    OperatorName name = item == null ? null : item.operator();
    return name == null ? "" : name.symbol();
  }

  private static boolean isSet(@Nullable DefinitionItem item) {
    TypeName word = item == null ? null : item.type();
    String value = item == null ? "false" : word == null ? item.text() : word.name();
    return value == null || value.equals("true") || value.equals("on") || value.equals("1");
  }

  // ---- the others

  /** DROP OPERATOR; its tag. */
  public String drop(Drop drop) {
    var named = new LinkedHashSet<CatalogEntry>();
    for (ObjectReference reference : drop.objects()) {
      OperatorEntry operator = find(reference, drop.ifExists(), true);
      if (operator != null) {
        session
            .permissions()
            .requireDropper(
                SecuredObject.of(operator).as(drop.kind(), reference.name()), operator.schemaOid());
        named.add(operator);
      }
    }
    new Drops(session).dropEntries(named, drop.cascade());
    return "DROP OPERATOR";
  }

  /** SET (RESTRICT = …, JOIN = …); its tag. */
  public String alter(AlterStatement.AlterOperator alter) {
    OperatorEntry operator = existing(alter.object());
    int restriction = operator.restriction();
    int join = operator.join();
    for (DefinitionItem item : alter.definition()) {
      switch (item.name()) {
        case "restrict" -> restriction = estimator(item);
        case "join" -> join = estimator(item);
        case "leftarg",
            "rightarg",
            "function",
            "procedure",
            "commutator",
            "negator",
            "hashes",
            "merges" ->
            throw OrreryException.of(
                SqlState.SYNTAX_ERROR, "operator attribute \"%s\" cannot be changed", item.name());
        default ->
            throw OrreryException.of(
                SqlState.SYNTAX_ERROR, "operator attribute \"%s\" not recognized", item.name());
      }
    }
    session.permissions().requireOwner(SecuredObject.of(operator));
    if (operator.left() == 0 && join != 0) {
      throw invalid("only binary operators can have join selectivity");
    }
    session.put(operator.withEstimators(restriction, join));
    return "ALTER OPERATOR";
  }

  /** OWNER TO; its tag. */
  public String changeOwner(AlterStatement.ChangeOwner change) {
    var ownership = new Ownership(session);
    OperatorDef named = named(change.object(), false);
    if (named == null
        || !ownership.giveMember(
            change.kind(),
            ObjectAddress.of(SystemClasses.PG_OPERATOR, named.oid()),
            named.name(),
            change.newOwner())) {
      ownership.give(existing(change.object()), change.newOwner());
    }
    return "ALTER OPERATOR";
  }

  /** SET SCHEMA; its tag. */
  public String setSchema(AlterStatement.SetSchema set) {
    OperatorEntry operator = existing(set.object());
    session.permissions().requireOwner(SecuredObject.of(operator));
    SchemaEntry schema = TemporaryTables.moveSchema(session, operator.schemaOid(), set.newSchema());
    if (schema.oid() != operator.schemaOid()) {
      SqlType right = Objects.requireNonNull(session.catalog().type(operator.right()));
      SqlType left = operator.left() == 0 ? null : session.catalog().type(operator.left());
      if (find(schema.name(), operator.name(), left, right) != null) {
        throw OrreryException.of(
            SqlState.DUPLICATE_FUNCTION,
            "operator %s already exists in schema \"%s\"",
            operator.name(),
            schema.name());
      }
      session.apply(
          new CatalogChange(session.catalog())
              .dependOn(schema)
              .put(operator.with(schema.oid(), operator.ownerOid())));
    }
    return "ALTER OPERATOR";
  }

  /** The user's operator that a command changes. */
  public OperatorEntry existing(ObjectReference reference) {
    return Objects.requireNonNull(find(reference, false, false), "a missing operator was no error");
  }

  private @Nullable OperatorDef find(
      @Nullable String schema, String symbol, @Nullable SqlType left, SqlType right) {
    var types = new ArrayList<@Nullable SqlType>();
    types.add(left);
    types.add(right);
    var operators = new OperatorText(session.catalog(), session.searchPath());
    SchemaEntry meant =
        schema == null ? null : session.searchPath().schema(session.catalog(), schema);
    OperatorDef found = operators.find(meant == null ? schema : meant.name(), symbol, types);
    return found != null && operators.exists(found) ? found : null;
  }

  /**
   * The operator that a command names; its operands' types are said there.
   *
   * @throws OrreryException {@code 42883} when there is none
   */
  private @Nullable OperatorDef named(ObjectReference reference, boolean isOptional) {
    QualifiedName name = reference.name();
    List<SqlType> types =
        Objects.requireNonNull(reference.argumentTypes()).stream()
            .map(each -> RoutineDeclaration.type(each, session))
            .toList();
    SqlType left = types.size() == 1 ? null : types.getFirst();
    Names.requireUsage(session, name.schema());
    OperatorDef operator = find(name.schema(), name.name(), left, types.getLast());
    if (operator == null) {
      if (!isOptional) {
        throw OrreryException.of(
            SqlState.UNDEFINED_FUNCTION,
            "operator does not exist: %s%s %s",
            left == null ? "" : TypeNames.format(left, -1) + " ",
            name.display(),
            TypeNames.format(types.getLast(), -1));
      }
      session.notice(Notice.notice("operator " + name.display() + " does not exist, skipping"));
    }
    return operator;
  }

  /** The same as an entry; {@code 2BP01} or {@code 0A000} for PostgreSQL's own. */
  private @Nullable OperatorEntry find(
      ObjectReference reference, boolean isOptional, boolean isDropped) {
    OperatorDef operator = named(reference, isOptional);
    if (operator == null) {
      return null;
    }
    if (!operator.isUsers()) {
      if (!session.currentRole().isSuperuser()) {
        throw OrreryException.of(
            SqlState.INSUFFICIENT_PRIVILEGE, "must be owner of operator %s", operator.name());
      }
      if (!isDropped) {
        throw OrreryException.notSupported("changing a built-in operator is not supported");
      }
      AvailableExtension extension = AvailableExtension.ofBuiltIn(operator.oid());
      if (extension != null) {
        throw Cascade.required(
            new ObjectDescriptions(session)
                .of(ObjectAddress.of(SystemClasses.PG_OPERATOR, operator.oid())),
            "extension " + extension.sqlName());
      }
      throw Cascade.builtIn(
          "operator "
              + new OperatorText(session.catalog(), session.searchPath()).signature(operator));
    }
    return entry(session.catalog(), operator);
  }
}
