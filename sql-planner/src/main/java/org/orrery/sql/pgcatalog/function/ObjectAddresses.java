package org.orrery.sql.pgcatalog.function;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.TransformEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.information.CatalogQueries;
import org.orrery.sql.pgcatalog.text.SqlNames;

/** {@code pg_get_object_address}: finds an object by its kind, names and arguments. */
final class ObjectAddresses {

  /** The values of {@code relkind} for each kind of relation. */
  private static final Map<String, String> RELATIONS =
      Map.of(
          "table",
          "rp",
          "index",
          "iI",
          "sequence",
          "S",
          "view",
          "v",
          "materialized view",
          "m",
          "foreign table",
          "f");

  /** Kinds that {@code pg_identify_object} tells of, and that cannot be looked up. */
  private static final Set<String> UNSUPPORTED =
      Set.of(
          "toast table",
          "composite type",
          "index column",
          "sequence column",
          "toast table column",
          "view column",
          "materialized view column",
          "composite type column");

  private final EvaluationContext context;
  private final String kind;
  private final List<String> names;
  private final List<String> arguments;

  private ObjectAddresses(EvaluationContext context, @Nullable Object[] given) {
    this.context = context;
    this.kind = text(given[0]);
    if (UNSUPPORTED.contains(kind)) {
      throw Errors.invalidParameter("unsupported object type \"" + kind + "\"");
    }
    this.names = texts(given[1]);
    this.arguments = texts(given[2]);
  }

  static void addTo(Contributions to) {
    to.set(
        "pg_get_object_address(text,_text,_text)",
        (context, a, _) -> {
          ObjectAddress found = new ObjectAddresses(context, a).find();
          return new RowsOf(List.of(BuiltinTypes.OID, BuiltinTypes.OID, BuiltinTypes.INT4))
              .add(
                  Integer.toUnsignedLong(found.classOid()),
                  Integer.toUnsignedLong(found.oid()),
                  found.part())
              .rows();
        });
  }

  private static String text(@Nullable Object value) {
    if (value instanceof byte[] bytes) {
      return new String(bytes, StandardCharsets.UTF_8);
    }
    throw Errors.invalidParameter("name or argument lists may not contain nulls");
  }

  private static List<String> texts(@Nullable Object array) {
    var vector = new BytesVector(1);
    vector.set(0, array);
    ArrayValue value = ArrayValue.read(BuiltinTypes.TEXT, vector, 0);
    return IntStream.range(0, value.count()).mapToObj(i -> text(value.elements().get(i))).toList();
  }

  private ObjectAddress find() {
    return switch (kind) {
      case "table column", "foreign table column" -> column();
      case "default value" -> columnDefault();
      case "function", "procedure", "aggregate", "routine" -> routine();
      case "type" -> ObjectAddress.type(type(only(names, "name")));
      case "cast" -> cast();
      case "table constraint" -> member("constraint", "pg_constraint", "conrelid", "conname");
      case "domain constraint" -> domainConstraint();
      case "rule" -> member("rule", "pg_rewrite", "ev_class", "rulename");
      case "trigger" -> member("trigger", "pg_trigger", "tgrelid", "tgname");
      case "policy" -> member("policy", "pg_policy", "polrelid", "polname");
      case "operator" -> operator();
      case "operator class" -> address(ofMethod(kind, "pg_opclass", "opc", atLeast(2)));
      case "operator family" -> address(ofMethod(kind, "pg_opfamily", "opf", atLeast(2)));
      case "operator of access method" -> ofFamily("operator", "amop", "amopstrategy");
      case "function of access method" -> ofFamily("function", "amproc", "amprocnum");
      case "large object" -> largeObject();
      case "user mapping" -> userMapping();
      case "default acl" -> defaultPrivileges();
      case "publication relation", "publication namespace" -> published();
      case "transform" -> transform();
      default -> RELATIONS.containsKey(kind) ? relation() : named();
    };
  }

  private ObjectAddress address(int oid) {
    return address(kind, oid);
  }

  private ObjectAddress address(String classKind, int oid) {
    ObjectClass of = Objects.requireNonNull(ObjectClass.ofKind(classKind));
    return ObjectAddress.of(of.oid(SessionInfo.of(context).catalog()), oid);
  }

  private List<String> atLeast(int count) {
    if (names.size() < count) {
      throw Errors.invalidParameter(
          "name list length must be at least " + (names.isEmpty() ? 1 : count));
    }
    return names;
  }

  private static String only(List<String> list, String what) {
    return exactly(list, 1, what).getFirst();
  }

  private static List<String> exactly(List<String> list, int count, String what) {
    if (list.size() != count) {
      throw Errors.invalidParameter(what + " list length must be exactly " + count);
    }
    return list;
  }

  /** The number that a query gives for texts as parameters; null for no row. */
  private @Nullable Long number(String sql, Object... parameters) {
    List<@Nullable Object> values =
        Stream.of(parameters)
            .<@Nullable Object>map(each -> each.toString().getBytes(StandardCharsets.UTF_8))
            .toList();
    List<@Nullable Object[]> rows =
        CatalogQueries.run(
                context, sql, Collections.nCopies(values.size(), BuiltinTypes.TEXT), values)
            .rows();
    return rows.isEmpty() ? null : (Long) rows.getFirst()[0];
  }

  /** The OID that a query gives; {@code 42704} saying that {@code what} does not exist. */
  private int found(String what, String sql, Object... parameters) {
    Long oid = number(sql, parameters);
    if (oid == null) {
      throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "%s does not exist", what);
    }
    return oid.intValue();
  }

  private int oidOf(SqlType reference, String name) {
    return Objects.requireNonNull(number("SELECT $1::" + reference.name() + "::oid", name))
        .intValue();
  }

  private int type(String name) {
    return oidOf(BuiltinTypes.REGTYPE, name);
  }

  private String typeName(int oid) {
    SessionInfo session = SessionInfo.of(context);
    SqlType type = Objects.requireNonNull(session.catalog().type(oid));
    return SqlNames.type(session.catalog(), session.searchPath(), type);
  }

  private int relation(List<String> name) {
    requireLocal(name, "\"");
    return oidOf(BuiltinTypes.REGCLASS, Deparser.qualifiedName(name));
  }

  private ObjectAddress relation() {
    int oid = relation(atLeast(1));
    Long letter = number("SELECT ascii(relkind::text) FROM pg_class WHERE oid = $1::oid", oid);
    if (letter == null
        || Objects.requireNonNull(RELATIONS.get(kind)).indexOf(letter.intValue()) < 0) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "\"%s\" is not %s %s",
          names.getLast(),
          kind.equals("index") ? "an" : "a",
          kind);
    }
    return ObjectAddress.relation(oid);
  }

  /** The names before the last one, which name a relation. */
  private List<String> owner(String messageForNone) {
    if (atLeast(1).size() < 2) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "%s", messageForNone);
    }
    return names.subList(0, names.size() - 1);
  }

  private ObjectAddress column() {
    List<String> owner = owner("column name must be qualified");
    int oid = relation(owner);
    Long number =
        number(
            "SELECT attnum FROM pg_attribute WHERE attrelid = $1::oid AND attname = $2 AND NOT"
                + " attisdropped",
            oid,
            names.getLast());
    if (number == null) {
      throw ColumnErrors.undefined(names.getLast(), String.join(".", owner));
    }
    return ObjectAddress.column(oid, number.intValue());
  }

  private ObjectAddress columnDefault() {
    List<String> owner = owner("column name must be qualified");
    Long oid =
        number(
            "SELECT oid FROM pg_attrdef JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum"
                + " WHERE adrelid = $1::oid AND attname = $2",
            relation(owner),
            names.getLast());
    if (oid == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_COLUMN,
          "default value for column \"%s\" of relation \"%s\" does not exist",
          names.getLast(),
          String.join(".", owner));
    }
    return address(oid.intValue());
  }

  private ObjectAddress member(String noun, String catalog, String ownerColumn, String nameColumn) {
    List<String> owner = owner("must specify relation and object name");
    String what =
        "%s \"%s\" for %s \"%s\""
            .formatted(
                noun, names.getLast(), noun.equals("rule") ? "relation" : "table", owner.getLast());
    String sql =
        "SELECT oid FROM %s WHERE %s = $1::oid AND %s = $2"
            .formatted(catalog, ownerColumn, nameColumn);
    return address(noun, found(what, sql, relation(owner), names.getLast()));
  }

  private ObjectAddress domainConstraint() {
    String domain = only(names, "name");
    String name = only(arguments, "argument");
    int type = type(domain);
    return ObjectAddress.constraint(
        found(
            "constraint \"%s\" for domain %s".formatted(name, typeName(type)),
            "SELECT oid FROM pg_constraint WHERE contypid = $1::oid AND conname = $2",
            type,
            name));
  }

  private ObjectAddress routine() {
    List<String> types = arguments.stream().map(each -> typeName(type(each))).toList();
    requireLocal(atLeast(1), "");
    String list = types.isEmpty() && kind.equals("aggregate") ? "*" : String.join(", ", types);
    String signature = String.join(".", names) + "(" + list + ")";
    try {
      String name = Deparser.qualifiedName(names) + "(" + String.join(",", arguments) + ")";
      return ObjectAddress.function(oidOf(BuiltinTypes.REGPROCEDURE, name));
    } catch (OrreryException e) {
      throw e.state() == SqlState.UNDEFINED_FUNCTION
          ? OrreryException.of(
                  e.state(),
                  "%s %s does not exist",
                  kind.equals("routine") ? "function" : kind,
                  signature)
              .causedBy(e)
          : e;
    }
  }

  private ObjectAddress cast() {
    String from = only(names, "name");
    String to = only(arguments, "argument");
    int source = type(from);
    int target = type(to);
    return address(
        found(
            "cast from type %s to type %s".formatted(typeName(source), typeName(target)),
            "SELECT oid FROM pg_cast WHERE castsource = $1::oid AND casttarget = $2::oid",
            source,
            target));
  }

  private ObjectAddress operator() {
    List<String> name = atLeast(1);
    String schema = Deparser.qualifiedName(name.subList(0, name.size() - 1));
    String operands = String.join(",", exactly(arguments, 2, "argument"));
    return address(
        oidOf(
            BuiltinTypes.REGOPERATOR,
            (schema.isEmpty() ? "" : schema + ".") + name.getLast() + "(" + operands + ")"));
  }

  /** Refuses a name of another database, or of more parts. */
  private void requireLocal(List<String> name, String quote) {
    String dotted = String.join(".", name);
    if (name.size() > 3) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "improper qualified name (too many dotted names): %s", dotted);
    }
    if (name.size() == 3 && !name.getFirst().equals(SessionInfo.of(context).databaseName())) {
      throw OrreryException.notSupported(
          "cross-database references are not implemented: %s", quote + dotted + quote);
    }
  }

  /** A condition that an object is in the schema that its name says, or in the search path. */
  private String inSchema(String column, List<String> name) {
    SessionInfo session = SessionInfo.of(context);
    requireLocal(name, "");
    List<Integer> schemas =
        name.size() == 1
            ? session.searchPath().schemaOids()
            : List.of(
                oidOf(BuiltinTypes.REGNAMESPACE, Deparser.identifier(name.get(name.size() - 2))));
    String list =
        schemas.stream()
            .map(Integer::toUnsignedString)
            .collect(Collectors.joining(",", "'{", "}'::oid[]"));
    return "%1$s = ANY (%2$s) ORDER BY array_position(%2$s, %1$s)".formatted(column, list);
  }

  /** An operator class or family: the first name is the access method's. */
  private int ofMethod(String noun, String catalog, String prefix, List<String> all) {
    String method = all.getFirst();
    int methodOid =
        found(
            "access method \"" + method + "\"", "SELECT oid FROM pg_am WHERE amname = $1", method);
    List<String> name = all.subList(1, all.size());
    Long oid =
        number(
            "SELECT oid FROM %1$s WHERE %2$smethod = $1::oid AND %2$sname = $2 AND %3$s"
                .formatted(catalog, prefix, inSchema(prefix + "namespace", name)),
            methodOid,
            name.getLast());
    if (oid == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "%s \"%s\" does not exist for access method \"%s\"",
          noun,
          String.join(".", name),
          method);
    }
    return oid.intValue();
  }

  private ObjectAddress ofFamily(String noun, String prefix, String numberColumn) {
    List<String> family = atLeast(3).subList(0, names.size() - 1);
    List<String> types = exactly(arguments, 2, "argument");
    int familyOid = ofMethod("operator family", "pg_opfamily", "opf", family);
    String what =
        "%s %s (%s, %s) of operator family %s for access method %s"
            .formatted(
                noun,
                names.getLast(),
                types.getFirst(),
                types.getLast(),
                family.getLast(),
                family.getFirst());
    String sql =
        "SELECT oid FROM pg_%1$s WHERE %1$sfamily = $1::oid AND %2$s::text = $2 AND %1$slefttype = $3::oid AND %1$srighttype = $4::oid"
            .formatted(prefix, numberColumn);
    return address(
        found(
            what, sql, familyOid, names.getLast(), type(types.getFirst()), type(types.getLast())));
  }

  private ObjectAddress largeObject() {
    String oid = only(names, "name");
    return address(
        found(
            "large object " + oid,
            "SELECT oid FROM (SELECT $1::oid) o(oid) WHERE oid IN (SELECT oid FROM"
                + " pg_largeobject_metadata)",
            oid));
  }

  private ObjectAddress userMapping() {
    String user = only(atLeast(1), "name");
    String server = only(arguments, "argument");
    return address(
        found(
            "user mapping for user \"%s\" on server \"%s\"".formatted(user, server),
            "SELECT umid FROM pg_user_mappings WHERE usename = $1 AND srvname = $2",
            user,
            server));
  }

  private ObjectAddress defaultPrivileges() {
    String role = atLeast(1).getFirst();
    String word = only(arguments, "argument");
    String letter = word.substring(0, Math.min(1, word.length()));
    String objects =
        switch (letter) {
          case "r" -> "tables";
          case "S" -> "sequences";
          case "f" -> "functions";
          case "T" -> "types";
          case "n" -> "schemas";
          default ->
              throw Errors.invalidParameter(
                      "unrecognized default ACL object type \"" + letter + "\"")
                  .withHint("Valid object types are \"r\", \"S\", \"f\", \"T\", \"n\".");
        };
    String schema = names.size() > 1 ? names.get(1) : "";
    return address(
        found(
            "default ACL for user \"%s\"%s on %s"
                .formatted(role, schema.isEmpty() ? "" : " in schema \"" + schema + "\"", objects),
            "SELECT a.oid FROM pg_default_acl a LEFT JOIN pg_namespace n ON n.oid = defaclnamespace"
                + " WHERE pg_get_userbyid(defaclrole) = $1 AND coalesce(nspname, '') = $2 AND"
                + " defaclobjtype::text = $3",
            role,
            schema,
            letter));
  }

  private ObjectAddress published() {
    boolean isTable = kind.equals("publication relation");
    String name = isTable ? atLeast(1).getLast() : only(atLeast(1), "name");
    String publication = only(arguments, "argument");
    int member =
        isTable
            ? relation(atLeast(1))
            : oidOf(BuiltinTypes.REGNAMESPACE, Deparser.identifier(name));
    int oid =
        found(
            "publication \"" + publication + "\"",
            "SELECT oid FROM pg_publication WHERE pubname = $1",
            publication);
    return address(
        found(
            "publication %s \"%s\" in publication \"%s\""
                .formatted(isTable ? "relation" : "schema", names.getLast(), publication),
            isTable
                ? "SELECT oid FROM pg_publication_rel WHERE prrelid = $1::oid AND prpubid = $2::oid"
                : "SELECT oid FROM pg_publication_namespace WHERE pnnspid = $1::oid AND pnpubid ="
                    + " $2::oid",
            member,
            oid));
  }

  private ObjectAddress transform() {
    String type = only(names, "name");
    String language = only(arguments, "argument");
    Catalog catalog = SessionInfo.of(context).catalog();
    return ObjectAddress.of(
        TransformEntry.require(
            catalog,
            Objects.requireNonNull(catalog.type(type(type))),
            LanguageEntry.require(catalog, language)));
  }

  /** An object that has a name, and maybe a schema. */
  private ObjectAddress named() {
    ObjectClass of = ObjectClass.ofKind(kind);
    if (of == null || of.nameColumn() == null) {
      throw Errors.invalidParameter("unrecognized object type \"" + kind + "\"");
    }
    String sql = "SELECT oid FROM %s WHERE %s = $1".formatted(of.readable(), of.nameColumn());
    String what = "%s \"%s\"".formatted(kind, String.join(".", atLeast(1)));
    if (of.schemaColumn() != null) {
      String encoding = kind.equals("collation") ? " for encoding \"UTF8\"" : "";
      return address(
          found(
              what + encoding,
              sql + " AND " + inSchema(of.schemaColumn(), names),
              names.getLast()));
    }
    String name = only(names, "name");
    Long oid = number(sql, name);
    if (oid == null) {
      SqlState state =
          switch (kind) {
            case "schema" -> SqlState.INVALID_SCHEMA_NAME;
            case "database" -> SqlState.INVALID_CATALOG_NAME;
            default -> SqlState.UNDEFINED_OBJECT;
          };
      throw OrreryException.of(state, "%s does not exist", what);
    }
    return address(oid.intValue());
  }
}
