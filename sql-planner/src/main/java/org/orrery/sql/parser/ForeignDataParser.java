package org.orrery.sql.parser;

import static org.orrery.sql.parser.lexer.PgKeyword.ADD;
import static org.orrery.sql.parser.lexer.PgKeyword.CREATE;
import static org.orrery.sql.parser.lexer.PgKeyword.DATA;
import static org.orrery.sql.parser.lexer.PgKeyword.DROP;
import static org.orrery.sql.parser.lexer.PgKeyword.EXCEPT;
import static org.orrery.sql.parser.lexer.PgKeyword.FOR;
import static org.orrery.sql.parser.lexer.PgKeyword.FOREIGN;
import static org.orrery.sql.parser.lexer.PgKeyword.FROM;
import static org.orrery.sql.parser.lexer.PgKeyword.HANDLER;
import static org.orrery.sql.parser.lexer.PgKeyword.IMPORT;
import static org.orrery.sql.parser.lexer.PgKeyword.INHERITS;
import static org.orrery.sql.parser.lexer.PgKeyword.INTO;
import static org.orrery.sql.parser.lexer.PgKeyword.LIMIT;
import static org.orrery.sql.parser.lexer.PgKeyword.NO;
import static org.orrery.sql.parser.lexer.PgKeyword.NULL;
import static org.orrery.sql.parser.lexer.PgKeyword.OF;
import static org.orrery.sql.parser.lexer.PgKeyword.OPTIONS;
import static org.orrery.sql.parser.lexer.PgKeyword.PARTITION;
import static org.orrery.sql.parser.lexer.PgKeyword.SCHEMA;
import static org.orrery.sql.parser.lexer.PgKeyword.SERVER;
import static org.orrery.sql.parser.lexer.PgKeyword.SET;
import static org.orrery.sql.parser.lexer.PgKeyword.TABLE;
import static org.orrery.sql.parser.lexer.PgKeyword.TO;
import static org.orrery.sql.parser.lexer.PgKeyword.TYPE;
import static org.orrery.sql.parser.lexer.PgKeyword.USER;
import static org.orrery.sql.parser.lexer.PgKeyword.VALIDATOR;
import static org.orrery.sql.parser.lexer.PgKeyword.VERSION;
import static org.orrery.sql.parser.lexer.PgKeyword.WRAPPER;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.ObjectStatement.Edit;
import org.orrery.sql.parser.ast.ObjectStatement.OptionEdit;
import org.orrery.sql.parser.ast.ObjectStatement.WrapperFunction;
import org.orrery.sql.parser.ast.Persistence;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableElement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.lexer.TokenBuffer;
import org.orrery.sql.parser.lexer.TokenCursor;

/**
 * Foreign-data wrappers, servers, user mappings and foreign tables, from behind the words for the
 * sort.
 */
final class ForeignDataParser {

  private final PgParser parser;
  private final TokenCursor cursor;

  /** The OPTIONS in the column definitions that have been parsed and not taken yet. */
  private final List<AlterTableCommand.ForeignOptions> ofColumns = new ArrayList<>();

  ForeignDataParser(PgParser parser, TokenCursor cursor) {
    this.parser = parser;
    this.cursor = cursor;
  }

  Statement createWrapper(int position) {
    return new ObjectStatement.CreateWrapper(cursor.colId(), functions(), options(false), position);
  }

  Statement alterWrapper(String name, int position) {
    return new ObjectStatement.AlterWrapper(name, functions(), options(true), position);
  }

  private List<WrapperFunction> functions() {
    var functions = new ArrayList<WrapperFunction>();
    while (cursor.is(NO) || cursor.is(HANDLER) || cursor.is(VALIDATOR)) {
      int position = cursor.position();
      boolean isNone = cursor.accept(NO);
      boolean isHandler = cursor.accept(HANDLER);
      if (!isHandler) {
        cursor.expect(VALIDATOR);
      }
      functions.add(new WrapperFunction(isHandler, isNone ? null : cursor.anyName(), position));
    }
    return List.copyOf(functions);
  }

  /**
   * OPTIONS (…), if it is next.
   *
   * @param mayEdit whether ADD, SET and DROP are allowed
   */
  List<OptionEdit> options(boolean mayEdit) {
    if (!cursor.accept(OPTIONS)) {
      return List.of();
    }
    cursor.expect('(');
    var options = new ArrayList<OptionEdit>();
    do {
      Edit edit = Edit.ADD;
      if (mayEdit && cursor.kindAhead(1) != TokenBuffer.STRING && !cursor.accept(ADD)) {
        edit = cursor.accept(SET) ? Edit.SET : cursor.accept(DROP) ? Edit.DROP : Edit.ADD;
      }
      options.add(
          new OptionEdit(edit, cursor.colLabel(), edit == Edit.DROP ? "" : cursor.expectString()));
    } while (cursor.accept(','));
    cursor.expect(')');
    return List.copyOf(options);
  }

  Statement createServer(int position) {
    boolean ifNotExists = cursor.acceptIfNotExists();
    String name = cursor.colId();
    String type = cursor.accept(TYPE) ? cursor.expectString() : null;
    String version = cursor.accept(VERSION) ? version() : null;
    cursor.expect(FOREIGN, DATA);
    cursor.expect(WRAPPER);
    return new ObjectStatement.CreateServer(
        name, ifNotExists, type, version, cursor.colId(), options(false), position);
  }

  Statement alterServer(String name, int position) {
    boolean setsVersion = cursor.accept(VERSION);
    return new ObjectStatement.AlterServer(
        name, setsVersion, setsVersion ? version() : null, options(true), position);
  }

  private @Nullable String version() {
    return cursor.accept(NULL) ? null : cursor.expectString();
  }

  Statement createUserMapping(int position) {
    boolean ifNotExists = cursor.acceptIfNotExists();
    return new ObjectStatement.CreateUserMapping(
        role(), server(), ifNotExists, options(false), position);
  }

  Statement alterUserMapping(int position) {
    RoleName role = role();
    String server = server();
    if (!cursor.is(OPTIONS)) {
      throw cursor.syntaxError();
    }
    return new ObjectStatement.AlterUserMapping(role, server, options(true), position);
  }

  Statement dropUserMapping(int position) {
    boolean ifExists = cursor.acceptIfExists();
    return new ObjectStatement.DropUserMapping(role(), server(), ifExists, position);
  }

  private RoleName role() {
    cursor.expect(FOR);
    int position = cursor.position();
    return cursor.accept(USER)
        ? new RoleName(RoleName.Kind.CURRENT_USER, "", position)
        : parser.objects.roleName();
  }

  /** SERVER and its name. */
  private String server() {
    cursor.expect(SERVER);
    return cursor.colId();
  }

  /** IMPORT FOREIGN SCHEMA, from IMPORT on. */
  Statement importSchema(int position) {
    cursor.expect(IMPORT);
    cursor.expect(FOREIGN, SCHEMA);
    String _ = cursor.colId();
    if (cursor.accept(LIMIT, TO) || cursor.accept(EXCEPT)) {
      cursor.expect('(');
      List<TableRef.Relation> _ = parser.objects.relations();
      cursor.expect(')');
    }
    cursor.expect(FROM);
    String server = server();
    cursor.expect(INTO);
    String schema = cursor.colId();
    List<OptionEdit> _ = options(false);
    return new ObjectStatement.ImportForeignSchema(server, schema, position);
  }

  /** CREATE FOREIGN TABLE, from CREATE on. */
  Statement createTable(int position) {
    cursor.expect(CREATE);
    cursor.expect(FOREIGN, TABLE);
    boolean ifNotExists = cursor.acceptIfNotExists();
    QualifiedName name = cursor.qualifiedName();
    ofColumns.clear();
    DdlStatement.PartitionOf partitionOf = null;
    List<QualifiedName> inherits = List.of();
    List<TableElement> elements;
    if (cursor.accept(PARTITION, OF)) {
      QualifiedName parent = cursor.qualifiedName();
      elements = cursor.is('(') ? parser.constraints.tableElements(true) : List.of();
      partitionOf = new DdlStatement.PartitionOf(parent, parser.relations.partitionBound());
    } else {
      elements = parser.constraints.tableElements(false);
    }
    if (cursor.accept(INHERITS)) {
      cursor.expect('(');
      inherits = cursor.qualifiedNameList();
      cursor.expect(')');
    }
    var table =
        new DdlStatement.CreateTable(
            name,
            Persistence.PERMANENT,
            ifNotExists,
            elements,
            inherits,
            null,
            partitionOf,
            null,
            null,
            List.of(),
            DdlStatement.OnCommit.NOT_SET,
            null,
            position);
    return new ObjectStatement.CreateForeignTable(
        table, server(), options(false), takeColumnOptions(), position);
  }

  /** OPTIONS in the definition of a column, if it is next. */
  void columnOptions(String column, int position) {
    if (cursor.is(OPTIONS)) {
      ofColumns.add(new AlterTableCommand.ForeignOptions(column, options(false), position));
    }
  }

  /** The OPTIONS of the column definitions since the last call. */
  List<AlterTableCommand.ForeignOptions> takeColumnOptions() {
    List<AlterTableCommand.ForeignOptions> taken = List.copyOf(ofColumns);
    ofColumns.clear();
    return taken;
  }
}
