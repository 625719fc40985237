package org.orrery.sql.command.object;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.ConversionEntry;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchDictionaryEntry.Template;
import org.orrery.sql.catalog.SearchParserEntry;
import org.orrery.sql.catalog.SearchTemplateEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.UncallableFunctions;
import org.orrery.sql.pgcatalog.function.EncodingNames;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;

/**
 * Creates the objects that PostgreSQL makes of functions in C: access methods, conversions, and
 * parsers and templates of text search. Here the functions are those of built-in objects.
 */
final class NativeObjectCommands {

  private static final int INTERNAL = BuiltinTypes.INTERNAL.oid();
  private static final int INT4 = BuiltinTypes.INT4.oid();

  /** The functions of the parser {@code default}, by the options that name them. */
  private static final Map<String, String> PARSER_FUNCTIONS =
      Map.of(
          "start",
          "prsd_start",
          "gettoken",
          "prsd_nexttoken",
          "end",
          "prsd_end",
          "lextypes",
          "prsd_lextype",
          "headline",
          "prsd_headline");

  private final SessionAccess session;
  private final NamedObjects named;

  NativeObjectCommands(SessionAccess session) {
    this.session = session;
    this.named = new NamedObjects(session);
  }

  void create(ObjectStatement.CreateAccessMethod create) {
    String name = create.name();
    named.requireSuperuser(
        "create access method", name, "Must be superuser to create an access method.");
    if (AccessMethodEntry.find(session.catalog(), name) != null) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT, "access method \"%s\" already exists", name);
    }
    int handler = named.uncallable(create.handler(), List.of(INTERNAL));
    String wanted = create.isForTables() ? "table_am_handler" : "index_am_handler";
    SqlType result = session.catalog().type(UncallableFunctions.resultType(handler));
    if (result == null || !result.name().equals(wanted)) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "function %s must return type %s",
          create.handler().name(),
          wanted);
    }
    String indexMethod =
        OperatorClasses.BUILT_IN.methods().stream()
            .filter(
                each ->
                    new AccessMethodEntry(0, each, each).handler().equals(create.handler().name()))
            .findAny()
            .orElse(null);
    named.put(new AccessMethodEntry(named.newOid(), name, indexMethod));
  }

  void create(ObjectStatement.CreateConversion create) {
    SchemaEntry schema =
        Names.creationSchema(
            session, new QualifiedName(create.name().parts(), OrreryException.NO_POSITION));
    ConversionEntry.Way way = way(create);
    String name = create.name().name();
    if (TextObjects.CONVERSIONS.find(session.catalog(), schema.oid(), name) != null) {
      throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "conversion \"%s\" already exists", name);
    }
    if (create.isDefault()
        && TextObjects.CONVERSIONS.all(session.catalog()).stream()
            .anyMatch(
                each ->
                    each.isDefault()
                        && each.schemaOid() == schema.oid()
                        && each.way().equals(way))) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT,
          "default conversion for %s to %s already exists",
          EncodingNames.name(way.source()),
          EncodingNames.name(way.target()));
    }
    named.put(
        new ConversionEntry(
            named.newOid(),
            schema.oid(),
            name,
            session.currentRole().oid(),
            way,
            create.isDefault()),
        schema);
  }

  private ConversionEntry.Way way(ObjectStatement.CreateConversion create) {
    int source = encoding("source", create.source());
    int target = encoding("destination", create.target());
    if (source == EncodingNames.SQL_ASCII || target == EncodingNames.SQL_ASCII) {
      throw invalid("encoding conversion to or from \"SQL_ASCII\" is not supported");
    }
    List<Integer> types =
        List.of(INT4, INT4, BuiltinTypes.CSTRING.oid(), INTERNAL, INT4, BuiltinTypes.BOOL.oid());
    var way = new ConversionEntry.Way(source, target, named.uncallable(create.function(), types));
    if (TextObjects.CONVERSIONS.all(session.catalog()).stream()
        .noneMatch(each -> each.way().equals(way))) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "function %s does not convert from \"%s\" to \"%s\"",
          create.function().display(),
          EncodingNames.name(source),
          EncodingNames.name(target));
    }
    return way;
  }

  private static int encoding(String side, String name) {
    int number = EncodingNames.number(name);
    if (number < 0) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "%s encoding \"%s\" does not exist", side, name);
    }
    return number;
  }

  /** A parser without its place. */
  SearchParserEntry parser(List<Option> options) {
    Map<String, String> given = functions("parser", options, PARSER_FUNCTIONS);
    for (String option : List.of("start", "gettoken", "end", "lextypes")) {
      if (!given.containsKey(option)) {
        throw invalid("text search parser " + option + " method is required");
      }
    }
    if (!PARSER_FUNCTIONS.entrySet().containsAll(given.entrySet())) {
      throw notBuiltIn("parser");
    }
    return new SearchParserEntry(named.newOid(), 0, "", given.containsKey("headline"));
  }

  /** A template without its place. */
  SearchTemplateEntry template(List<Option> options) {
    Map<String, String> given = functions("template", options, functions(Template.SIMPLE));
    if (!given.containsKey("lexize")) {
      throw invalid("text search template lexize method is required");
    }
    for (Template each : Template.builtIn()) {
      if (functions(each).entrySet().containsAll(given.entrySet())) {
        return new SearchTemplateEntry(named.newOid(), 0, "", each, given.containsKey("init"));
      }
    }
    throw notBuiltIn("template");
  }

  private static Map<String, String> functions(Template template) {
    return Map.of("init", template.function("init"), "lexize", template.function("lexize"));
  }

  /**
   * The names of the functions that options give.
   *
   * @param models for each known option, a function with the arguments that it asks for
   */
  private Map<String, String> functions(
      String sort, List<Option> options, Map<String, String> models) {
    if (!session.currentRole().isSuperuser()) {
      throw Roles.denied("must be superuser to create text search " + sort + "s");
    }
    var given = new HashMap<String, String>();
    for (Option option : options) {
      String model = models.get(option.name());
      if (model == null) {
        throw OrreryException.of(
            SqlState.SYNTAX_ERROR,
            "text search %s parameter \"%s\" not recognized",
            sort,
            option.name());
      }
      var name = new QualifiedName(TextObjectCommands.name(option), OrreryException.NO_POSITION);
      int _ =
          named.uncallable(name, UncallableFunctions.argumentTypes(UncallableFunctions.oid(model)));
      given.put(option.name(), name.name());
    }
    return given;
  }

  private static OrreryException notBuiltIn(String sort) {
    return OrreryException.notSupported(
        "a text search %s must have the functions of a built-in one", sort);
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_OBJECT_DEFINITION, "%s", message);
  }
}
