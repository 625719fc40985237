package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.catalog.CastEntry;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypedTableEntry;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.scalar.OidCasts;
import org.orrery.sql.inheritance.TableTree;

/**
 * Conversions between types: which exist in a context, and making them.
 *
 * @see <a href="https://www.postgresql.org/docs/15/typeconv.html">PostgreSQL, chapter 10</a>
 */
public final class Coercion {

  private final Analysis analysis;

  Coercion(Analysis analysis) {
    this.analysis = analysis;
  }

  /** A way from one type to another. */
  private sealed interface Path {
    record Relabel() implements Path {}

    record Function(FunctionDef function) implements Path {}

    record Text() implements Path {}

    /** Element by element. */
    record Elements(SqlType source, SqlType target) implements Path {}
  }

  private @Nullable Path path(SqlType source, SqlType target, Context context) {
    if (source == target) {
      return new Path.Relabel();
    }
    if (source.variety() == SqlType.Variety.COMPOSITE && target == BuiltinTypes.RECORD) {
      return new Path.Relabel();
    }
    if (source == BuiltinTypes.RECORD && target.variety() == SqlType.Variety.COMPOSITE) {
      // Rows that are written out are converted field by field and do not come here.
      return new Path.Text();
    }
    CastDef cast = analysis.functions.cast(source, target);
    if (cast != null) {
      if (context.compareTo(cast.context()) < 0) {
        return null;
      }
      FunctionDef ofOid = OidCasts.of(cast);
      if (ofOid != null) {
        return new Path.Function(ofOid);
      }
      return switch (cast.method()) {
        case BINARY -> new Path.Relabel();
        case INOUT -> new Path.Text();
        case FUNCTION -> {
          FunctionDef function = cast.function();
          yield function == null ? new Path.Text() : new Path.Function(function);
        }
      };
    }
    SqlType sourceElement = source.element();
    SqlType targetElement = target.element();
    // Nothing becomes an oidvector or int2vector element by element.
    if (source.isArray()
        && sourceElement != null
        && targetElement != null
        && targetElement.array() == target) {
      return path(sourceElement, targetElement, context) == null
          ? null
          : new Path.Elements(sourceElement, targetElement);
    }
    if (target.category() == 'S' && context.compareTo(Context.ASSIGNMENT) >= 0) {
      return isPlain(source) ? new Path.Text() : null;
    }
    if (source.category() == 'S' && context == Context.EXPLICIT) {
      return isPlain(target) ? new Path.Text() : null;
    }
    return null;
  }

  private static boolean isPlain(SqlType type) {
    return type.variety() != SqlType.Variety.PSEUDO
        || type == BuiltinTypes.RECORD
        || type == BuiltinTypes.RECORD_ARRAY
        || type == BuiltinTypes.CSTRING
        || type == BuiltinTypes.VOID;
  }

  /** Whether a value of a type can become another type in a context. */
  public boolean isPossible(SqlType source, SqlType target, Context context) {
    return source == target
        || target == BuiltinTypes.ANY
        || source == BuiltinTypes.UNKNOWN
        || Polymorphism.isPolymorphic(target)
        || path(source, target, context) != null
        || isInherited(source, target);
  }

  /**
   * Whether {@code source} is the row type of a table that inherits from the table of {@code
   * target}, or that was created OF {@code target}.
   */
  private boolean isInherited(SqlType source, SqlType target) {
    return source != target
        && source.variety() == SqlType.Variety.COMPOSITE
        && target.variety() == SqlType.Variety.COMPOSITE
        && RowTypes.relation(analysis.catalog, source) instanceof TableEntry child
        && (TypedTableEntry.typeOf(analysis.catalog, child.oid()) == target.oid()
            || (RowTypes.relation(analysis.catalog, target) instanceof TableEntry parent
                && TableTree.all(analysis.catalog, parent).stream()
                    .anyMatch(each -> each.oid() == child.oid())));
  }

  /** Whether all arguments can become the types of a candidate. */
  public boolean isPossible(List<SqlType> sources, List<SqlType> targets, Context context) {
    for (int i = 0; i < sources.size(); i++) {
      if (!isPossible(sources.get(i), targets.get(i), context)) {
        return false;
      }
    }
    return Polymorphism.isConsistent(this, sources, targets);
  }

  /** Whether the same bytes serve for both types, so that ordering by one is ordering by both. */
  public boolean isBinaryCoercible(SqlType source, SqlType target) {
    return path(source, target, Context.IMPLICIT) instanceof Path.Relabel;
  }

  /**
   * An argument or operand as declared. A row keeps its own type where any will do: it says how its
   * fields are called and ordered.
   */
  public RexNode argument(Bound value, SqlType declared) {
    return declared == BuiltinTypes.RECORD && value.type().variety() == SqlType.Variety.COMPOSITE
        ? value(value).rex()
        : implicit(value, declared);
  }

  /** Converts without a modifier, as arguments are; the conversion must be possible. */
  public RexNode implicit(Bound value, SqlType target) {
    Bound.Value row =
        target.isDefined() || isInherited(value.type(), target)
            ? tryConvert(value, target, -1, Context.IMPLICIT)
            : null;
    return (row == null ? convert(value, target, -1, Context.IMPLICIT) : row).rex();
  }

  /**
   * Converts, with a modifier (-1 for none).
   *
   * @return null when there is no such conversion in the context
   */
  public Bound.@Nullable Value tryConvert(
      Bound value, SqlType target, int typmod, Context context) {
    if (target.isConstrained()) {
      if (value instanceof Bound.Value known && known.declared() == target) {
        return known;
      }
      Bound.Value base =
          target.variety() != SqlType.Variety.DOMAIN && !value.type().isArray()
              ? arrayOfDomain(value, target, context)
              : tryConvert(value, target.base(), target.baseTypmod(), context);
      return base == null
          ? null
          : analysis
              .collations
              .ofDomain(DomainRules.constrained(analysis, base, target), target)
              .as(target);
    }
    if (target.variety() == SqlType.Variety.COMPOSITE) {
      switch (value) {
        case Bound.Row row -> {
          if (analysis.storedNames != null) {
            analysis.storedNames.types.note(row, target);
          }
          return composite(row.fields(), target, context, row.position());
        }
        case Bound.Composite whole -> {
          return composite(whole.fields(), target, context, whole.position());
        }
        default -> {
          List<Bound> fields = fittingFields(value, target, context);
          if (fields != null) {
            return composite(fields, target, context, value.position());
          }
        }
      }
    }
    if (isInherited(value.type(), target)) {
      return Composites.asParent(analysis, value(value), target);
    }
    if (!isPossible(value.type(), target, context)) {
      return null;
    }
    Bound.Value converted = convert(value, target, typmod, context);
    return target.isDefined() && value.type() != target
        ? DomainRules.constrained(analysis, converted, target)
        : converted;
  }

  /** The elements in an array's text are input, which not even a cast cuts to their length. */
  private Bound.@Nullable Value arrayOfDomain(Bound text, SqlType target, Context context) {
    Bound read = text.isUnknown() ? text : tryConvert(text, target.base(), -1, context);
    try {
      return read == null
          ? null
          : tryConvert(read, target.base(), target.baseTypmod(), Context.ASSIGNMENT);
    } catch (OrreryException e) {
      throw text instanceof Bound.Literal ? e.at(text.position()) : e;
    }
  }

  /**
   * The fields of a subquery's whole row, if each can become a composite type's field. Null for
   * other values; a record is then converted by its text.
   */
  private @Nullable List<Bound> fittingFields(Bound value, SqlType target, Context context) {
    if (!(value instanceof Bound.Value whole
        && whole.type() == BuiltinTypes.RECORD
        && whole.rex() instanceof RexCall call
        && call.getOperator() instanceof PgForm form
        && form.form() instanceof PgForm.RowOf
        && !call.getOperands().isEmpty()
        && !Volatility.isVolatile(call))) {
      return null;
    }
    List<Bound> fields =
        Composites.expand(analysis, whole, whole.position()).stream().map(Target::value).toList();
    List<SqlType.Attribute> attributes = target.attributes();
    boolean fits =
        fields.size() <= attributes.size()
            && IntStream.range(0, fields.size())
                .allMatch(i -> isPossible(fields.get(i).type(), attributes.get(i).type(), context));
    return fits ? fields : null;
  }

  /** A row with its fields converted to the fields of a composite type. */
  private Bound.Value composite(
      List<? extends Bound> given, SqlType target, Context context, int position) {
    List<SqlType.Attribute> attributes = target.attributes();
    var fields = new ArrayList<Bound>(given);
    // A stored row such as ROW(t.*) has NULL for the fields that the type has got since.
    while (fields.size() < attributes.size() && analysis.isOfCatalogOrDump()) {
      SqlType type = attributes.get(fields.size()).type();
      fields.add(new Bound.Value(analysis.constant(type, null), type, -1, position));
    }
    if (fields.size() != attributes.size()) {
      throw rowMismatch(target, position)
          .withDetail(
              fields.size() < attributes.size()
                  ? "Input has too few columns."
                  : "Input has too many columns.");
    }
    var converted = new ArrayList<RexNode>();
    for (int i = 0; i < fields.size(); i++) {
      SqlType.Attribute attribute = attributes.get(i);
      Bound.Value field =
          tryConvert(
              fields.get(i),
              DomainRules.declared(analysis, attribute),
              attribute.typmod(),
              context);
      if (field == null) {
        throw rowMismatch(target, position)
            .withDetail(
                "Cannot cast type "
                    + TypeNames.format(fields.get(i).type(), -1)
                    + " to "
                    + TypeNames.format(attribute.type(), -1)
                    + " in column "
                    + (i + 1)
                    + ".");
      }
      converted.add(field.rex());
    }
    List<String> names = attributes.stream().map(SqlType.Attribute::name).toList();
    return new Bound.Value(
        analysis.form(new PgForm.RowOf(names), target, converted), target, -1, position);
  }

  private static OrreryException rowMismatch(SqlType target, int position) {
    return OrreryException.of(
            SqlState.CANNOT_COERCE, "cannot cast type record to %s", TypeNames.format(target, -1))
        .at(position);
  }

  /** Converts as a cast or assignment does. */
  public Bound.Value convertOrFail(
      Bound value, SqlType target, int typmod, Context context, int position) {
    Bound.Value converted =
        value instanceof Bound.Row row && target.variety() == SqlType.Variety.COMPOSITE
            ? composite(row.fields(), target, context, position)
            : tryConvert(value, target, typmod, context);
    if (converted == null) {
      throw impossible(value, target).at(position);
    }
    return converted;
  }

  public static OrreryException impossible(Bound value, SqlType target) {
    return OrreryException.of(
        SqlState.CANNOT_COERCE,
        "cannot cast type %s to %s",
        TypeNames.format(value.declared(), -1),
        TypeNames.format(target, -1));
  }

  private Bound.Value convert(Bound value, SqlType target, int typmod, Context context) {
    return switch (value) {
      case Bound.Literal literal ->
          analysis.collations.typed(literal, literal(literal, target, typmod, context));
      case Bound.Parameter parameter -> {
        if (target == BuiltinTypes.UNKNOWN || target == BuiltinTypes.ANY) {
          throw ParameterTypes.undetermined(parameter);
        }
        RexNode rex = analysis.parameters.resolve(parameter, target);
        yield analysis.collations.typed(
            parameter,
            limited(new Bound.Value(rex, target, -1, parameter.position()), typmod, context));
      }
      case Bound.Row row -> limited(typed(value(row), target, -1, context), typmod, context);
      case Bound.Composite composite ->
          limited(typed(value(composite), target, -1, context), typmod, context);
      case Bound.Value known -> limited(typed(known, target, typmod, context), typmod, context);
    };
  }

  /** Any expression as a value; {@code unknown} becomes text. */
  public Bound.Value value(Bound bound) {
    return switch (bound) {
      case Bound.Value value -> value;
      case Bound.Literal _, Bound.Parameter _ ->
          convert(bound, BuiltinTypes.TEXT, -1, Context.IMPLICIT);
      case Bound.Composite composite -> {
        var fields = composite.fields().stream().map(Bound.Value::rex).toList();
        yield new Bound.Value(
            analysis.form(new PgForm.RowOf(composite.names()), BuiltinTypes.RECORD, fields),
            BuiltinTypes.RECORD,
            -1,
            composite.position());
      }
      case Bound.Row row -> {
        var fields = new ArrayList<RexNode>();
        row.fields().forEach(field -> fields.add(value(field).rex()));
        yield new Bound.Value(
            analysis.form(new PgForm.RowOf(List.of()), BuiltinTypes.RECORD, fields),
            BuiltinTypes.RECORD,
            -1,
            row.position());
      }
    };
  }

  private Bound.Value literal(Bound.Literal literal, SqlType target, int typmod, Context context) {
    SqlType type = target == BuiltinTypes.ANY ? BuiltinTypes.UNKNOWN : target;
    if (analysis.storedNames != null) {
      analysis.storedNames.note(literal, type, typmod);
    }
    String text = literal.text();
    if (text == null) {
      return new Bound.Value(analysis.constant(type, null), type, typmod, literal.position());
    }
    // An interval's modifier says how to read the text; others apply to the value read.
    int readTypmod = type == BuiltinTypes.INTERVAL ? typmod : -1;
    RexNode rex = analysis.parse(text, type, readTypmod, literal.position());
    if (typmod >= 0 && context != Context.EXPLICIT && !type.isUsersBase()) {
      rex = analysis.parse(text, type, typmod, OrreryException.NO_POSITION);
      return new Bound.Value(rex, type, typmod, literal.position());
    }
    return limited(new Bound.Value(rex, type, readTypmod, literal.position()), typmod, context);
  }

  private Bound.Value typed(Bound.Value value, SqlType target, int typmod, Context context) {
    if (value.type() == target || target == BuiltinTypes.ANY) {
      return value;
    }
    Path path = path(value.type(), target, context);
    if (analysis.storedNames != null && context == Context.IMPLICIT) {
      CastDef cast = analysis.functions.cast(value.type(), target);
      if (cast != null && analysis.catalog.find(CastEntry.class, cast.oid()) != null) {
        analysis.storedNames.types.noteUsersCast(value, target);
      }
    }
    return switch (path) {
      case Path.Relabel _ ->
          new Bound.Value(
              analysis.relabel(value.rex(), target),
              target,
              isSameModifier(value.type(), target) ? value.typmod() : -1,
              value.position());
      case Path.Text _ ->
          new Bound.Value(
              analysis.form(new PgForm.TextCast(-1), target, List.of(value.rex())),
              target,
              -1,
              value.position());
      case Path.Elements(SqlType from, SqlType to) -> {
        var element =
            new Bound.Value(new RexInputRef(0, analysis.relType(from)), from, -1, value.position());
        RexNode converted = typed(element, to, typmod, context).rex();
        yield new Bound.Value(
            analysis.form(new PgForm.ArrayCast(converted), target, List.of(value.rex())),
            target,
            -1,
            value.position());
      }
      case Path.Function(FunctionDef function) ->
          new Bound.Value(
              castCall(function, value, target, typmod, context),
              target,
              function.argumentTypes().size() > 1 ? typmod : -1,
              value.position());
      case null ->
          throw Polymorphism.isPolymorphic(target) || Polymorphism.isPolymorphic(value.type())
              ? impossible(value, target)
              : Invariant.broken("no conversion from " + value.type() + " to " + target);
    };
  }

  private static boolean isSameModifier(SqlType source, SqlType target) {
    return source == BuiltinTypes.VARCHAR && target == BuiltinTypes.VARCHAR;
  }

  private RexNode castCall(
      FunctionDef function, Bound.Value value, SqlType target, int typmod, Context context) {
    var operands = new ArrayList<RexNode>();
    SqlType expected = function.argumentTypes().getFirst();
    operands.add(
        expected == value.type() || Polymorphism.isPolymorphic(expected)
            ? value.rex()
            : analysis.relabel(value.rex(), expected));
    if (function.argumentTypes().size() > 1) {
      operands.add(analysis.int4(typmod));
    }
    if (function.argumentTypes().size() > 2) {
      operands.add(analysis.bool(context == Context.EXPLICIT));
    }
    SqlType result =
        Polymorphism.isPolymorphic(function.returnType()) ? target : function.returnType();
    RexNode call = analysis.fold(analysis.call(function, result, operands));
    return result == target ? call : analysis.relabel(call, target);
  }

  /** Applies a type modifier. */
  private Bound.Value limited(Bound.Value value, int typmod, Context context) {
    if (typmod < 0 || value.typmod() == typmod) {
      return value;
    }
    SqlType element = value.type().isArray() ? value.type().element() : null;
    if (element != null) {
      var each =
          new Bound.Value(
              new RexInputRef(0, analysis.relType(element)), element, -1, value.position());
      var cast = new PgForm.ArrayCast(limited(each, typmod, context).rex());
      return new Bound.Value(
          analysis.form(cast, value.type(), List.of(value.rex())),
          value.type(),
          typmod,
          value.position());
    }
    CastDef length = analysis.functions.cast(value.type(), value.type());
    FunctionDef function = length == null ? null : length.function();
    if (function == null && value.type().isUsersBase()) {
      // Only a cast of the type to itself applies its modifier.
      return new Bound.Value(value.rex(), value.type(), typmod, value.position());
    }
    RexNode rex =
        function == null
            ? analysis.form(new PgForm.TextCast(typmod), value.type(), List.of(value.rex()))
            : castCall(function, value, value.type(), typmod, context);
    return new Bound.Value(rex, value.type(), typmod, value.position());
  }

  /** A condition: boolean, or {@code 42804} naming the construct. */
  public RexNode condition(Bound value, String construct) {
    return required(value, BuiltinTypes.BOOL, construct);
  }

  /** A value that a construct needs in a type. */
  public RexNode required(Bound value, SqlType type, String construct) {
    Bound.Value converted = tryConvert(value, type, -1, Context.ASSIGNMENT);
    if (converted == null) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "argument of %s must be type %s, not type %s",
              construct,
              TypeNames.format(type, -1),
              analysis.typeName(value.declared()))
          .at(value.position());
    }
    return converted.rex();
  }
}
