package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.IdentifierList;
import org.orrery.data.form.NamedType;
import org.orrery.data.form.ObjectNames;
import org.orrery.data.form.QuotedNames;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.TypeResolver;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ClusterNames;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.TextObjectEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.UncallableFunctions;
import org.orrery.sql.pgcatalog.text.OperatorText;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;

/**
 * Names of catalog objects for the {@code reg…} types: qualified when the search path does not find
 * them.
 */
final class CatalogNames implements ObjectNames {

  private final Supplier<? extends Catalog> catalogs;
  private final Supplier<SearchPath> paths;
  private final Supplier<Permissions> permissions;
  private final BooleanSupplier quotesAll;

  CatalogNames(
      Supplier<? extends Catalog> catalogs,
      Supplier<SearchPath> paths,
      Supplier<Permissions> permissions,
      BooleanSupplier quotesAll) {
    this.quotesAll = quotesAll;
    this.catalogs = catalogs;
    this.paths = paths;
    this.permissions = permissions;
  }

  /** Refuses a name in a schema that is not there, {@code 3F000}, or not for the role. */
  private void requireSchemaOf(Catalog catalog, List<String> name) {
    if (name.size() > 1) {
      String schemaName = name.get(name.size() - 2);
      SchemaEntry schema = paths.get().schema(catalog, schemaName);
      if (schema == null) {
        throw SchemaEntry.undefined(schemaName);
      }
      permissions.get().require(SecuredObject.of(schema), Privilege.USAGE.bit());
    }
  }

  @Override
  public boolean quotesAll() {
    return quotesAll.getAsBoolean();
  }

  @Override
  public @Nullable String nameOf(NamedType regType, long oid) {
    return QuotedNames.shown(this, () -> name(regType, oid));
  }

  private @Nullable String name(NamedType regType, long oid) {
    Catalog catalog = catalogs.get();
    int number = (int) oid;
    return switch (regType.name()) {
      case "regclass" -> relationName(catalog, number);
      case "regtype" -> {
        SqlType type = catalog.type(number);
        yield type == null ? null : SqlNames.type(catalog, paths.get(), type);
      }
      case "regproc", "regprocedure" -> functionName(catalog, number, regType.name());
      case "regoper", "regoperator" -> {
        OperatorDef operator = catalog.functions().operator(number);
        var text = new OperatorText(catalog, paths.get());
        yield operator == null
            ? null
            : regType == BuiltinTypes.REGOPER ? text.shortest(operator) : text.signature(operator);
      }
      case "regnamespace" -> {
        SchemaEntry schema = catalog.schema(number);
        yield schema == null ? null : Deparser.identifier(schema.name());
      }
      case "regrole" -> roleName(catalog, number);
      default -> {
        TextObjects<?> sort = TextObjects.namedBy(regType.name());
        yield sort == null ? null : sort.sqlName(catalog, paths.get(), number);
      }
    };
  }

  private @Nullable String relationName(Catalog catalog, int oid) {
    Relation relation = catalog.relation(oid);
    if (relation != null) {
      boolean isVisible = relation.equals(paths.get().relation(catalog, relation.name()));
      return qualified(catalog, relation.schemaOid(), relation.name(), isVisible);
    }
    IndexEntry index = catalog.index(oid);
    if (index != null) {
      return relationName(catalog, index.schemaOid(), index.name());
    }
    for (TypeEntry type : catalog.definedTypes()) {
      if (oid != 0 && relationOid(type) == oid) {
        return relationName(catalog, type.schemaOid(), type.name());
      }
    }
    return null;
  }

  private String relationName(Catalog catalog, int schemaOid, String name) {
    return qualified(catalog, schemaOid, name, paths.get().schemaOids().contains(schemaOid));
  }

  private static @Nullable String roleName(Catalog catalog, int oid) {
    RoleEntry role = catalog.role(oid);
    return role == null ? null : Deparser.identifier(role.name());
  }

  private @Nullable String functionName(Catalog catalog, int oid, String regType) {
    FunctionDef function = catalog.functions().function(oid);
    if (function == null) {
      String bare = UncallableFunctions.name(oid);
      String name = bare == null ? null : Deparser.identifier(bare);
      return name == null || regType.equals("regproc")
          ? name
          : UncallableFunctions.argumentTypes(oid).stream()
              .map(type -> Objects.requireNonNullElse(nameOf(BuiltinTypes.REGTYPE, type), "???"))
              .collect(Collectors.joining(",", name + "(", ")"));
    }
    if (regType.equals("regproc")) {
      long namesakes = named(catalog, List.of(function.name())).size();
      return namesakes > 1 || !isVisible(catalog, function)
          ? Deparser.identifier(AvailableExtension.schemaOf(catalog, function))
              + "."
              + Deparser.identifier(function.name())
          : Deparser.identifier(function.name());
    }
    List<String> types =
        catalog.signature(function).stream()
            .map(t -> SqlNames.type(catalog, paths.get(), t))
            .toList();
    String schema =
        isVisible(catalog, function)
            ? ""
            : Deparser.identifier(AvailableExtension.schemaOf(catalog, function)) + ".";
    return schema + Deparser.identifier(function.name()) + "(" + String.join(",", types) + ")";
  }

  private boolean isVisible(Catalog catalog, FunctionDef function) {
    return catalog.schema(AvailableExtension.schemaOf(catalog, function)) == null
        || SqlNames.isVisible(catalog, paths.get().withoutTemporary(), function);
  }

  private static String qualified(Catalog catalog, int schemaOid, String name, boolean isVisible) {
    SchemaEntry schema = catalog.schema(schemaOid);
    String quoted = Deparser.identifier(name);
    return isVisible || schema == null ? quoted : Deparser.identifier(schema.name()) + "." + quoted;
  }

  @Override
  public long oidOf(NamedType regType, String name) {
    Catalog catalog = catalogs.get();
    if (regType == BuiltinTypes.REGTYPE) {
      return typeOid(catalog, name);
    }
    if (regType == BuiltinTypes.REGPROCEDURE) {
      return procedureOid(catalog, name);
    }
    if (regType == BuiltinTypes.REGOPER || regType == BuiltinTypes.REGOPERATOR) {
      return operatorOid(catalog, name, regType == BuiltinTypes.REGOPERATOR);
    }
    List<String> parts = ClusterNames.identifier(catalog, split(name));
    if (parts.size() > 1
        && (regType == BuiltinTypes.REGROLE || regType == BuiltinTypes.REGNAMESPACE)) {
      throw invalidName();
    }
    requireSchemaOf(catalog, parts);
    return switch (regType.name()) {
      case "regclass" -> Integer.toUnsignedLong(relationOid(catalog, parts));
      case "regproc" -> functionOid(catalog, parts);
      case "regnamespace" -> {
        SchemaEntry schema = catalog.schema(parts.getLast());
        yield schema == null ? 0 : Integer.toUnsignedLong(schema.oid());
      }
      case "regrole" -> {
        RoleEntry role = catalog.role(parts.getLast());
        yield role == null ? 0 : Integer.toUnsignedLong(role.oid());
      }
      default -> {
        TextObjects<?> sort = TextObjects.namedBy(regType.name());
        TextObjectEntry found = sort == null ? null : sort.find(catalog, paths.get(), parts);
        yield found == null ? 0 : Integer.toUnsignedLong(found.oid());
      }
    };
  }

  private static List<String> split(String name) {
    List<String> parts = IdentifierList.splitQualified(name);
    if (parts == null || parts.isEmpty()) {
      throw invalidName();
    } else if (parts.size() > 3) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR,
          "improper qualified name (too many dotted names): %s",
          String.join(".", parts));
    }
    return parts;
  }

  private static OrreryException invalidName() {
    return OrreryException.of(SqlState.INVALID_NAME, "invalid name syntax");
  }

  private int relationOid(Catalog catalog, List<String> parts) {
    String name = parts.getLast();
    if (parts.size() == 1) {
      for (int schemaOid : paths.get().schemaOids()) {
        int oid = relationOid(catalog, schemaOid, name);
        if (oid != 0) {
          return oid;
        }
      }
      return 0;
    }
    SchemaEntry schema = paths.get().schema(catalog, parts.get(parts.size() - 2));
    if (schema == null) {
      return 0;
    }
    return relationOid(catalog, schema.oid(), name);
  }

  private static int relationOid(Catalog catalog, int schemaOid, String name) {
    Relation relation = catalog.relation(schemaOid, name);
    if (relation != null) {
      return relation.oid();
    }
    IndexEntry index = catalog.index(schemaOid, name);
    if (index != null) {
      return index.oid();
    }
    for (TypeEntry type : catalog.definedTypes()) {
      if (type.schemaOid() == schemaOid && type.name().equals(name)) {
        return relationOid(type);
      }
    }
    return 0;
  }

  /** The row of a composite type in {@code pg_class}; 0 for other types. */
  private static int relationOid(TypeEntry type) {
    return type.definition() instanceof TypeEntry.Composite composite ? composite.relationOid() : 0;
  }

  /** Whether a name, with a schema or by the search path, leads to a function of that name. */
  private List<FunctionDef> named(Catalog catalog, List<String> parts) {
    String schema = parts.size() == 1 ? null : parts.get(parts.size() - 2);
    return SqlNames.functions(catalog, paths.get(), schema, parts.getLast());
  }

  private long functionOid(Catalog catalog, List<String> parts) {
    List<FunctionDef> functions = named(catalog, parts);
    if (functions.size() > 1) {
      throw OrreryException.of(
          SqlState.AMBIGUOUS_FUNCTION,
          "more than one function named \"%s\"",
          String.join(".", parts));
    }
    return functions.isEmpty()
        ? UncallableFunctions.oid(parts.getLast())
        : Integer.toUnsignedLong(functions.getFirst().oid());
  }

  /** An operator by symbol, and by types where they are said: {@code +(integer,integer)}. */
  private long operatorOid(Catalog catalog, String written, boolean hasTypes) {
    List<String> listed = hasTypes ? listed(written) : null;
    List<String> parts = split(hasTypes ? written.substring(0, written.indexOf('(')) : written);
    requireSchemaOf(catalog, parts);
    List<@Nullable SqlType> types = null;
    if (listed != null) {
      types = new ArrayList<>();
      for (String type : listed) {
        types.add(
            type.trim().equalsIgnoreCase("none")
                ? null
                : catalog.type(existingType(catalog, type)));
      }
      if (types.size() != 2) {
        throw types.size() == 1
            ? OrreryException.of(SqlState.UNDEFINED_PARAMETER, "missing argument")
                .withHint("Use NONE to denote the missing argument of a unary operator.")
            : OrreryException.of(SqlState.TOO_MANY_ARGUMENTS, "too many arguments")
                .withHint("Provide two argument types for operator.");
      }
    }
    String schema = parts.size() == 1 ? null : parts.get(parts.size() - 2);
    OperatorDef found = new OperatorText(catalog, paths.get()).find(schema, parts.getLast(), types);
    return found == null ? 0 : Integer.toUnsignedLong(found.oid());
  }

  /** The names of the types in {@code name(type, …)}. */
  private static List<String> listed(String signature) {
    int open = signature.indexOf('(');
    if (open < 0 || !signature.trim().endsWith(")")) {
      throw OrreryException.of(
          SqlState.INVALID_TEXT_REPRESENTATION,
          open < 0 ? "expected a left parenthesis" : "expected a right parenthesis");
    }
    return arguments(signature.substring(open + 1, signature.lastIndexOf(')')));
  }

  private int existingType(Catalog catalog, String name) {
    long oid = typeOid(catalog, name);
    if (oid == 0) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "type \"%s\" does not exist",
          String.join(".", parsed(name).names()));
    }
    return (int) oid;
  }

  /** A function by name and argument types: {@code name(type, …)}. */
  private long procedureOid(Catalog catalog, String signature) {
    List<String> listed = listed(signature);
    List<String> parts =
        ClusterNames.identifier(catalog, split(signature.substring(0, signature.indexOf('('))));
    requireSchemaOf(catalog, parts);
    List<Integer> types = listed.stream().map(type -> existingType(catalog, type)).toList();
    for (FunctionDef function : named(catalog, parts)) {
      if (catalog.signature(function).stream().map(SqlType::oid).toList().equals(types)) {
        return Integer.toUnsignedLong(function.oid());
      }
    }
    return UncallableFunctions.oid(parts.getLast(), types);
  }

  /** The types between commas, but for those within a type's modifiers or a quoted name. */
  private static List<String> arguments(String listed) {
    var types = new ArrayList<String>();
    int depth = 0;
    boolean isQuoted = false;
    int start = 0;
    for (int i = 0; i < listed.length(); i++) {
      char c = listed.charAt(i);
      isQuoted ^= c == '"';
      if (!isQuoted) {
        depth += c == '(' ? 1 : c == ')' ? -1 : 0;
        if (c == ',' && depth == 0) {
          types.add(listed.substring(start, i));
          start = i + 1;
        }
      }
    }
    if (isQuoted || depth != 0) {
      throw OrreryException.of(SqlState.INVALID_TEXT_REPRESENTATION, "improper type name");
    }
    if (!listed.isBlank()) {
      types.add(listed.substring(start));
    }
    return types;
  }

  private static TypeName parsed(String type) {
    try {
      return PgParser.type(type);
    } catch (OrreryException e) {
      throw e.withContext("invalid type name \"" + type + "\"");
    }
  }

  /** A type as SQL spells it, whose modifiers do not matter; 0 when there is none. */
  private long typeOid(Catalog catalog, String written) {
    TypeName name = parsed(written);
    requireSchemaOf(catalog, name.names());
    if (name.setOf()) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "invalid type name \"%s\"", written);
    }
    var resolver = new TypeResolver(catalog, paths.get());
    SqlType type = resolver.find(name.names());
    if (type != null && !name.modifiers().isEmpty()) {
      var _ = OrreryException.withoutPosition(() -> resolver.resolve(name));
    }
    SqlType wanted = type == null || name.arrayBounds().isEmpty() ? type : type.array();
    return wanted == null ? 0 : Integer.toUnsignedLong(wanted.oid());
  }
}
