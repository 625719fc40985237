package org.orrery.data.type;

import java.util.List;
import org.orrery.data.PhysicalKind;
import org.orrery.data.form.QuotedNames;
import org.orrery.data.form.Typmods;

/**
 * Makes the types that users define. Each comes with its array type, {@link SqlType#array}. OIDs
 * are unsigned.
 */
public final class DefinedTypes {

  private DefinedTypes() {}

  /** An enum. */
  public static SqlType enumeration(
      int oid, String name, EnumLabels labels, int arrayOid, String arrayName) {
    var codec = new EnumCodec(QuotedNames.of(name), labels);
    return withArray(
        new SqlType(oid, name, SqlType.Variety.ENUM, 'E', false, 4, PhysicalKind.LONG, codec, null),
        arrayOid,
        arrayName);
  }

  /**
   * A domain; its constraints are the catalog's.
   *
   * @param typmod modifier of the type that it is over, -1 for none
   */
  public static SqlType domain(
      int oid, String name, SqlType over, int typmod, int arrayOid, String arrayName) {
    int inherited = typmod == Typmods.NONE ? over.baseTypmod() : typmod;
    return withArray(
        new SqlType(
            oid,
            name,
            SqlType.Variety.DOMAIN,
            over.category(),
            false,
            over.length(),
            over.kind(),
            new DomainCodec(over.base().codec(), inherited),
            null,
            over,
            List.of()),
        arrayOid,
        arrayName);
  }

  /** A composite type. */
  public static SqlType composite(
      int oid, String name, List<SqlType.Attribute> attributes, int arrayOid, String arrayName) {
    return withArray(
        new SqlType(
            oid,
            name,
            SqlType.Variety.COMPOSITE,
            'C',
            false,
            -1,
            PhysicalKind.BYTES,
            new CompositeCodec(attributes),
            null,
            null,
            attributes),
        arrayOid,
        arrayName);
  }

  /** A range type. */
  public static SqlType range(
      int oid, String name, SqlType subtype, int arrayOid, String arrayName) {
    var codec = new RangeCodec(subtype.isConstrained() ? subtype.base() : subtype, false, false);
    return withArray(
        new SqlType(
            oid,
            name,
            SqlType.Variety.RANGE,
            'R',
            false,
            -1,
            PhysicalKind.BYTES,
            codec,
            null,
            subtype,
            List.of()),
        arrayOid,
        arrayName);
  }

  /** The multirange type of a range type. */
  public static SqlType multirange(
      int oid, String name, SqlType range, int arrayOid, String arrayName) {
    var codec = new RangeCodec(range.boundType(), true, false);
    return withArray(
        new SqlType(
            oid,
            name,
            SqlType.Variety.MULTIRANGE,
            'R',
            false,
            -1,
            PhysicalKind.BYTES,
            codec,
            null,
            range,
            List.of()),
        arrayOid,
        arrayName);
  }

  /** A base type with the text and binary forms of a built-in type, but none of its operators. */
  public static SqlType base(
      int oid,
      String name,
      SqlType like,
      char category,
      boolean isPreferred,
      int arrayOid,
      String arrayName) {
    return withArray(
        new SqlType(
            oid,
            name,
            SqlType.Variety.BASE,
            category,
            isPreferred,
            like.length(),
            like.kind(),
            like.codec(),
            null,
            like,
            List.of()),
        arrayOid,
        arrayName);
  }

  /** A type that is only a name so far. */
  public static SqlType shell(int oid, String name, int arrayOid, String arrayName) {
    return withArray(
        new SqlType(
            oid,
            name,
            SqlType.Variety.PSEUDO,
            'P',
            false,
            4,
            PhysicalKind.BYTES,
            new PseudoCodec(name),
            null),
        arrayOid,
        arrayName);
  }

  private static SqlType withArray(SqlType element, int arrayOid, String arrayName) {
    var _ =
        new SqlType(
            arrayOid,
            arrayName,
            SqlType.Variety.BASE,
            'A',
            false,
            -1,
            PhysicalKind.BYTES,
            new ArrayCodec(element),
            element);
    return element;
  }
}
