package org.orrery.sql.table;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.RecordShapes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.OidNames;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.StoredTexts;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.NamesInQuery;

/** Writes the constants that the catalog keeps as a later version of their types has them. */
final class ChangedConstants implements NamesInQuery {

  private final Catalog before;
  private final Catalog after;
  private final FormatSettings format;

  /** The replacements, which the deparser may ask about again. */
  private final Set<Expression> made = Collections.newSetFromMap(new IdentityHashMap<>());

  ChangedConstants(Catalog before, Catalog after, FormatSettings format) {
    this.before = before;
    this.after = after;
    this.format = format.forStoredText();
  }

  /** An entry with the new constants in its texts, missing values and bounds. */
  CatalogEntry edited(CatalogEntry entry) {
    CatalogEntry edited = new StoredTexts(before, _ -> this).edited(entry);
    return switch (edited) {
      case TableEntry table ->
          table.with(
              table.columns().stream().map(this::withValues).toList(),
              table.lastColumnNumber(),
              table.checks());
      case InheritanceEntry partition when partition.bound() != null -> withBound(partition);
      case RoutineEntry routine -> routine.withDefaults((sql, type) -> ofDefault(sql, type.oid()));
      case TypeEntry type
          when type.definition() instanceof TypeEntry.Domain domain
              && domain.defaultSql() != null ->
          type.with(domain.withDefault(ofDefault(domain.defaultSql(), domain.overOid())));
      default -> edited;
    };
  }

  private ColumnEntry withValues(ColumnEntry column) {
    String missing = column.missingText();
    ColumnEntry edited =
        missing == null ? column : column.withMissing(text(missing, column.type().oid()));
    String sql = column.defaultSql();
    String changed = sql == null ? null : ofDefault(sql, column.type().oid());
    return column.isGenerated() ? edited.asGenerated(changed) : edited.withDefault(changed);
  }

  /** A default that is a row is stored without its conversion to the type. */
  private String ofDefault(String sql, int typeOid) {
    SqlType type = before.type(typeOid);
    return type != null && ExpressionSql.parse(sql) instanceof Expression.Row row
        ? Deparser.expression(row(row, type.base()))
        : sql;
  }

  private InheritanceEntry withBound(InheritanceEntry partition) {
    int parent = partition.parents().getFirst();
    List<PartitionKey.Part> parts =
        Objects.requireNonNull(before.partitionKey(parent))
            .parts((TableEntry) Objects.requireNonNull(before.relation(parent)));
    PartitionBound bound =
        switch (partition.bound()) {
          case PartitionBound.In(List<String> values) ->
              new PartitionBound.In(literals(values, parts));
          case PartitionBound.Range(List<String> from, List<String> to) ->
              new PartitionBound.Range(literals(from, parts), literals(to, parts));
          case null, default -> partition.bound();
        };
    return new InheritanceEntry(
        partition.oid(), partition.parents(), partition.key(), bound, partition.declared());
  }

  private List<String> literals(List<String> values, List<PartitionKey.Part> parts) {
    var literals = new ArrayList<String>();
    for (String value : values) {
      SqlType type = parts.get(Math.min(literals.size(), parts.size() - 1)).type();
      literals.add(
          ExpressionSql.parse(value) instanceof Expression.StringLiteral literal
              ? Deparser.literal(text(literal.value(), type.oid()))
              : value);
    }
    return literals;
  }

  @Override
  public Expression expression(Expression written) {
    if (made.contains(written) || !(written instanceof Expression.TypeCast cast)) {
      return written;
    }
    SqlType type = OidNames.type(before, cast.type());
    Expression operand =
        switch (type == null ? null : cast.operand()) {
          case Expression.StringLiteral(String text, int position) ->
              new Expression.StringLiteral(
                  text(text, Objects.requireNonNull(type).oid()), position);
          case Expression.Row row -> row(row, Objects.requireNonNull(type).base());
          case null, default -> cast.operand();
        };
    var changed = new Expression.TypeCast(operand, cast.type(), cast.position());
    made.add(changed);
    return changed;
  }

  /** A row without the fields that its type loses, and with NULL for the fields that it gains. */
  private Expression row(Expression.Row row, SqlType type) {
    SqlType now = after.type(type.oid());
    List<Integer> numbers = type.attributes().stream().map(SqlType.Attribute::number).toList();
    if (now == null || row.fields().size() != numbers.size()) {
      return row;
    }
    List<Expression> fields =
        now.attributes().stream()
            .map(each -> numbers.indexOf(each.number()))
            .map(index -> index < 0 ? new Expression.NullLiteral(-1) : row.fields().get(index))
            .toList();
    return new Expression.Row(fields, row.explicit() || fields.size() < 2, row.position());
  }

  private String text(String text, int typeOid) {
    SqlType former = before.type(typeOid);
    SqlType now = after.type(typeOid);
    if (former == null
        || now == null
        || !RecordShapes.isWrittenOtherwise(former.base(), now.base())) {
      return text;
    }
    Vector value = Vector.allocate(former.kind(), 1);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    former.base().codec().parseText(bytes, 0, bytes.length, Typmods.NONE, format, value, 0);
    Vector reshaped = Vector.allocate(now.kind(), 1);
    RecordShapes.reshape(former.base(), now.base(), value, 0, reshaped, 0);
    var sink = new ByteSink(32);
    now.base().codec().formatText(reshaped, 0, FormatSettings.DEFAULT, sink);
    return new String(sink.toByteArray(), StandardCharsets.UTF_8);
  }
}
