package org.orrery.data.type;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PhysicalKind;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.text.TextCodec;

/** Makes the built-in types and knows them by OID and name. */
final class TypeRegistry {

  // Filled by the declarations of types while their classes initialise, never after.
  static final List<SqlType> ALL = new ArrayList<>();
  static final Map<String, SqlType> BY_NAME = new HashMap<>();

  private static final @Nullable SqlType[] BY_OID = new SqlType[Oids.FIRST_OF_USERS];

  private TypeRegistry() {}

  /** Asked for each array and each field of a record that is read. */
  static @Nullable SqlType find(int oid) {
    return oid >= 0 && oid < BY_OID.length ? BY_OID[oid] : null;
  }

  static SqlType base(
      int oid,
      String name,
      char category,
      boolean isPreferred,
      int length,
      PhysicalKind kind,
      TypeCodec codec) {
    return register(
        new SqlType(
            oid, name, SqlType.Variety.BASE, category, isPreferred, length, kind, codec, null));
  }

  static SqlType reference(int oid, String name, RegCodec.Target target) {
    return base(oid, name, 'N', false, 4, PhysicalKind.LONG, new RegCodec(oid, target));
  }

  static SqlType text(int oid, String name, char category, int length) {
    var codec = new TextCodec(TextCodec.Rule.UNLIMITED);
    return base(oid, name, category, false, length, PhysicalKind.BYTES, codec);
  }

  static SqlType range(int oid, String name, SqlType subtype) {
    return ranged(oid, name, SqlType.Variety.RANGE, subtype, new RangeCodec(subtype, false, true));
  }

  static SqlType multirange(int oid, String name, SqlType range) {
    var codec = new RangeCodec(range.boundType(), true, true);
    return ranged(oid, name, SqlType.Variety.MULTIRANGE, range, codec);
  }

  private static SqlType ranged(
      int oid, String name, SqlType.Variety variety, SqlType over, TypeCodec codec) {
    return register(
        new SqlType(
            oid, name, variety, 'R', false, -1, PhysicalKind.BYTES, codec, null, over, List.of()));
  }

  static SqlType pseudo(
      int oid, String name, char category, int length, PhysicalKind kind, TypeCodec codec) {
    return register(
        new SqlType(oid, name, SqlType.Variety.PSEUDO, category, false, length, kind, codec, null));
  }

  static SqlType placeholder(int oid, String name, int length) {
    return pseudo(oid, name, 'P', length, PhysicalKind.BYTES, new PseudoCodec(name));
  }

  static SqlType numberVector(int oid, String name, SqlType element) {
    return register(
        new SqlType(
            oid,
            name,
            SqlType.Variety.BASE,
            'A',
            false,
            -1,
            PhysicalKind.BYTES,
            new NumberVectorCodec(element),
            element));
  }

  static SqlType array(int oid, SqlType element) {
    boolean isPseudo = element.oid() == 2249;
    return register(
        new SqlType(
            oid,
            "_" + element.name(),
            isPseudo ? SqlType.Variety.PSEUDO : SqlType.Variety.BASE,
            isPseudo ? 'P' : 'A',
            false,
            -1,
            PhysicalKind.BYTES,
            new ArrayCodec(element),
            element));
  }

  private static SqlType register(SqlType type) {
    ALL.add(type);
    BY_OID[type.oid()] = type;
    BY_NAME.put(type.name(), type);
    return type;
  }
}
