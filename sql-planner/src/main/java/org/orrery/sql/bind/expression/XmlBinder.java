package org.orrery.sql.bind.expression;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.data.xml.XmlText;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.InternalFunction;
import org.orrery.sql.bind.analysis.ResolvedCall;
import org.orrery.sql.bind.analysis.TypeResolver;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.xml.XmlForms;
import org.orrery.sql.function.xml.XmlRows;
import org.orrery.sql.parser.ColumnNames;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Expression.Xml;
import org.orrery.sql.parser.ast.Expression.XmlColumn;
import org.orrery.sql.parser.ast.TableElement;
import org.orrery.sql.parser.ast.TypeName;

/** The forms of SQL/XML, as calls of the kernels of {@link XmlForms} and {@link XmlRows}. */
public final class XmlBinder {
  private final ExpressionBinder binder;
  private final Analysis analysis;
  private final List<RexNode> operands = new ArrayList<>();

  /** Creates a binder for one form of SQL/XML. */
  public XmlBinder(ExpressionBinder binder) {
    this.binder = binder;
    this.analysis = binder.analysis;
  }

  Bound bind(Xml xml) {
    String construct = xml.kind().name().replace('_', ' ');
    List<Expression> given = xml.operands();
    ScalarKernel kernel =
        switch (xml.kind()) {
          case XMLCONCAT, IS_DOCUMENT -> {
            given.forEach(each -> add(each, BuiltinTypes.XML, construct));
            yield xml.kind() == Expression.XmlKind.XMLCONCAT
                ? XmlForms.CONCAT
                : XmlForms.IS_DOCUMENT;
          }
          case XMLELEMENT -> {
            add(XmlText.name(xml.word(), false));
            operands.add(analysis.int4(xml.labels().size()));
            addValues(xml);
            yield XmlForms.ELEMENT;
          }
          case XMLFOREST -> {
            addValues(xml);
            yield XmlForms.FOREST;
          }
          case XMLPARSE, XMLSERIALIZE -> {
            add(
                given.getFirst(),
                xml.type() == null ? BuiltinTypes.TEXT : BuiltinTypes.XML,
                construct);
            operands.add(analysis.bool(xml.word().equals("DOCUMENT")));
            yield xml.type() == null ? XmlForms.PARSE : XmlForms.SERIALIZE;
          }
          case XMLPI -> {
            add(XmlText.name(xml.word(), false));
            given.forEach(each -> add(each, BuiltinTypes.TEXT, construct));
            yield XmlForms.INSTRUCTION;
          }
          case XMLROOT -> {
            add(given.getFirst(), BuiltinTypes.XML, construct);
            add(given.getLast(), BuiltinTypes.TEXT, construct);
            add(xml.word().equals("NO VALUE") ? null : xml.word().toLowerCase(Locale.ROOT));
            yield XmlForms.ROOT;
          }
        };
    SqlType type =
        xml.type() != null
            ? BuiltinTypes.TEXT
            : xml.kind() == Expression.XmlKind.IS_DOCUMENT ? BuiltinTypes.BOOL : BuiltinTypes.XML;
    FunctionDef function = InternalFunction.valueOf(xml.kind().name()).of(types(), type, kernel);
    var value = new Bound.Value(analysis.call(function, type, operands), type, -1, xml.position());
    return xml.type() == null ? value : serialized(value, xml.type());
  }

  private Bound serialized(Bound.Value text, TypeName name) {
    TypeResolver.TypeReference target = analysis.type(name);
    Bound.Value value =
        analysis.coercion.tryConvert(text, target.type(), target.typmod(), Context.IMPLICIT);
    if (value == null) {
      throw OrreryException.of(
              SqlState.CANNOT_COERCE,
              "cannot cast XMLSERIALIZE result to %s",
              TypeNames.format(target.type(), -1))
          .at(text.position());
    }
    return value;
  }

  /** Values of any type, the first ones behind their names. */
  private void addValues(Xml xml) {
    var names = new HashSet<String>();
    for (int i = 0; i < xml.operands().size(); i++) {
      Expression value = xml.operands().get(i);
      if (i < xml.labels().size()) {
        String label = xml.labels().get(i);
        String name =
            label.isEmpty()
                ? XmlText.name(ColumnNames.of(value), true)
                : XmlText.name(label, false);
        if (!names.add(name) && xml.kind() == Expression.XmlKind.XMLELEMENT) {
          throw OrreryException.of(
                  SqlState.SYNTAX_ERROR, "XML attribute name \"%s\" appears more than once", name)
              .at(Positions.start(value));
        }
        add(name);
      }
      if (value instanceof Expression.StringLiteral(String text, int _)) {
        // Not bound, so that stored text shows it without a type, as PostgreSQL's does.
        add(text);
      } else {
        operands.add(analysis.coercion.value(binder.bind(value)).rex());
      }
    }
  }

  /** The columns of XMLTABLE as a list of definitions would have them. */
  public static List<TableElement.ColumnDefinition> definitions(Expression.XmlTable table) {
    return table.columns().stream()
        .map(
            each ->
                new TableElement.ColumnDefinition(
                    each.name(),
                    each.type() == null ? TypeName.system("int4", each.position()) : each.type(),
                    null,
                    null,
                    List.of(),
                    each.position()))
        .toList();
  }

  /** XMLTABLE as a function that gives records. */
  public ResolvedCall table(Expression.XmlTable table) {
    add(table.document(), BuiltinTypes.XML, "XMLTABLE");
    add(table.rows(), BuiltinTypes.TEXT, "XMLTABLE");
    for (XmlColumn column : table.columns()) {
      add(
          (column.type() == null
                  ? XmlRows.Sort.ORDINALITY
                  : column.isNotNull() ? XmlRows.Sort.NOT_NULL : XmlRows.Sort.VALUE)
              .name());
      if (column.path() == null) {
        add(column.type() == null ? "." : column.name());
      } else {
        add(column.path(), BuiltinTypes.TEXT, "XMLTABLE");
      }
      if (column.otherwise() == null || column.type() == null) {
        add(null);
      } else {
        add(column.otherwise(), analysis.type(column.type()).type(), "XMLTABLE");
      }
    }
    for (int i = 0; i < table.prefixes().size(); i++) {
      add(table.prefixes().get(i));
      add(table.namespaces().get(i), BuiltinTypes.TEXT, "XMLTABLE");
    }
    FunctionDef function =
        InternalFunction.XMLTABLE.of(
            types(),
            BuiltinTypes.RECORD,
            new FunctionDef.Implementation.SetReturning(new XmlRows(List.of())));
    return new ResolvedCall(function, operands, BuiltinTypes.RECORD, List.of());
  }

  private List<SqlType> types() {
    return operands.stream().map(each -> PgRelType.typeOf(each.getType())).toList();
  }

  private void add(Expression operand, SqlType type, String construct) {
    operands.add(analysis.coercion.required(binder.bind(operand), type, construct));
  }

  private void add(@Nullable String constant) {
    operands.add(
        analysis.constant(
            BuiltinTypes.TEXT,
            constant == null ? null : constant.getBytes(StandardCharsets.UTF_8)));
  }
}
