package org.orrery.sql.command.type;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.BuiltInBodies;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.pgcatalog.UncallableFunctions;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TypeFinder;

/**
 * CREATE TYPE name, and CREATE TYPE name (INPUT = …, OUTPUT = …). There are no functions in C, so a
 * base type's input and output functions are aliases of a built-in type's functions.
 */
public final class BaseTypeCommands {
  /** What says only how PostgreSQL lays values out in its pages. */
  private static final Set<String> LAYOUT =
      Set.of("like", "internallength", "passedbyvalue", "alignment");

  /** What ALTER TYPE can set, beside what is refused. */
  private static final Set<String> CHANGEABLE =
      Set.of("receive", "send", "typmod_in", "typmod_out", "analyze", "storage");

  private static final Set<String> FIXED =
      Set.of("input", "output", "category", "preferred", "default");

  private static final Set<String> REFUSED =
      Set.of("subscript", "element", "delimiter", "collatable");

  private static final Map<String, String> STORAGES =
      Map.of("plain", "p", "external", "e", "extended", "x", "main", "m");

  private final SessionAccess session;
  private final TypeCommands types;

  public BaseTypeCommands(SessionAccess session) {
    this.session = session;
    this.types = new TypeCommands(session);
  }

  /** Makes a shell, or a base type of a shell; the tag. */
  public String create(DdlStatement.DefineType create) {
    if (!session.currentRole().isSuperuser()) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE, "must be superuser to create a base type");
    }
    SchemaEntry schema = Names.creationSchema(session, create.name());
    String name = create.name().name();
    SqlType shell = session.catalog().type(schema.name(), name);
    if (shell != null && shell.isShell() && create.definition().isEmpty()) {
      throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "type \"%s\" already exists", name);
    }
    TypeEntry type = types.blank(schema, name);
    if (create.definition().isEmpty()) {
      session.apply(new CatalogChange(session.catalog()).dependOn(schema).put(type));
    } else if (shell == null || !shell.isShell()) {
      throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "type \"%s\" does not exist", name)
          .withHint(
              "Create the type as a shell type, then create its I/O functions, then do a full"
                  + " CREATE TYPE.");
    } else {
      types.put(type.with(definition(new TypeOptions(session, create.definition()), shell)));
    }
    return "CREATE TYPE";
  }

  /** ALTER TYPE … SET; the tag. */
  public String alter(AlterStatement.SetTypeOptions set) {
    var name =
        new TypeName(
            set.name().parts(),
            List.of(),
            List.of(),
            false,
            null,
            false,
            OrreryException.NO_POSITION);
    SqlType type = session.planner().type(name, session.planning()).type();
    var options = new TypeOptions(session, set.items());
    for (String item : options.names()) {
      if (item.equals("subscript")) {
        throw refused(item);
      } else if (!CHANGEABLE.contains(item)) {
        boolean isKnown = FIXED.contains(item) || LAYOUT.contains(item) || REFUSED.contains(item);
        throw OrreryException.of(
            SqlState.SYNTAX_ERROR,
            "type attribute \"%s\" %s",
            item,
            isKnown ? "cannot be changed" : "not recognized");
      }
    }
    if (!session.currentRole().isSuperuser()) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE, "must be superuser to alter a type");
    }
    if (type.variety() != SqlType.Variety.BASE || type.isArray()) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "%s is not a base type", TypeNames.format(type, -1));
    }
    TypeEntry entry = session.catalog().definedType(type.oid());
    if (entry == null || !(entry.definition() instanceof TypeEntry.Base old)) {
      throw OrreryException.notSupported("changing a built-in type is not supported");
    }
    TypeEntry.Base changed = changed(old, options, type);
    boolean wasPlain = old.storage() == null ? type.length() > 0 : old.storage().equals("p");
    if (!wasPlain && "p".equals(changed.storage())) {
      throw invalid("cannot change type's storage to PLAIN");
    }
    types.put(entry.with(changed));
    return set.tag();
  }

  private static OrreryException refused(String item) {
    return OrreryException.notSupported(
        "%s of base types is not supported", item.toUpperCase(Locale.ROOT));
  }

  /** Makes a shell of the result's type of a function, unless the type exists. */
  public void reserve(TypeName result) {
    var name = new QualifiedName(result.names(), result.position());
    if (!result.percentType()
        && result.arrayBounds().isEmpty()
        && TypeFinder.find(session, name) == null) {
      session.notice(
          Notice.notice(
                  SqlState.UNDEFINED_OBJECT, "type \"" + name.display() + "\" is not yet defined")
              .withDetail("Creating a shell type definition."));
      types.define(name, new TypeEntry.Shell());
    }
  }

  private TypeEntry.Base definition(TypeOptions options, SqlType shell) {
    for (String item : options.names()) {
      if (REFUSED.contains(item)) {
        throw refused(item);
      }
      if (!FIXED.contains(item) && !CHANGEABLE.contains(item) && !LAYOUT.contains(item)) {
        session.notice(
            Notice.warning(
                SqlState.SYNTAX_ERROR, "type attribute \"" + item + "\" not recognized"));
      }
    }
    for (String item : List.of("input", "output")) {
      if (options.name(item) == null) {
        throw invalid("type " + item + " function must be specified");
      }
    }
    FunctionDef input = function(options, "input", BuiltinTypes.CSTRING, shell);
    FunctionDef output = function(options, "output", shell, BuiltinTypes.CSTRING);
    SqlType like = body(input).returnType();
    if (like.variety() != SqlType.Variety.BASE
        || like.isArray()
        || body(output).argumentTypes().getFirst() != like) {
      throw OrreryException.notSupported(
          "the input and output functions of a base type must be those of one built-in base type");
    }
    requireAlike(shell, like);
    String category = Objects.requireNonNullElse(options.text("category"), "U");
    if (category.isEmpty()
        || category.charAt(0) < ' '
        || category.charAt(0) > '~'
        || category.startsWith("A")) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid type category \"%s\": must be simple ASCII",
          category);
    }
    var bare =
        new TypeEntry.Base(
            like.oid(),
            input.oid(),
            output.oid(),
            0,
            0,
            category.charAt(0),
            "true".equals(options.text("preferred")),
            options.text("default"),
            Map.of(),
            null);
    return changed(bare, options, shell);
  }

  /** A type with the options that both CREATE and ALTER take. */
  private TypeEntry.Base changed(TypeEntry.Base old, TypeOptions options, SqlType type) {
    FunctionDef input =
        body(Objects.requireNonNull(session.catalog().functions().function(old.inputOid())));
    var functions = new HashMap<>(old.functions());
    for (String item : List.of("typmod_in", "typmod_out", "analyze")) {
      QualifiedName name = options.name(item);
      if (options.isNone(item)) {
        functions.remove(item);
      } else if (name != null) {
        functions.put(item, further(item, name, input.returnType()));
      }
    }
    if (functions.containsKey("typmod_out") && !functions.containsKey("typmod_in")) {
      throw invalid(
          "type modifier output function is useless without a type modifier input function");
    }
    if (old.hasModifiers() && !functions.containsKey("typmod_in")) {
      // Stored definitions would no longer be understood.
      throw OrreryException.notSupported("taking the modifiers of a type away is not supported");
    }
    String storage = options.text("storage");
    return new TypeEntry.Base(
        old.likeOid(),
        old.inputOid(),
        old.outputOid(),
        options.name("receive") == null
            ? old.receiveOid()
            : binary(options, "receive", BuiltinTypes.INTERNAL, type, input, "recv"),
        options.name("send") == null
            ? old.sendOid()
            : binary(options, "send", type, BuiltinTypes.BYTEA, input, "send"),
        old.category(),
        old.isPreferred(),
        old.defaultText(),
        functions,
        storage == null ? old.storage() : storage(storage, input.returnType()));
  }

  private static String storage(String written, SqlType like) {
    String code = STORAGES.get(written.toLowerCase(Locale.ROOT));
    if (code == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "storage \"%s\" not recognized", written);
    }
    if (like.length() > 0 && !code.equals("p")) {
      throw invalid("fixed-size types must have storage PLAIN");
    }
    return code;
  }

  /**
   * The OID of a built-in function for modifiers, which must be those of the built-in type, or for
   * ANALYZE, which calls none.
   */
  private static int further(String item, QualifiedName name, SqlType like) {
    int oid = UncallableFunctions.oid(name.name());
    boolean fits =
        item.equals("analyze")
            ? name.name().endsWith("_typanalyze")
            : like != BuiltinTypes.INTERVAL
                && name.name().equals(like.name() + item.replace("_", ""));
    if (oid == 0 || !fits) {
      throw OrreryException.notSupported(
          "function %s cannot be the %s of this base type",
          name.display(), item.toUpperCase(Locale.ROOT));
    }
    return oid;
  }

  /**
   * The OID of a function for the binary form; 0 for NONE. Values have the binary form of the
   * built-in type, so it must be that type's function.
   *
   * @param suffix how that function's name ends where the input function's ends in {@code in}
   */
  private int binary(
      TypeOptions options,
      String item,
      SqlType argument,
      SqlType result,
      FunctionDef input,
      String suffix) {
    if (options.isNone(item)) {
      return 0;
    }
    FunctionDef function = function(options, item, argument, result);
    RoutineEntry routine = session.catalog().routine(function.oid());
    String wanted = input.name().replaceFirst("in$", suffix);
    if (routine == null
        || !routine.language().equals(RoutineEntry.INTERNAL)
        || !routine.source().equals(wanted)) {
      throw OrreryException.notSupported(
          "the %s function of this base type must be another name of %s", item, wanted);
    }
    return function.oid();
  }

  private FunctionDef function(TypeOptions options, String item, SqlType argument, SqlType result) {
    // An input function may also take the type and its modifier.
    List<SqlType> longer = List.of(argument, BuiltinTypes.OID, BuiltinTypes.INT4);
    QualifiedName name = Objects.requireNonNull(options.name(item));
    boolean isLonger =
        (item.equals("input") || item.equals("receive"))
            && SqlNames.functions(
                    session.catalog(), session.searchPath(), name.schema(), name.name())
                .stream()
                .anyMatch(each -> each.argumentTypes().equals(longer));
    FunctionDef function =
        Objects.requireNonNull(options.function(item, isLonger ? longer : List.of(argument)));
    if (function.returnType() != result) {
      throw invalid(
          "type " + item + " function " + function.name() + " must return type " + result.name());
    }
    if (function.volatility() == FunctionDef.Volatility.VOLATILE) {
      session.notice(
          Notice.warning(
              SqlState.INVALID_OBJECT_DEFINITION,
              "type " + item + " function " + function.name() + " should not be volatile"));
    }
    return function;
  }

  private FunctionDef body(FunctionDef function) {
    RoutineEntry routine = session.catalog().routine(function.oid());
    FunctionDef body =
        routine == null ? null : BuiltInBodies.find(session.catalog().functions(), routine);
    if (body == null) {
      throw OrreryException.notSupported(
          "function %s is not in language internal", function.name());
    }
    return body;
  }

  /** Functions that were made for the shell must take and give what the type turns out to be. */
  private void requireAlike(SqlType shell, SqlType like) {
    for (RoutineEntry routine : session.catalog().routines()) {
      if (routine.language().equals(RoutineEntry.INTERNAL)
          && routine.types().contains(shell)
          && !routine.inputTypes().contains(BuiltinTypes.INTERNAL)
          && BuiltInBodies.find(
                  session.catalog().functions(),
                  routine.withTypes(each -> each == shell ? like : each))
              == null) {
        throw OrreryException.notSupported(
            "function %s does not work on values of type %s",
            routine.name(), TypeNames.format(like, -1));
      }
    }
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_OBJECT_DEFINITION, "%s", message);
  }
}
