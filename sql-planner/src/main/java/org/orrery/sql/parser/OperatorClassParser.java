package org.orrery.sql.parser;

import static org.orrery.sql.parser.lexer.PgKeyword.ADD;
import static org.orrery.sql.parser.lexer.PgKeyword.AS;
import static org.orrery.sql.parser.lexer.PgKeyword.BY;
import static org.orrery.sql.parser.lexer.PgKeyword.DEFAULT;
import static org.orrery.sql.parser.lexer.PgKeyword.DROP;
import static org.orrery.sql.parser.lexer.PgKeyword.FAMILY;
import static org.orrery.sql.parser.lexer.PgKeyword.FOR;
import static org.orrery.sql.parser.lexer.PgKeyword.FUNCTION;
import static org.orrery.sql.parser.lexer.PgKeyword.OPERATOR;
import static org.orrery.sql.parser.lexer.PgKeyword.ORDER;
import static org.orrery.sql.parser.lexer.PgKeyword.SEARCH;
import static org.orrery.sql.parser.lexer.PgKeyword.STORAGE;
import static org.orrery.sql.parser.lexer.PgKeyword.TYPE;
import static org.orrery.sql.parser.lexer.PgKeyword.USING;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.ObjectStatement.FamilyMember;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.lexer.TokenCursor;

/** Operator classes and families, from the name on. */
final class OperatorClassParser {

  private final PgParser parser;
  private final TokenCursor cursor;

  OperatorClassParser(PgParser parser, TokenCursor cursor) {
    this.parser = parser;
    this.cursor = cursor;
  }

  /** {@code name USING method}; the method takes the place of the reference's table. */
  ObjectReference reference() {
    QualifiedName name = cursor.anyName();
    int position = cursor.position();
    return new ObjectReference(
        name, null, new QualifiedName(List.of(method()), position), name.position());
  }

  private String method() {
    cursor.expect(USING);
    return cursor.colId();
  }

  Statement createFamily(int position) {
    return new ObjectStatement.CreateOperatorFamily(cursor.anyName(), method(), position);
  }

  Statement createClass(int position) {
    QualifiedName name = cursor.anyName();
    boolean isDefault = cursor.accept(DEFAULT);
    cursor.expect(FOR, TYPE);
    TypeName type = parser.types.typeName();
    String method = method();
    QualifiedName family = cursor.accept(FAMILY) ? cursor.anyName() : null;
    cursor.expect(AS);
    var storage = new ArrayList<TypeName>();
    List<FamilyMember> members = members(storage);
    return new ObjectStatement.CreateOperatorClass(
        name, isDefault, type, method, family, members, List.copyOf(storage), position);
  }

  /** ALTER OPERATOR FAMILY, from behind the reference. */
  Statement alterFamily(ObjectReference family, int position) {
    boolean isDrop = cursor.accept(DROP);
    var storage = new ArrayList<TypeName>();
    var members = new ArrayList<FamilyMember>();
    if (isDrop) {
      do {
        members.add(new FamilyMember(isOperator(), cursor.expectInteger(), types(), null, null));
      } while (cursor.accept(','));
    } else {
      cursor.expect(ADD);
      members.addAll(members(storage));
    }
    String method = Objects.requireNonNull(family.table()).name();
    return new ObjectStatement.AlterOperatorFamily(
        family.name(), method, isDrop, List.copyOf(members), List.copyOf(storage), position);
  }

  private List<FamilyMember> members(List<TypeName> storage) {
    var members = new ArrayList<FamilyMember>();
    do {
      if (cursor.accept(STORAGE)) {
        storage.add(parser.types.typeName());
      } else {
        members.add(isOperator() ? operator() : function());
      }
    } while (cursor.accept(','));
    return List.copyOf(members);
  }

  private boolean isOperator() {
    boolean isOperator = cursor.accept(OPERATOR);
    if (!isOperator) {
      cursor.expect(FUNCTION);
    }
    return isOperator;
  }

  private FamilyMember operator() {
    int number = cursor.expectInteger();
    int mark = cursor.mark();
    ObjectReference operator = ObjectReference.of(parser.objects.operatorName());
    if (cursor.is('(')) {
      cursor.reset(mark);
      operator = parser.objects.reference(ObjectKind.OPERATOR);
    }
    QualifiedName sortFamily = null;
    if (cursor.accept(FOR) && !cursor.accept(SEARCH)) {
      cursor.expect(ORDER, BY);
      sortFamily = cursor.anyName();
    }
    return new FamilyMember(true, number, List.of(), operator, sortFamily);
  }

  private FamilyMember function() {
    int number = cursor.expectInteger();
    List<TypeName> types = cursor.is('(') ? types() : List.of();
    return new FamilyMember(
        false, number, types, parser.objects.reference(ObjectKind.FUNCTION), null);
  }

  private List<TypeName> types() {
    return cursor.listInParentheses(parser.types::typeName);
  }
}
