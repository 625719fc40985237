package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.ast.QualifiedName;

/** Index access methods and the operator classes by which they index types. */
public final class OperatorClasses {

  /** The classes of PostgreSQL and of the extensions, whether or not those were created. */
  public static final OperatorClasses BUILT_IN = new OperatorClasses();

  private static final int ANYARRAY = 2277;

  /** The number of the operator "less" in a B-tree class. */
  private static final int LESS = 1;

  /** The number of the support function that hashes with a seed. */
  private static final int SEEDED_HASH = 2;

  /**
   * The types that keys and arrays compare without knowing the type. Others, such as {@code jsonb}
   * and {@code bpchar}, have rules of their own, which a user's base type does not get.
   */
  private static final Set<String> ORDERED_AS_KEPT =
      Set.of(
          "bool",
          "int2",
          "int4",
          "int8",
          "oid",
          "float4",
          "float8",
          "numeric",
          "text",
          "bytea",
          "uuid",
          "date",
          "time",
          "timestamp",
          "timestamptz",
          "interval");

  /** An operator class: its OID, name, schema, type, and whether it is the type's own. */
  private record OperatorClass(
      int oid,
      String name,
      int schema,
      int type,
      boolean isDefault,
      int familyOid,
      String family,
      int keyType) {}

  private final Map<String, Integer> methods = new HashMap<>();
  private final Map<Integer, List<OperatorClass>> classes = new HashMap<>();

  /** All that PostgreSQL has for the types that there are. */
  public OperatorClasses() {
    for (Map<String, String> row : Resources.named("am.tsv")) {
      if ("i".equals(row.get("amtype"))) {
        methods.put(String.valueOf(row.get("amname")), number(row, "oid"));
      }
    }
    Map<Integer, String> families = new HashMap<>();
    for (Map<String, String> row : Resources.named("opfamily.tsv")) {
      families.put(number(row, "oid"), String.valueOf(row.get("opfname")));
    }
    for (Map<String, String> row : Resources.named("opclass.tsv")) {
      classes
          .computeIfAbsent(number(row, "opcmethod"), _ -> new ArrayList<>())
          .add(
              new OperatorClass(
                  number(row, "oid"),
                  String.valueOf(row.get("opcname")),
                  number(row, "opcnamespace"),
                  number(row, "opcintype"),
                  "t".equals(row.get("opcdefault")),
                  number(row, "opcfamily"),
                  families.getOrDefault(number(row, "opcfamily"), ""),
                  number(row, "opckeytype")));
    }
  }

  private static int number(Map<String, String> row, String column) {
    return Integer.parseInt(String.valueOf(row.get(column)));
  }

  /** OID of an access method, 0 when there is none of that name. */
  public int method(String name) {
    return methods.getOrDefault(name, 0);
  }

  /** The names of PostgreSQL's own access methods. */
  public Set<String> methods() {
    return methods.keySet().stream()
        .filter(name -> AvailableExtension.ofBuiltIn(method(name)) == null)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether an access method has an operator class of a name, whatever its type. */
  public boolean exists(String method, String name) {
    return oid(method, name) != 0;
  }

  /** OID of an access method's operator class, 0 when there is none. */
  public int oid(String method, String name) {
    return of(method).stream()
        .filter(each -> each.name.equals(name))
        .mapToInt(OperatorClass::oid)
        .findFirst()
        .orElse(0);
  }

  /** OID of the schema of an access method's operator class, 0 when there is none. */
  public int schema(String method, String name) {
    return of(method).stream()
        .filter(each -> each.name.equals(name))
        .mapToInt(OperatorClass::schema)
        .findFirst()
        .orElse(0);
  }

  /**
   * OID of the class by which a method indexes values of a type.
   *
   * @param name the class asked for; null for the type's own
   * @return 0 when there is none
   */
  public int find(String method, @Nullable String name, SqlType type) {
    OperatorClass found = null;
    for (OperatorClass each : of(method)) {
      boolean isNamed = name == null ? each.isDefault : each.name.equals(name);
      if (isNamed
          && (takes(each.type, type) || isRelabeled(type, each.type, name != null))
          && (found == null || each.type == type.oid())) {
        found = each;
      }
    }
    return found == null ? 0 : found.oid;
  }

  /** Whether a class takes a string of another type as it is; most do so only when named. */
  private static boolean isRelabeled(SqlType type, int wanted, boolean isNamed) {
    return wanted == BuiltinTypes.TEXT.oid()
        ? type == BuiltinTypes.CITEXT
        : isNamed
            && wanted == BuiltinTypes.BPCHAR.oid()
            && (type == BuiltinTypes.TEXT || type == BuiltinTypes.VARCHAR);
  }

  /**
   * The extension that lets an access method index what a B-tree does, or null. It does so also for
   * types that have no class in it, since storage needs none.
   */
  public @Nullable AvailableExtension extending(String method, SqlType type) {
    if (type == BuiltinTypes.JSONB || type.isArray() || find(IndexEntry.BTREE, null, type) == 0) {
      return null;
    }
    return switch (method) {
      case "gist" -> AvailableExtension.BTREE_GIST;
      case "gin" -> AvailableExtension.BTREE_GIN;
      default -> null;
    };
  }

  /** The classes and families that come with an extension. */
  List<ObjectAddress> membersOf(AvailableExtension extension) {
    var members = new ArrayList<ObjectAddress>();
    for (List<OperatorClass> ofMethod : classes.values()) {
      for (OperatorClass each : ofMethod) {
        if (AvailableExtension.ofBuiltIn(each.oid) == extension) {
          members.add(ObjectAddress.of(SystemClasses.PG_OPCLASS, each.oid));
          members.add(ObjectAddress.of(SystemClasses.PG_OPFAMILY, each.familyOid));
        }
      }
    }
    return members;
  }

  /** OID of the type that a class takes; 0 when there is no such class. */
  public int typeOf(int classOid) {
    return withOid(classOid).mapToInt(OperatorClass::type).findAny().orElse(0);
  }

  /** OID of the type that PostgreSQL's index keeps for a class; 0 for the column's own. */
  public int keyTypeOf(int classOid) {
    return withOid(classOid).mapToInt(OperatorClass::keyType).findAny().orElse(0);
  }

  /** The name of a class's family. */
  public String familyOf(int classOid) {
    return withOid(classOid).map(OperatorClass::family).findAny().orElse("");
  }

  private Stream<OperatorClass> withOid(int oid) {
    return classes.values().stream().flatMap(List::stream).filter(each -> each.oid == oid);
  }

  private List<OperatorClass> of(String method) {
    return classes.getOrDefault(method(method), List.of());
  }

  /**
   * OID of the pseudo-type that stands for a type's like; 0 for types with classes of their own.
   */
  private static int polymorphic(SqlType type) {
    return switch (type.variety()) {
      case ENUM -> BuiltinTypes.ANYENUM.oid();
      case RANGE -> BuiltinTypes.ANYRANGE.oid();
      case MULTIRANGE -> BuiltinTypes.ANYMULTIRANGE.oid();
      case COMPOSITE -> BuiltinTypes.RECORD.oid();
      default -> 0;
    };
  }

  /** Whether a class for a type, given by OID, takes values of another. */
  public static boolean takes(int wanted, SqlType type) {
    return wanted == type.oid()
        || (wanted == ANYARRAY && type.isArray())
        || wanted == polymorphic(type)
        || (wanted == BuiltinTypes.INET.oid() && type == BuiltinTypes.CIDR)
        || (wanted == BuiltinTypes.TEXT.oid() && type == BuiltinTypes.VARCHAR)
        || (wanted == BuiltinTypes.OID.oid() && type.name().startsWith("reg"));
  }

  /** The OID of a built-in family; 0 when the method has none of that name. */
  public int family(String method, String name) {
    return Resources.named("opfamily.tsv").stream()
        .filter(
            row -> number(row, "opfmethod") == method(method) && name.equals(row.get("opfname")))
        .mapToInt(row -> number(row, "oid"))
        .findFirst()
        .orElse(0);
  }

  /** The name of PostgreSQL's own default class for exactly a type, or null. */
  public @Nullable String defaultOf(String method, int typeOid) {
    return of(method).stream()
        .filter(
            each ->
                each.isDefault && each.type == typeOid && each.schema == SystemSchemas.PG_CATALOG)
        .map(OperatorClass::name)
        .findFirst()
        .orElse(null);
  }

  /** The families and classes that users have made. */
  public static List<OperatorGroupEntry> made(Catalog catalog) {
    var groups =
        new ArrayList<OperatorGroupEntry>(catalog.all(OperatorGroupEntry.OperatorFamily.class));
    groups.addAll(catalog.all(OperatorGroupEntry.OperatorClass.class));
    return groups;
  }

  /** The default class that a user has made for a type; null when there is none. */
  public static OperatorGroupEntry.@Nullable OperatorClass madeDefault(
      Catalog catalog, String method, SqlType type) {
    for (var each : catalog.all(OperatorGroupEntry.OperatorClass.class)) {
      if (each.isDefault() && each.typeOid() == type.oid() && each.method().equals(method)) {
        return each;
      }
    }
    return null;
  }

  /** A user's default B-tree class that orders a type as its values are kept; else null. */
  public static OperatorGroupEntry.@Nullable OperatorClass madeForKeys(
      Catalog catalog, SqlType type) {
    var made = madeDefault(catalog, IndexEntry.BTREE, type);
    return made != null && hasOrderOfType(catalog, made) ? made : null;
  }

  /** The operator that the class of {@link #madeForKeys} has in the place of a symbol, or null. */
  public static @Nullable OperatorDef comparison(Catalog catalog, String symbol, SqlType type) {
    var made = madeForKeys(catalog, type);
    int number = List.of("<", "<=", "=", ">=", ">").indexOf(symbol) + LESS;
    var place = new OperatorGroupEntry.Member(0, true, number, type.oid(), type.oid(), 0, 0);
    var member = made == null ? null : member(catalog, made.familyOid(), place);
    return member == null ? null : catalog.functions().operator(member.objectOid());
  }

  /** The member that takes a place in a family, of users' members; null when there is none. */
  public static OperatorGroupEntry.@Nullable Member member(
      Catalog catalog, int familyOid, OperatorGroupEntry.Member place) {
    return made(catalog).stream()
        .filter(group -> group.familyOid() == familyOid)
        .flatMap(group -> group.members().stream())
        .filter(place::hasPlaceOf)
        .findAny()
        .orElse(null);
  }

  /**
   * Whether a user's B-tree class orders values as their type does. Its operator "less" tells: all
   * its other members must agree with that one.
   */
  public static boolean hasOrderOfType(Catalog catalog, OperatorGroupEntry.OperatorClass made) {
    var place = new OperatorGroupEntry.Member(0, true, LESS, made.typeOid(), made.typeOid(), 0, 0);
    OperatorDef less =
        made.members().stream()
            .filter(place::hasPlaceOf)
            .findAny()
            .map(each -> catalog.functions().operator(each.objectOid()))
            .orElse(null);

    SqlType type = catalog.type(made.typeOid());
    if (less == null || type == null || !made.method().equals(IndexEntry.BTREE)) {
      return false;
    }
    // The values of a user's base type are kept, and ordered, as those of its built-in type.
    SqlType kept = BuiltInBodies.seen(type);
    if (type.isUsersBase() && !ORDERED_AS_KEPT.contains(kept.name())) {
      return false;
    }
    RoutineEntry alias = type.isUsersBase() ? catalog.routine(less.function().oid()) : null;
    // One name may stand for several functions, as timestamp_lt does.
    List<FunctionDef> bodies =
        alias == null || !alias.language().equals(RoutineEntry.INTERNAL)
            ? List.of(less.function())
            : BuiltInBodies.named(catalog.functions(), alias);
    return catalog.functions().operators("<").stream()
        .anyMatch(
            each ->
                !each.isUsers()
                    && each.left() == kept
                    && each.right() == kept
                    && bodies.stream().anyMatch(body -> body.oid() == each.function().oid()));
  }

  /** Whether one of PostgreSQL's own members takes a place in a family. */
  public static boolean hasBuiltInMember(int familyOid, OperatorGroupEntry.Member place) {
    String prefix = place.isOperator() ? "amop" : "amproc";
    return Oids.isBuiltIn(familyOid)
        && Resources.named(prefix + ".tsv").stream()
            .anyMatch(
                row ->
                    number(row, prefix + "family") == familyOid
                        && number(row, prefix + "lefttype") == place.leftOid()
                        && number(row, prefix + "righttype") == place.rightOid()
                        && number(row, place.isOperator() ? "amopstrategy" : "amprocnum")
                            == place.number());
  }

  /** A built-in class or family in words; null when there is none. */
  public @Nullable String describe(ObjectAddress object) {
    boolean isFamily = object.classOid() == SystemClasses.PG_OPFAMILY;
    for (String method : methods.keySet()) {
      for (OperatorClass each : of(method)) {
        if (object.oid() == (isFamily ? each.familyOid : each.oid)) {
          String name = isFamily ? "family " + each.family : "class " + each.name;
          return "operator " + name + " for access method " + method;
        }
      }
    }
    return null;
  }

  /** The name of a built-in class; null when there is no such class. */
  public @Nullable String nameOf(int classOid) {
    return withOid(classOid).map(OperatorClass::name).findAny().orElse(null);
  }

  /**
   * The class that a user has made under a name, as a search path finds it; null when there is
   * none.
   */
  public static OperatorGroupEntry.@Nullable OperatorClass made(
      Catalog catalog, SearchPath path, String method, QualifiedName name) {
    String qualifier = name.schema();
    SchemaEntry schema = qualifier == null ? null : path.schema(catalog, qualifier);
    List<Integer> schemas =
        qualifier == null ? path.schemaOids() : schema == null ? List.of() : List.of(schema.oid());
    return schemas.stream()
        .map(
            each ->
                catalog.find(
                    OperatorGroupEntry.OperatorClass.class, each, method + " " + name.name()))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /**
   * The hash function with a seed of a user's class; null for other classes or when it has none.
   */
  public static @Nullable FunctionDef seededHash(Catalog catalog, int classOid) {
    var made = catalog.find(OperatorGroupEntry.OperatorClass.class, classOid);
    if (made == null) {
      return null;
    }
    // PostgreSQL's dumps add the function to the family.
    var family = catalog.find(OperatorGroupEntry.OperatorFamily.class, made.familyOid());
    Stream<OperatorGroupEntry.Member> loose =
        family == null
            ? Stream.empty()
            : family.members().stream().filter(each -> each.leftOid() == made.typeOid());
    return Stream.concat(made.members().stream(), loose)
        .filter(each -> !each.isOperator() && each.number() == SEEDED_HASH)
        .findFirst()
        .map(each -> catalog.functions().function(each.objectOid()))
        .orElse(null);
  }
}
