package org.orrery.data.type;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.form.NamedType;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.Typmods;

/**
 * A SQL type. Built-in types are the constants of {@link BuiltinTypes}, and users' types are made
 * by {@link DefinedTypes}. In one version of the catalog there is one object per OID, so types may
 * be compared by identity.
 */
public final class SqlType implements NamedType {

  /** {@code pg_type.typtype}. */
  public enum Variety {
    BASE('b'),
    COMPOSITE('c'),
    DOMAIN('d'),
    ENUM('e'),
    PSEUDO('p'),
    MULTIRANGE('m'),
    RANGE('r');

    private final char code;

    Variety(char code) {
      this.code = code;
    }

    /** The letter in {@code pg_type}. */
    public char code() {
      return code;
    }
  }

  private final int oid;
  private final String name;
  private final Variety variety;
  private final char category;
  private final boolean isPreferred;
  private final int length;
  private final PhysicalKind kind;
  private final TypeCodec codec;
  private final @Nullable SqlType element;
  private final @Nullable SqlType over;
  private final List<Attribute> attributes;

  /** These are set by the constructors of the other types, before anybody sees one of the two. */
  private @Nullable SqlType array;

  private @Nullable SqlType multirange;

  /**
   * A field of a composite type.
   *
   * @param number {@code attnum}, from 1, never reused
   * @param typmod its type modifier, -1 for none
   * @param declaredOid what clients are told: the domain that {@code type} is the base of, if any
   */
  public record Attribute(int number, String name, SqlType type, int typmod, int declaredOid) {
    /** A field as it is declared; its type may be a domain. */
    public static Attribute of(int number, String name, SqlType declared, int typmod) {
      return new Attribute(
          number,
          name,
          declared.base(),
          declared.isConstrained() ? declared.baseTypmod() : typmod,
          declared.oid());
    }

    /** Whether it was declared with a domain, or with an array of one. */
    public boolean hasDomain() {
      return declaredOid != 0 && declaredOid != type.oid();
    }
  }

  /**
   * Declares a built-in type.
   *
   * @param oid its OID, unsigned 32 bits held in an int
   * @param name {@code pg_type.typname}
   * @param variety {@code pg_type.typtype}
   * @param category {@code pg_type.typcategory}
   * @param isPreferred {@code pg_type.typispreferred}
   * @param length {@code pg_type.typlen}: bytes, or -1 for variable, -2 for C string
   * @param kind how values lie in memory
   * @param codec text and binary forms
   * @param element the element type of an array type, else null
   */
  public SqlType(
      int oid,
      String name,
      Variety variety,
      char category,
      boolean isPreferred,
      int length,
      PhysicalKind kind,
      TypeCodec codec,
      @Nullable SqlType element) {
    this(oid, name, variety, category, isPreferred, length, kind, codec, element, null, List.of());
  }

  /**
   * Declares a type.
   *
   * @param over what a domain, range or multirange is made over; null for other types
   * @param attributes fields of a composite type
   */
  SqlType(
      int oid,
      String name,
      Variety variety,
      char category,
      boolean isPreferred,
      int length,
      PhysicalKind kind,
      TypeCodec codec,
      @Nullable SqlType element,
      @Nullable SqlType over,
      List<Attribute> attributes) {
    this.oid = oid;
    this.name = name;
    this.variety = variety;
    this.category = category;
    this.isPreferred = isPreferred;
    this.length = length;
    this.kind = kind;
    this.codec = codec;
    this.element = element;
    this.over = over;
    this.attributes = List.copyOf(attributes);
    if (element != null && name.startsWith("_")) {
      element.array = this;
    }
    if (over != null && variety == Variety.MULTIRANGE) {
      over.multirange = this;
    }
  }

  /** The type's OID. */
  public int oid() {
    return oid;
  }

  /** {@code pg_type.typname}, such as {@code int4} or {@code _int4}. */
  @Override
  public String name() {
    return name;
  }

  /** What sort of type it is. */
  public Variety variety() {
    return variety;
  }

  /** {@code pg_type.typcategory}. */
  public char category() {
    return category;
  }

  /** Whether it is the preferred type of its category. */
  public boolean isPreferred() {
    return isPreferred;
  }

  /** {@code pg_type.typlen}. */
  public int length() {
    return length;
  }

  /** How values lie in memory. */
  public PhysicalKind kind() {
    return kind;
  }

  /** Text and binary forms. */
  public TypeCodec codec() {
    return codec;
  }

  /** Element type of an array (also of int2vector and oidvector); null for other types. */
  public @Nullable SqlType element() {
    return element;
  }

  /** Whether this is a true array type. */
  public boolean isArray() {
    // The array of records is a pseudo-type and has that category.
    return element != null && (category == 'A' || category == 'P');
  }

  /** The array type over this one; null for types that have none. */
  public @Nullable SqlType array() {
    return array;
  }

  /**
   * What a domain is over, which is no domain itself, or an array of it for an array of domains;
   * other types are their own.
   */
  public SqlType base() {
    if (variety == Variety.DOMAIN && over != null) {
      return over.base();
    }
    SqlType elementBase = isArray() && element != null ? element.base() : element;
    SqlType baseArray = elementBase == element || elementBase == null ? this : elementBase.array;
    return baseArray == null ? this : baseArray;
  }

  /** What a domain is over, which is no domain but may be an array of one; else this type. */
  public SqlType underlying() {
    return variety == Variety.DOMAIN && over != null ? over.underlying() : this;
  }

  /**
   * Whether values of {@link #base} must meet the rules of a domain, directly or as elements of an
   * array.
   */
  public boolean isConstrained() {
    return !base().equals(this);
  }

  /** The modifier of {@link #base} that a domain has; -1 for none, and for other types. */
  public int baseTypmod() {
    if (isArray() && element != null) {
      return element.baseTypmod();
    }
    return codec instanceof DomainCodec domain ? domain.typmod() : Typmods.NONE;
  }

  /** The type of a range's bounds, or the range type of a multirange; null for other types. */
  public @Nullable SqlType subtype() {
    return variety == Variety.RANGE || variety == Variety.MULTIRANGE ? over : null;
  }

  /** Whether it is only a name so far, which CREATE TYPE has reserved. */
  public boolean isShell() {
    return variety == Variety.PSEUDO && isDefined();
  }

  /** The multirange type of a range type; null for other types. */
  public @Nullable SqlType multirange() {
    return multirange;
  }

  /** Whether values are rows: the type is {@code record} or composite, or a domain over such. */
  public boolean isRow() {
    SqlType base = base();
    return base.variety == Variety.COMPOSITE || base == BuiltinTypes.RECORD;
  }

  /** The type of the bounds of a range or multirange, which it must be. */
  public SqlType boundType() {
    SqlType part = Objects.requireNonNull(over);
    return variety == Variety.MULTIRANGE ? part.boundType() : part.base();
  }

  /** Fields of a composite type, by number; none for other types. */
  public List<Attribute> attributes() {
    return attributes;
  }

  /** Whether users made it. */
  public boolean isDefined() {
    // The domains of information_schema are defined as users' domains are.
    return !Oids.isBuiltIn(oid)
        || variety == Variety.DOMAIN
        || (element != null && element.variety == Variety.DOMAIN);
  }

  /**
   * The built-in type of the same physical kind that stands for it in the header of an array in
   * memory, so that functions of arrays need not know what users define: {@code int8} for enums,
   * {@code record} for composites, {@code bytea} for ranges, the base type for domains, and for a
   * user's base type the one whose forms it has. Built-in types stand for themselves.
   */
  public SqlType stored() {
    return switch (variety) {
      case ENUM -> BuiltinTypes.INT8;
      case COMPOSITE -> BuiltinTypes.RECORD;
      case DOMAIN -> base().stored();
      case RANGE, MULTIRANGE -> isDefined() ? BuiltinTypes.BYTEA : this;
      case BASE, PSEUDO -> !isDefined() ? this : over == null ? BuiltinTypes.BYTEA : over;
    };
  }

  /**
   * The built-in type under which a record in memory holds its value, so that records say
   * themselves what is in them: {@code text} for enums and users' ranges and base types, {@code
   * record} for composites, the base type for domains, and arrays of these.
   */
  SqlType recorded() {
    SqlType type = base();
    if (!type.isDefined()) {
      return type;
    }
    SqlType element = type.isArray() ? type.element() : null;
    if (element != null) {
      return element.variety == Variety.COMPOSITE
          ? BuiltinTypes.RECORD_ARRAY
          : BuiltinTypes.TEXT_ARRAY;
    }
    return type.variety == Variety.COMPOSITE ? BuiltinTypes.RECORD : BuiltinTypes.TEXT;
  }

  @Override
  public String toString() {
    return name;
  }

  /** Whether this is {@code int2}, {@code int4} or {@code int8}; false for their domains. */
  public boolean isInteger() {
    return this == BuiltinTypes.INT2 || this == BuiltinTypes.INT4 || this == BuiltinTypes.INT8;
  }

  /** Whether this is {@code date} or one of the timestamps; false for their domains. */
  public boolean isPointInTime() {
    return this == BuiltinTypes.TIMESTAMPTZ
        || this == BuiltinTypes.TIMESTAMP
        || this == BuiltinTypes.DATE;
  }

  /** The greatest value of {@code int2} and {@code int4}; for other types the greatest long. */
  public long integerMax() {
    if (this == BuiltinTypes.INT2) {
      return Short.MAX_VALUE;
    }
    return this == BuiltinTypes.INT4 ? Integer.MAX_VALUE : Long.MAX_VALUE;
  }

  /** Whether a user has made it by CREATE TYPE with input and output functions. */
  public boolean isUsersBase() {
    return isDefined() && variety == Variety.BASE && !isArray();
  }
}
