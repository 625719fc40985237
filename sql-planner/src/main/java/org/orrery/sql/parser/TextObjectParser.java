package org.orrery.sql.parser;

import static org.orrery.sql.parser.lexer.PgKeyword.*;
import static org.orrery.sql.parser.lexer.PgKeyword.TO;

import java.util.ArrayList;
import java.util.List;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.ObjectStatement.Edit;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.lexer.TokenCursor;

/** CREATE and ALTER of collations, conversions and the objects of text search. */
final class TextObjectParser {

  private final PgParser parser;
  private final TokenCursor cursor;

  TextObjectParser(PgParser parser, TokenCursor cursor) {
    this.parser = parser;
    this.cursor = cursor;
  }

  /** What follows the kind of object. */
  Statement create(ObjectKind kind, int position) {
    boolean isCollation = kind == ObjectKind.COLLATION;
    boolean ifNotExists = isCollation && cursor.acceptIfNotExists();
    QualifiedName name = cursor.anyName();
    QualifiedName source = isCollation && cursor.accept(FROM) ? cursor.anyName() : null;
    return new ObjectStatement.CreateTextObject(
        kind,
        name,
        ifNotExists,
        source,
        source == null ? parser.options.relationOptions() : List.of(),
        position);
  }

  /** CREATE CONVERSION, from its name on. */
  Statement createConversion(boolean isDefault, int position) {
    QualifiedName name = cursor.anyName();
    cursor.expect(FOR);
    String source = cursor.expectString();
    cursor.expect(TO);
    String target = cursor.expectString();
    cursor.expect(FROM);
    return new ObjectStatement.CreateConversion(
        name, isDefault, source, target, cursor.anyName(), position);
  }

  /** What follows the object's name. */
  Statement alter(ObjectKind kind, QualifiedName name, int position) {
    if (kind == ObjectKind.COLLATION) {
      cursor.expect(REFRESH, VERSION);
      return new ObjectStatement.RefreshCollation(name, position);
    }
    return kind == ObjectKind.TEXT_SEARCH_DICTIONARY
        ? new ObjectStatement.AlterDictionary(name, parser.options.relationOptions(), position)
        : mapping(name, position);
  }

  private Statement mapping(QualifiedName name, int position) {
    Edit edit = cursor.accept(ADD) ? Edit.ADD : cursor.accept(DROP) ? Edit.DROP : Edit.SET;
    if (edit == Edit.SET) {
      cursor.expect(ALTER);
    }
    cursor.expect(MAPPING);
    boolean ifExists = edit == Edit.DROP && cursor.acceptIfExists();
    var tokens = new ArrayList<String>();
    if (edit != Edit.SET || !cursor.is(REPLACE)) {
      cursor.expect(FOR);
      do {
        tokens.add(cursor.colId());
      } while (cursor.accept(','));
    }
    QualifiedName replaced = edit == Edit.SET && cursor.accept(REPLACE) ? cursor.anyName() : null;
    var dictionaries = new ArrayList<QualifiedName>();
    if (edit != Edit.DROP) {
      cursor.expect(WITH);
      do {
        dictionaries.add(cursor.anyName());
      } while (replaced == null && cursor.accept(','));
    }
    return new ObjectStatement.AlterMapping(
        name, edit, ifExists, List.copyOf(tokens), replaced, List.copyOf(dictionaries), position);
  }
}
