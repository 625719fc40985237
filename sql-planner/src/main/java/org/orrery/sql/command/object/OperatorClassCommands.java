package org.orrery.sql.command.object;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Cascade;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.OperatorGroupEntry;
import org.orrery.sql.catalog.OperatorGroupEntry.Member;
import org.orrery.sql.catalog.OperatorGroupEntry.OperatorClass;
import org.orrery.sql.catalog.OperatorGroupEntry.OperatorFamily;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.ObjectStatement.FamilyMember;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.pgcatalog.text.OperatorText;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;

/** CREATE OPERATOR CLASS, and CREATE and ALTER OPERATOR FAMILY. */
final class OperatorClassCommands {

  private static final OperatorClasses BUILT_IN = new OperatorClasses();

  private final SessionAccess session;
  private final NamedObjects named;

  OperatorClassCommands(SessionAccess session) {
    this.session = session;
    this.named = new NamedObjects(session);
  }

  /** The built-in method whose rules hold for a method, which must exist. */
  private String like(String method) {
    return AccessMethodEntry.builtInOf(session.catalog(), method);
  }

  private @Nullable OperatorGroupEntry find(ObjectKind kind, QualifiedName name, String method) {
    String _ = like(method);
    String schema = name.schema();
    Names.requireUsage(session, schema);
    Class<? extends OperatorGroupEntry> sort =
        kind == ObjectKind.OPERATOR_CLASS ? OperatorClass.class : OperatorFamily.class;
    for (int schemaOid :
        schema == null
            ? session.searchPath().schemaOids()
            : List.of(Names.schema(session.catalog(), schema, OrreryException.NO_POSITION).oid())) {
      OperatorGroupEntry found =
          session.catalog().find(sort, schemaOid, method + " " + name.name());
      if (found != null && !Oids.isBuiltIn(found.oid())) {
        return found;
      }
    }
    return null;
  }

  private int builtIn(ObjectKind kind, QualifiedName name, String method) {
    int oid =
        kind == ObjectKind.OPERATOR_FAMILY
            ? BUILT_IN.family(method, name.name())
            : BUILT_IN.oid(method, name.name());
    SchemaEntry home = AvailableExtension.schemaOfMember(session.catalog(), oid);
    boolean isThere =
        AvailableExtension.isCreated(session.catalog(), AvailableExtension.ofBuiltIn(oid))
            && (name.schema() == null
                || (home == null ? "pg_catalog" : home.name()).equals(name.schema()));
    return isThere ? oid : 0;
  }

  /** The built-in class or family that a name means; null for a user's, and for none. */
  @Nullable ObjectAddress builtInAddress(ObjectKind kind, QualifiedName name, String method) {
    int oid = find(kind, name, method) == null ? builtIn(kind, name, method) : 0;
    boolean isClass = kind == ObjectKind.OPERATOR_CLASS;
    return oid == 0
        ? null
        : ObjectAddress.of(isClass ? SystemClasses.PG_OPCLASS : SystemClasses.PG_OPFAMILY, oid);
  }

  /** Words for what does not exist of a name; null when the object exists. */
  @Nullable String missing(ObjectKind kind, QualifiedName name, String method) {
    String schema = name.schema();
    if (schema != null && session.catalog().schema(schema) == null) {
      return "schema \"" + schema + "\" does not exist";
    }
    return find(kind, name, method) == null && builtIn(kind, name, method) == 0
        ? "%s \"%s\" does not exist for access method \"%s\""
            .formatted(kind.display(), name.display(), method)
        : null;
  }

  /** A class or family that a user has made. */
  OperatorGroupEntry existing(ObjectKind kind, QualifiedName name, String method) {
    OperatorGroupEntry found = find(kind, name, method);
    if (found != null) {
      return found;
    }
    String missing = missing(kind, name, method);
    throw missing == null
        ? OrreryException.notSupported("changing a built-in %s is not supported", kind.display())
        : OrreryException.of(SqlState.UNDEFINED_OBJECT, "%s", missing);
  }

  private int familyOid(QualifiedName name, String method) {
    int builtIn = builtIn(ObjectKind.OPERATOR_FAMILY, name, method);
    return builtIn != 0 ? builtIn : existing(ObjectKind.OPERATOR_FAMILY, name, method).oid();
  }

  private void requireSuperuser(String action) {
    if (!session.currentRole().isSuperuser()) {
      throw Roles.denied("must be superuser to " + action);
    }
  }

  private void add(OperatorGroupEntry group) {
    if (session.catalog().find(group.getClass(), group.namespace(), group.storedName()) != null) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT,
          "%s \"%s\" for access method \"%s\" already exists",
          group.noun(),
          group.name(),
          group.method());
    }
    named.put(group);
  }

  void create(ObjectStatement.CreateOperatorFamily create) {
    SchemaEntry schema = schema(create.name(), create.method());
    requireSuperuser("create an operator family");
    int _ = addFamily(schema, create.name().name(), create.method());
  }

  private SchemaEntry schema(QualifiedName name, String method) {
    SchemaEntry schema =
        Names.creationSchema(session, new QualifiedName(name.parts(), OrreryException.NO_POSITION));
    String _ = like(method);
    return schema;
  }

  private int addFamily(SchemaEntry schema, String name, String method) {
    var family =
        new OperatorFamily(
            named.newOid(), schema.oid(), name, session.currentRole().oid(), method, List.of());
    add(family);
    return family.oid();
  }

  void create(ObjectStatement.CreateOperatorClass create) {
    String name = create.name().name();
    String method = create.method();
    SchemaEntry schema = schema(create.name(), method);
    requireSuperuser("create an operator class");
    SqlType type = type(create.type());
    OperatorFamily sameName =
        session.catalog().find(OperatorFamily.class, schema.oid(), method + " " + name);
    QualifiedName written = create.family();
    int family =
        written != null
            ? familyOid(written, method)
            : sameName != null ? sameName.oid() : addFamily(schema, name, method);
    int oid = named.newOid();
    List<Member> members = members(create.members(), method, type);
    int storage = storage(create.storage(), method, type);
    if (create.isDefault()) {
      checkDefault(name, method, type, String.join(".", create.type().names()));
    }
    var made =
        new OperatorClass(
            oid,
            schema.oid(),
            name,
            session.currentRole().oid(),
            method,
            family,
            type.oid(),
            create.isDefault(),
            storage,
            members);
    if (session.catalog().find(OperatorClass.class, schema.oid(), made.storedName()) == null) {
      requireNew(members, family, written == null ? name : written.display());
    }
    add(made);
  }

  private int storage(List<TypeName> written, String method, SqlType indexed) {
    if (written.size() > 1) {
      throw invalid("storage type specified more than once");
    }
    SqlType storage = written.isEmpty() ? indexed : type(written.getFirst());
    if (storage != indexed && hasFixedStrategies(method)) {
      throw invalid(
          "storage type cannot be different from data type for access method \"" + method + "\"");
    }
    return storage == indexed ? 0 : storage.oid();
  }

  private void checkDefault(String name, String method, SqlType type, String typeName) {
    OperatorClass made = OperatorClasses.madeDefault(session.catalog(), method, type);
    String other = made == null ? BUILT_IN.defaultOf(method, type.oid()) : made.name();
    if (other != null) {
      throw OrreryException.of(
              SqlState.DUPLICATE_OBJECT,
              "could not make operator class \"%s\" be default for type %s",
              name,
              typeName)
          .withDetail("Operator class \"" + other + "\" already is the default.");
    }
    // Keys, arrays and rows would go on comparing the type's values as before.
    if (hasFixedStrategies(method)
        && like(method).equals(method)
        && (BUILT_IN.find("btree", null, type) != 0
            || BUILT_IN.find("hash", null, type) != 0
            || type.variety() != SqlType.Variety.BASE)) {
      throw OrreryException.notSupported(
          "default operator classes for access method \"%s\" are not supported for type %s",
          method, typeName);
    }
  }

  void alter(ObjectStatement.AlterOperatorFamily alter) {
    int oid = familyOid(alter.name(), alter.method());
    requireSuperuser("alter an operator family");
    OperatorFamily family = session.catalog().find(OperatorFamily.class, oid);
    if (family == null) {
      if (AvailableExtension.ofBuiltIn(oid) != null) {
        throw OrreryException.notSupported(
            "changing the operator family of an extension is not supported");
      }
      // A built-in family is stored only to hold users' members.
      family =
          new OperatorFamily(
              oid,
              SystemSchemas.PG_CATALOG,
              alter.name().name(),
              SystemSchemas.POSTGRES_ROLE,
              alter.method(),
              List.of());
    }
    if (alter.isDrop()) {
      for (FamilyMember member : alter.members()) {
        drop(family, member, alter.name().display());
      }
      return;
    }
    if (!alter.storage().isEmpty()) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "STORAGE cannot be specified in ALTER OPERATOR FAMILY");
    }
    var members = new ArrayList<>(members(alter.members(), alter.method(), null));
    requireNew(members, family.oid(), alter.name().display());
    members.addAll(0, family.members());
    named.put(family.with(members));
  }

  private void drop(OperatorFamily family, FamilyMember written, String familyName) {
    checkNumber(written, family.method());
    List<SqlType> types = associated(written.types());
    var place =
        new Member(
            0,
            written.isOperator(),
            written.number(),
            types.getFirst().oid(),
            types.getLast().oid(),
            0,
            0);
    Member member = OperatorClasses.member(session.catalog(), family.oid(), place);
    if (OperatorClasses.hasBuiltInMember(family.oid(), place)) {
      throw Cascade.builtIn(place(place) + " of operator family " + familyName);
    }
    if (member == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "%s does not exist in operator family \"%s\"",
          place(place),
          familyName);
    }
    new Drops(session).drop(List.of(member.address()), false);
  }

  private void requireNew(List<Member> members, int familyOid, String familyName) {
    for (Member member : members) {
      if (OperatorClasses.member(session.catalog(), familyOid, member) != null
          || OperatorClasses.hasBuiltInMember(familyOid, member)) {
        throw OrreryException.of(
            SqlState.DUPLICATE_OBJECT,
            "%s already exists in operator family \"%s\"",
            place(member),
            familyName);
      }
    }
  }

  private String place(Member member) {
    return (member.isOperator() ? "operator " : "function ") + member.number() + types(member);
  }

  private String types(Member member) {
    return Stream.of(member.leftOid(), member.rightOid())
        .map(oid -> named.typeName(Objects.requireNonNull(session.catalog().type(oid))))
        .collect(Collectors.joining(",", "(", ")"));
  }

  // ---- members

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_OBJECT_DEFINITION, "%s", message);
  }

  private boolean hasFixedStrategies(String method) {
    return like(method).equals("btree") || like(method).equals("hash");
  }

  private void checkNumber(FamilyMember member, String method) {
    int most =
        switch (like(method)) {
          case "btree" -> 5;
          case "hash" -> member.isOperator() ? 1 : 3;
          case "gist" -> member.isOperator() ? Short.MAX_VALUE : 11;
          case "brin" -> member.isOperator() ? Short.MAX_VALUE : 15;
          default -> member.isOperator() ? Short.MAX_VALUE : 7;
        };
    if (member.number() < 1 || member.number() > most) {
      throw invalid(
          "invalid %s number %d, must be between 1 and %d"
              .formatted(member.isOperator() ? "operator" : "function", member.number(), most));
    }
  }

  private SqlType type(TypeName name) {
    return OrreryException.withoutPosition(
        () -> session.planner().type(name, session.planning()).type());
  }

  private List<SqlType> associated(List<TypeName> written) {
    if (written.size() > 2) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "one or two argument types must be specified");
    }
    return written.stream().map(this::type).toList();
  }

  /**
   * The members that a statement lists.
   *
   * @param indexed the type of the class; null in a family
   */
  private List<Member> members(
      List<FamilyMember> written, String method, @Nullable SqlType indexed) {
    var members = new ArrayList<Member>();
    for (FamilyMember each : written) {
      checkNumber(each, method);
      ObjectReference object = Objects.requireNonNull(each.object());
      Member member =
          each.isOperator()
              ? operator(each, object, method, indexed)
              : function(each, object, method, indexed);
      if (members.stream().anyMatch(member::hasPlaceOf)) {
        throw invalid(
            "%s number %d for %s appears more than once"
                .formatted(
                    member.isOperator() ? "operator" : "function", member.number(), types(member)));
      }
      members.add(member);
    }
    return members;
  }

  private Member operator(
      FamilyMember written, ObjectReference object, String method, @Nullable SqlType indexed) {
    List<TypeName> names = object.argumentTypes();
    if (names == null && indexed == null) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR,
          "operator argument types must be specified in ALTER OPERATOR FAMILY");
    }
    List<SqlType> types =
        names == null ? Collections.nCopies(2, Objects.requireNonNull(indexed)) : associated(names);
    if (types.size() == 1) {
      throw invalid("index operators must be binary");
    }
    OperatorDef operator =
        new OperatorText(session.catalog(), session.searchPath())
            .find(
                object.name().schema(),
                object.name().name(),
                new ArrayList<@Nullable SqlType>(types));
    if (operator == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_FUNCTION,
          "operator does not exist: %s %s %s",
          named.typeName(types.getFirst()),
          object.name().display(),
          named.typeName(types.getLast()));
    }
    QualifiedName order = written.sortFamily();
    int sortFamily = order == null ? 0 : familyOid(order, "btree");
    if (order != null && !like(method).equals("gist") && !like(method).equals("spgist")) {
      throw invalid("access method \"" + method + "\" does not support ordering operators");
    }
    if (order == null && operator.function().returnType() != BuiltinTypes.BOOL) {
      throw invalid("index search operators must return boolean");
    }
    return new Member(
        named.newOid(),
        true,
        written.number(),
        types.getFirst().oid(),
        types.getLast().oid(),
        operator.oid(),
        sortFamily);
  }

  private Member function(
      FamilyMember written, ObjectReference object, String method, @Nullable SqlType indexed) {
    List<TypeName> arguments = Objects.requireNonNullElse(object.argumentTypes(), List.of());
    List<SqlType> inputs = arguments.stream().map(this::type).toList();
    var function = ServerCalledFunction.find(session, object.name(), inputs);
    List<SqlType> types = associated(written.types());
    List<SqlType> implied =
        implied(
            method,
            written.number(),
            new Signature(inputs.stream().map(SqlType::base).toList(), function.resultOid()));
    if (types.isEmpty()) {
      types = !implied.isEmpty() ? implied : indexed == null ? List.of() : List.of(indexed);
    }
    if (types.isEmpty()) {
      throw invalid("associated data types must be specified for index support function");
    }
    if (method.equals("btree") && written.number() == 4 && types.getFirst() != types.getLast()) {
      throw invalid("btree equal image functions must not be cross-type");
    }
    return new Member(
        named.newOid(),
        false,
        written.number(),
        types.getFirst().oid(),
        types.getLast().oid(),
        function.oid(),
        0);
  }

  private record Signature(List<SqlType> argumentTypes, int resultOid) {}

  /** Checks the signature of a support function, and returns the types that it tells. */
  private static List<SqlType> implied(String method, int number, Signature function) {
    List<SqlType> arguments = function.argumentTypes();
    switch (method + number) {
      case "btree1" ->
          requireSignature(
              function,
              2,
              BuiltinTypes.INT4,
              "btree comparison functions",
              "have two arguments",
              "integer");
      case "btree2" -> {
        if (!arguments.equals(List.of(BuiltinTypes.INTERNAL))) {
          throw invalid("btree sort support functions must accept type \"internal\"");
        } else if (function.resultOid() != BuiltinTypes.VOID.oid()) {
          throw invalid("btree sort support functions must return void");
        }
        return List.of();
      }
      case "btree3" ->
          requireSignature(
              function,
              5,
              BuiltinTypes.BOOL,
              "btree in_range functions",
              "have five arguments",
              "boolean");
      case "hash1" ->
          requireSignature(
              function, 1, BuiltinTypes.INT4, "hash function 1", "have one argument", "integer");
      case "hash2" ->
          requireSignature(
              function, 2, BuiltinTypes.INT8, "hash function 2", "have two arguments", "bigint");
      case "btree4" -> {
        requireSignature(
            function,
            1,
            BuiltinTypes.BOOL,
            "btree equal image functions",
            "have one argument",
            "boolean");
        return List.of();
      }
      default -> {
        return List.of();
      }
    }
    return List.of(
        arguments.getFirst(), arguments.get(method.equals("hash") ? 0 : number == 1 ? 1 : 2));
  }

  private static void requireSignature(
      Signature function,
      int count,
      SqlType result,
      String subject,
      String arguments,
      String resultName) {
    if (function.argumentTypes().size() != count) {
      throw invalid(subject + " must " + arguments);
    }
    if (function.resultOid() != result.oid()) {
      throw invalid(subject + " must return " + resultName);
    }
  }
}
