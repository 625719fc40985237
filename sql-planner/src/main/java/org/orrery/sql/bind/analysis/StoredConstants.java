package org.orrery.sql.bind.analysis;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.OidNames;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.storage.api.CatalogStore;

/**
 * Constants and casts as the catalog keeps them: as their types write them, whatever the session.
 */
public final class StoredConstants {

  private final Analysis analysis;

  private final FormatSettings written;

  public StoredConstants(Analysis analysis) {
    this(analysis, FormatSettings.DEFAULT);
  }

  /** For constants that are shown as a session writes values. */
  public StoredConstants(Analysis analysis, FormatSettings written) {
    this.analysis = analysis;
    this.written = written;
  }

  /** An operand converted to a type, which is named so that the search path does not matter. */
  public Expression cast(Expression operand, SqlType type) {
    TypeName name = name(type, TypeName.system(type.name(), operand.position()));
    return new Expression.TypeCast(fixed(operand, type, -1), name, operand.position());
  }

  /** A type's name that the search path does not matter for, with the modifiers of another name. */
  public TypeName name(SqlType type, TypeName modified) {
    // An oidvector has elements too, but a name of its own.
    SqlType element =
        type.isArray() && !type.isConstrained() && type.array() == null ? type.element() : null;
    SqlType named = element == null ? type : element;
    List<Expression> modifiers = modified.modifiers();
    if (named == BuiltinTypes.NUMERIC && modifiers.size() == 1) {
      modifiers =
          List.of(modifiers.getFirst(), new Expression.IntegerLiteral(0, modified.position()));
    }
    return new TypeName(
        List.of("pg_catalog", typeName(named)),
        modifiers,
        element == null ? List.of() : List.of(-1),
        false,
        modified.intervalFields(),
        false,
        modified.position());
  }

  /** A type's name, or {@code #} and its OID where the search path need not lead to it. */
  static String typeName(SqlType type) {
    return OidNames.isNamedByOid(type) ? OidNames.of(type.oid()) : type.name();
  }

  /**
   * The name of a user's type, function or schema becomes its OID; built-in ones keep their names.
   */
  private Expression byOid(String name, SqlType type, int position) {
    long oid = analysis.format.names().oidOf(type, name);
    boolean isUsers =
        oid >= CatalogStore.OID_FIRST
            && (type != BuiltinTypes.REGTYPE || analysis.catalog.type((int) oid) != null);
    return new Expression.StringLiteral(isUsers ? Long.toString(oid) : name, position);
  }

  /**
   * A constant as its type writes it. So a time means what it means now, whatever time zone reads
   * it later.
   */
  public Expression fixed(Expression operand, SqlType type, int typmod) {
    if (!(operand instanceof Expression.StringLiteral(String text, int position))) {
      return operand;
    }
    if (type == BuiltinTypes.REGCLASS || TextObjects.namedBy(type.name()) != null) {
      boolean isOid = !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
      if (isOid) {
        return operand;
      }
      return new Expression.StringLiteral(
          Long.toString(analysis.format.names().oidOf(type, text)), position);
    }
    if (type == BuiltinTypes.REGTYPE
        || type == BuiltinTypes.REGNAMESPACE
        || type == BuiltinTypes.REGPROC
        || type == BuiltinTypes.REGPROCEDURE) {
      return text.matches("[0-9]*|-") ? operand : byOid(text, type, position);
    }
    // Texts are as they are written; names of objects may change.
    boolean hasNames = type.isDefined() ? needsSession(type) : type.name().startsWith("reg");
    if (hasNames || type.category() == 'S' || type == BuiltinTypes.UNKNOWN) {
      return operand;
    }
    Vector value = Vector.allocate(type.kind(), 1);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    type.codec().parseText(bytes, 0, bytes.length, typmod, analysis.literalFormat(), value, 0);
    var sink = new ByteSink(32);
    type.codec().formatText(value, 0, written, sink);
    return new Expression.StringLiteral(
        new String(sink.toByteArray(), StandardCharsets.UTF_8), position);
  }

  /** Whether only a session can write a value: some part names an object or has a user's output. */
  private static boolean needsSession(SqlType declared) {
    SqlType type = declared.base();
    SqlType part = type.isArray() ? type.element() : type.subtype();
    return type.isUsersBase()
        || type == BuiltinTypes.ACLITEM
        || (!type.isDefined() && type.name().startsWith("reg"))
        || (part != null && needsSession(part))
        || type.attributes().stream().anyMatch(field -> needsSession(field.type()));
  }
}
