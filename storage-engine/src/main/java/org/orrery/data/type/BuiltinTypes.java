package org.orrery.data.type;

import static org.orrery.data.type.TypeRegistry.array;
import static org.orrery.data.type.TypeRegistry.base;
import static org.orrery.data.type.TypeRegistry.multirange;
import static org.orrery.data.type.TypeRegistry.numberVector;
import static org.orrery.data.type.TypeRegistry.placeholder;
import static org.orrery.data.type.TypeRegistry.pseudo;
import static org.orrery.data.type.TypeRegistry.range;
import static org.orrery.data.type.TypeRegistry.reference;
import static org.orrery.data.type.TypeRegistry.text;

import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.PhysicalKind;
import org.orrery.data.hstore.HstoreCodec;
import org.orrery.data.json.JsonCodec;
import org.orrery.data.json.JsonbCodec;
import org.orrery.data.json.path.JsonPathCodec;
import org.orrery.data.network.InetCodec;
import org.orrery.data.network.Macaddr8Codec;
import org.orrery.data.network.MacaddrCodec;
import org.orrery.data.number.FloatCodec;
import org.orrery.data.number.IntCodec;
import org.orrery.data.number.MoneyCodec;
import org.orrery.data.number.NumericCodec;
import org.orrery.data.search.SearchCodec;
import org.orrery.data.system.PgLsnCodec;
import org.orrery.data.system.SnapshotCodec;
import org.orrery.data.system.TidCodec;
import org.orrery.data.system.UnsignedCodec;
import org.orrery.data.text.BitCodec;
import org.orrery.data.text.ByteaCodec;
import org.orrery.data.text.CharCodec;
import org.orrery.data.text.TextCodec;
import org.orrery.data.time.DateCodec;
import org.orrery.data.time.IntervalCodec;
import org.orrery.data.time.TimeCodec;
import org.orrery.data.time.TimestampCodec;
import org.orrery.data.time.TimetzCodec;
import org.orrery.data.xml.XmlCodec;

/**
 * The built-in types, with PostgreSQL's OIDs, names, lengths and categories. Types that PostgreSQL
 * has and Orrery does not are simply absent.
 */
public final class BuiltinTypes {

  public static final SqlType BOOL =
      base(16, "bool", 'B', true, 1, PhysicalKind.LONG, new BoolCodec());

  public static final SqlType BYTEA =
      base(17, "bytea", 'U', false, -1, PhysicalKind.BYTES, new ByteaCodec());

  /** The one-byte "char". */
  public static final SqlType CHAR =
      base(18, "char", 'Z', false, 1, PhysicalKind.LONG, new CharCodec());

  public static final SqlType NAME =
      base(19, "name", 'S', false, 64, PhysicalKind.BYTES, new TextCodec(TextCodec.Rule.NAME));

  public static final SqlType INT8 =
      base(20, "int8", 'N', false, 8, PhysicalKind.LONG, new IntCodec("bigint", 8));

  public static final SqlType INT2 =
      base(21, "int2", 'N', false, 2, PhysicalKind.LONG, new IntCodec("smallint", 2));

  public static final SqlType INT4 =
      base(23, "int4", 'N', false, 4, PhysicalKind.LONG, new IntCodec("integer", 4));

  public static final SqlType TEXT =
      base(25, "text", 'S', true, -1, PhysicalKind.BYTES, new TextCodec(TextCodec.Rule.UNLIMITED));

  public static final SqlType OID =
      base(26, "oid", 'N', true, 4, PhysicalKind.LONG, new UnsignedCodec("oid", 4, false));

  public static final SqlType TID =
      base(27, "tid", 'U', false, 6, PhysicalKind.LONG, new TidCodec());

  public static final SqlType XID =
      base(28, "xid", 'U', false, 4, PhysicalKind.LONG, new UnsignedCodec("xid", 4, true));

  public static final SqlType CID =
      base(29, "cid", 'U', false, 4, PhysicalKind.LONG, new UnsignedCodec("cid", 4, true));

  public static final SqlType XID8 =
      base(5069, "xid8", 'U', false, 8, PhysicalKind.LONG, new UnsignedCodec("xid8", 8, true));

  public static final SqlType JSON =
      base(114, "json", 'U', false, -1, PhysicalKind.BYTES, new JsonCodec());

  public static final SqlType JSONB =
      base(3802, "jsonb", 'U', false, -1, PhysicalKind.BYTES, new JsonbCodec());

  public static final SqlType XML =
      base(142, "xml", 'U', false, -1, PhysicalKind.BYTES, new XmlCodec());

  public static final SqlType JSONPATH =
      base(4072, "jsonpath", 'U', false, -1, PhysicalKind.BYTES, new JsonPathCodec());

  public static final SqlType TSVECTOR =
      base(3614, "tsvector", 'U', false, -1, PhysicalKind.BYTES, SearchCodec.VECTOR);

  public static final SqlType TSQUERY =
      base(3615, "tsquery", 'U', false, -1, PhysicalKind.BYTES, SearchCodec.QUERY);

  public static final SqlType PG_NODE_TREE = text(194, "pg_node_tree", 'Z', -1);

  public static final SqlType FLOAT4 =
      base(700, "float4", 'N', false, 4, PhysicalKind.DOUBLE, new FloatCodec(true));

  public static final SqlType FLOAT8 =
      base(701, "float8", 'N', true, 8, PhysicalKind.DOUBLE, new FloatCodec(false));

  /** {@code aclitem}: {@code AclItem}. */
  public static final SqlType ACLITEM =
      base(1033, "aclitem", 'U', false, 12, PhysicalKind.BYTES, new AclItemCodec());

  public static final SqlType BPCHAR =
      base(
          1042, "bpchar", 'S', false, -1, PhysicalKind.BYTES, new TextCodec(TextCodec.Rule.PADDED));

  public static final SqlType VARCHAR =
      base(
          1043,
          "varchar",
          'S',
          false,
          -1,
          PhysicalKind.BYTES,
          new TextCodec(TextCodec.Rule.LIMITED));

  public static final SqlType DATE =
      base(1082, "date", 'D', false, 4, PhysicalKind.LONG, new DateCodec());

  public static final SqlType TIME =
      base(1083, "time", 'D', false, 8, PhysicalKind.LONG, new TimeCodec());

  public static final SqlType TIMESTAMP =
      base(1114, "timestamp", 'D', false, 8, PhysicalKind.LONG, new TimestampCodec(false));

  public static final SqlType TIMESTAMPTZ =
      base(1184, "timestamptz", 'D', true, 8, PhysicalKind.LONG, new TimestampCodec(true));

  public static final SqlType INTERVAL =
      base(1186, "interval", 'T', true, 16, PhysicalKind.INTERVAL, new IntervalCodec());

  public static final SqlType TIMETZ =
      base(1266, "timetz", 'D', false, 12, PhysicalKind.BYTES, new TimetzCodec());

  public static final SqlType NUMERIC =
      base(1700, "numeric", 'N', false, -1, PhysicalKind.NUMERIC, new NumericCodec());

  public static final SqlType REFCURSOR = text(1790, "refcursor", 'U', -1);

  public static final SqlType UUID =
      base(2950, "uuid", 'U', false, 16, PhysicalKind.BYTES, new UuidCodec());

  public static final SqlType PG_LSN =
      base(3220, "pg_lsn", 'U', false, 8, PhysicalKind.LONG, new PgLsnCodec());

  public static final SqlType PG_SNAPSHOT =
      base(5038, "pg_snapshot", 'U', false, -1, PhysicalKind.BYTES, new SnapshotCodec());

  /** {@code txid_snapshot}, its former name. */
  public static final SqlType TXID_SNAPSHOT =
      base(2970, "txid_snapshot", 'U', false, -1, PhysicalKind.BYTES, new SnapshotCodec());

  public static final SqlType INET =
      base(869, "inet", 'I', true, -1, PhysicalKind.BYTES, new InetCodec(false));

  public static final SqlType CIDR =
      base(650, "cidr", 'I', false, -1, PhysicalKind.BYTES, new InetCodec(true));

  public static final SqlType MACADDR =
      base(829, "macaddr", 'U', false, 6, PhysicalKind.LONG, new MacaddrCodec());

  public static final SqlType MACADDR8 =
      base(774, "macaddr8", 'U', false, 8, PhysicalKind.LONG, new Macaddr8Codec());

  /** {@code bit}: zeros and ones, in memory as text. */
  public static final SqlType BIT =
      base(1560, "bit", 'V', false, -1, PhysicalKind.BYTES, new BitCodec(false));

  public static final SqlType VARBIT =
      base(1562, "varbit", 'V', true, -1, PhysicalKind.BYTES, new BitCodec(true));

  /** {@code money}: hundredths. */
  public static final SqlType MONEY =
      base(790, "money", 'N', false, 8, PhysicalKind.LONG, new MoneyCodec());

  public static final SqlType INT4RANGE = range(3904, "int4range", INT4);

  public static final SqlType INT4MULTIRANGE = multirange(4451, "int4multirange", INT4RANGE);

  public static final SqlType INT8RANGE = range(3926, "int8range", INT8);

  public static final SqlType INT8MULTIRANGE = multirange(4536, "int8multirange", INT8RANGE);

  public static final SqlType NUMRANGE = range(3906, "numrange", NUMERIC);

  public static final SqlType NUMMULTIRANGE = multirange(4532, "nummultirange", NUMRANGE);

  public static final SqlType TSRANGE = range(3908, "tsrange", TIMESTAMP);

  public static final SqlType TSMULTIRANGE = multirange(4533, "tsmultirange", TSRANGE);

  public static final SqlType TSTZRANGE = range(3910, "tstzrange", TIMESTAMPTZ);

  public static final SqlType TSTZMULTIRANGE = multirange(4534, "tstzmultirange", TSTZRANGE);

  public static final SqlType DATERANGE = range(3912, "daterange", DATE);

  public static final SqlType DATEMULTIRANGE = multirange(4535, "datemultirange", DATERANGE);

  public static final SqlType REGPROC = reference(24, "regproc", RegCodec.Target.FUNCTION);

  public static final SqlType REGPROCEDURE =
      reference(2202, "regprocedure", RegCodec.Target.FUNCTION);

  public static final SqlType REGOPER = reference(2203, "regoper", RegCodec.Target.OPERATOR);

  public static final SqlType REGOPERATOR =
      reference(2204, "regoperator", RegCodec.Target.OPERATOR);

  public static final SqlType REGCLASS = reference(2205, "regclass", RegCodec.Target.RELATION);

  public static final SqlType REGTYPE = reference(2206, "regtype", RegCodec.Target.TYPE);

  public static final SqlType REGCONFIG =
      reference(3734, "regconfig", RegCodec.Target.TEXT_SEARCH_CONFIGURATION);

  public static final SqlType REGDICTIONARY =
      reference(3769, "regdictionary", RegCodec.Target.TEXT_SEARCH_DICTIONARY);

  public static final SqlType REGNAMESPACE =
      reference(4089, "regnamespace", RegCodec.Target.NAMESPACE);

  public static final SqlType REGROLE = reference(4096, "regrole", RegCodec.Target.ROLE);

  public static final SqlType REGCOLLATION =
      reference(4191, "regcollation", RegCodec.Target.COLLATION);

  public static final SqlType INT2VECTOR = numberVector(22, "int2vector", INT2);

  public static final SqlType OIDVECTOR = numberVector(30, "oidvector", OID);

  public static final SqlType UNKNOWN =
      pseudo(705, "unknown", 'X', -2, PhysicalKind.BYTES, new TextCodec(TextCodec.Rule.UNLIMITED));

  public static final SqlType RECORD =
      pseudo(2249, "record", 'P', -1, PhysicalKind.BYTES, new RecordCodec());

  public static final SqlType CSTRING =
      pseudo(2275, "cstring", 'P', -2, PhysicalKind.BYTES, new TextCodec(TextCodec.Rule.UNLIMITED));

  public static final SqlType VOID =
      pseudo(2278, "void", 'P', 4, PhysicalKind.LONG, new VoidCodec());

  public static final SqlType ANY = placeholder(2276, "any", 4);

  public static final SqlType ANYARRAY = placeholder(2277, "anyarray", -1);

  public static final SqlType TRIGGER = placeholder(2279, "trigger", 4);

  public static final SqlType EVENT_TRIGGER = placeholder(3838, "event_trigger", 4);

  public static final SqlType LANGUAGE_HANDLER = placeholder(2280, "language_handler", 4);

  public static final SqlType INTERNAL = placeholder(2281, "internal", 8);

  public static final SqlType ANYELEMENT = placeholder(2283, "anyelement", 4);

  public static final SqlType ANYNONARRAY = placeholder(2776, "anynonarray", 4);

  public static final SqlType ANYENUM = placeholder(3500, "anyenum", 4);

  public static final SqlType ANYRANGE = placeholder(3831, "anyrange", -1);

  public static final SqlType ANYMULTIRANGE = placeholder(4537, "anymultirange", -1);

  public static final SqlType ANYCOMPATIBLE = placeholder(5077, "anycompatible", 4);

  public static final SqlType ANYCOMPATIBLEARRAY = placeholder(5078, "anycompatiblearray", -1);

  public static final SqlType ANYCOMPATIBLENONARRAY = placeholder(5079, "anycompatiblenonarray", 4);

  public static final SqlType ANYCOMPATIBLERANGE = placeholder(5080, "anycompatiblerange", -1);

  public static final SqlType ANYCOMPATIBLEMULTIRANGE =
      placeholder(4538, "anycompatiblemultirange", -1);

  public static final SqlType FDW_HANDLER = placeholder(3115, "fdw_handler", 4);

  public static final SqlType INDEX_AM_HANDLER = placeholder(325, "index_am_handler", 4);

  public static final SqlType TABLE_AM_HANDLER = placeholder(269, "table_am_handler", 4);

  public static final SqlType TSM_HANDLER = placeholder(3310, "tsm_handler", 4);

  public static final SqlType PG_DDL_COMMAND = placeholder(32, "pg_ddl_command", 8);

  public static final SqlType BOOL_ARRAY = array(1000, BOOL);
  public static final SqlType BYTEA_ARRAY = array(1001, BYTEA);
  public static final SqlType CHAR_ARRAY = array(1002, CHAR);
  public static final SqlType NAME_ARRAY = array(1003, NAME);
  public static final SqlType INT8_ARRAY = array(1016, INT8);
  public static final SqlType INT2_ARRAY = array(1005, INT2);
  public static final SqlType INT4_ARRAY = array(1007, INT4);
  public static final SqlType TEXT_ARRAY = array(1009, TEXT);
  public static final SqlType OID_ARRAY = array(1028, OID);
  public static final SqlType TID_ARRAY = array(1010, TID);
  public static final SqlType XID_ARRAY = array(1011, XID);
  public static final SqlType CID_ARRAY = array(1012, CID);
  public static final SqlType XID8_ARRAY = array(271, XID8);
  public static final SqlType JSON_ARRAY = array(199, JSON);
  public static final SqlType XML_ARRAY = array(143, XML);
  public static final SqlType JSONB_ARRAY = array(3807, JSONB);
  public static final SqlType JSONPATH_ARRAY = array(4073, JSONPATH);
  public static final SqlType TSVECTOR_ARRAY = array(3643, TSVECTOR);
  public static final SqlType TSQUERY_ARRAY = array(3645, TSQUERY);
  public static final SqlType MACADDR8_ARRAY = array(775, MACADDR8);
  public static final SqlType BIT_ARRAY = array(1561, BIT);
  public static final SqlType VARBIT_ARRAY = array(1563, VARBIT);
  public static final SqlType MONEY_ARRAY = array(791, MONEY);
  public static final SqlType FLOAT4_ARRAY = array(1021, FLOAT4);
  public static final SqlType FLOAT8_ARRAY = array(1022, FLOAT8);
  public static final SqlType ACLITEM_ARRAY = array(1034, ACLITEM);
  public static final SqlType BPCHAR_ARRAY = array(1014, BPCHAR);
  public static final SqlType VARCHAR_ARRAY = array(1015, VARCHAR);
  public static final SqlType DATE_ARRAY = array(1182, DATE);
  public static final SqlType TIME_ARRAY = array(1183, TIME);
  public static final SqlType TIMESTAMP_ARRAY = array(1115, TIMESTAMP);
  public static final SqlType TIMESTAMPTZ_ARRAY = array(1185, TIMESTAMPTZ);
  public static final SqlType INTERVAL_ARRAY = array(1187, INTERVAL);
  public static final SqlType TIMETZ_ARRAY = array(1270, TIMETZ);
  public static final SqlType NUMERIC_ARRAY = array(1231, NUMERIC);
  public static final SqlType REFCURSOR_ARRAY = array(2201, REFCURSOR);
  public static final SqlType UUID_ARRAY = array(2951, UUID);
  public static final SqlType PG_LSN_ARRAY = array(3221, PG_LSN);
  public static final SqlType PG_SNAPSHOT_ARRAY = array(5039, PG_SNAPSHOT);
  public static final SqlType TXID_SNAPSHOT_ARRAY = array(2949, TXID_SNAPSHOT);
  public static final SqlType INET_ARRAY = array(1041, INET);
  public static final SqlType CIDR_ARRAY = array(651, CIDR);
  public static final SqlType MACADDR_ARRAY = array(1040, MACADDR);
  public static final SqlType INT4RANGE_ARRAY = array(3905, INT4RANGE);
  public static final SqlType INT4MULTIRANGE_ARRAY = array(6150, INT4MULTIRANGE);
  public static final SqlType INT8RANGE_ARRAY = array(3927, INT8RANGE);
  public static final SqlType INT8MULTIRANGE_ARRAY = array(6157, INT8MULTIRANGE);
  public static final SqlType NUMRANGE_ARRAY = array(3907, NUMRANGE);
  public static final SqlType NUMMULTIRANGE_ARRAY = array(6151, NUMMULTIRANGE);
  public static final SqlType TSRANGE_ARRAY = array(3909, TSRANGE);
  public static final SqlType TSMULTIRANGE_ARRAY = array(6152, TSMULTIRANGE);
  public static final SqlType TSTZRANGE_ARRAY = array(3911, TSTZRANGE);
  public static final SqlType TSTZMULTIRANGE_ARRAY = array(6153, TSTZMULTIRANGE);
  public static final SqlType DATERANGE_ARRAY = array(3913, DATERANGE);
  public static final SqlType DATEMULTIRANGE_ARRAY = array(6155, DATEMULTIRANGE);
  public static final SqlType REGPROC_ARRAY = array(1008, REGPROC);
  public static final SqlType REGPROCEDURE_ARRAY = array(2207, REGPROCEDURE);
  public static final SqlType REGOPER_ARRAY = array(2208, REGOPER);
  public static final SqlType REGOPERATOR_ARRAY = array(2209, REGOPERATOR);
  public static final SqlType REGCLASS_ARRAY = array(2210, REGCLASS);
  public static final SqlType REGTYPE_ARRAY = array(2211, REGTYPE);
  public static final SqlType REGCONFIG_ARRAY = array(3735, REGCONFIG);
  public static final SqlType REGDICTIONARY_ARRAY = array(3770, REGDICTIONARY);
  public static final SqlType REGNAMESPACE_ARRAY = array(4090, REGNAMESPACE);
  public static final SqlType REGROLE_ARRAY = array(4097, REGROLE);
  public static final SqlType REGCOLLATION_ARRAY = array(4192, REGCOLLATION);
  public static final SqlType INT2VECTOR_ARRAY = array(1006, INT2VECTOR);
  public static final SqlType OIDVECTOR_ARRAY = array(1013, OIDVECTOR);
  public static final SqlType RECORD_ARRAY = array(2287, RECORD);
  public static final SqlType CSTRING_ARRAY = array(1263, CSTRING);

  /** {@code timeweightsummary} of the {@code timescaledb_toolkit} extension. */
  public static final SqlType TIMEWEIGHTSUMMARY =
      base(14_201, "timeweightsummary", 'U', false, -1, PhysicalKind.BYTES, new TimeWeightCodec());

  public static final SqlType TIMEWEIGHTSUMMARY_ARRAY = array(14_202, TIMEWEIGHTSUMMARY);

  /** {@code citext} of the extension of that name: {@code FoldedText} compares it. */
  public static final SqlType CITEXT =
      base(
          16_080,
          "citext",
          'S',
          false,
          -1,
          PhysicalKind.BYTES,
          new TextCodec(TextCodec.Rule.UNLIMITED));

  public static final SqlType CITEXT_ARRAY = array(16_081, CITEXT);

  /** {@code hstore} of the extension of that name: {@code Hstore}. */
  public static final SqlType HSTORE =
      base(16_180, "hstore", 'U', false, -1, PhysicalKind.BYTES, new HstoreCodec());

  public static final SqlType HSTORE_ARRAY = array(16_181, HSTORE);

  /** {@code _timescaledb_internal.dimension_info}: a column to partition by, and how. */
  public static final SqlType DIMENSION_INFO =
      base(
          14_101,
          "dimension_info",
          'U',
          false,
          -1,
          PhysicalKind.BYTES,
          new OpaqueCodec("dimension_info"));

  /**
   * {@code _timescaledb_internal.compressed_data}: values in TimescaleDB's own compressed form,
   * which are kept as dumps write them.
   */
  public static final SqlType COMPRESSED_DATA = ofDumps(14_102, "compressed_data");

  /** {@code _timescaledb_internal.bloom1}: which values compressed ones may have. */
  public static final SqlType BLOOM1 = ofDumps(14_103, "bloom1");

  static {
    // Those types register themselves, too, and must be known before anybody looks for them.
    GeometricTypes.load();
    SummaryTypes.load();
  }

  /** {@code ltree}; naming it registers all {@link LabelTypes}. */
  public static final SqlType LTREE = LabelTypes.LTREE;

  private BuiltinTypes() {}

  private static SqlType ofDumps(int oid, String name) {
    return base(
        oid, name, 'U', false, -1, PhysicalKind.BYTES, new TextCodec(TextCodec.Rule.UNLIMITED));
  }

  /** The type of an OID, or null. */
  public static @Nullable SqlType find(int oid) {
    return TypeRegistry.find(oid);
  }

  /** The type of an OID that is known to be built in. */
  public static SqlType byOid(int oid) {
    SqlType type = find(oid);
    Invariant.check(type != null, "no built-in type has this OID");
    return Objects.requireNonNull(type);
  }

  /** The type of a {@code pg_type} name such as {@code int4} or {@code _text}, or null. */
  public static @Nullable SqlType byName(String name) {
    return TypeRegistry.BY_NAME.get(name);
  }

  /** All types in the order of declaration. */
  static Collection<SqlType> all() {
    return Collections.unmodifiableCollection(TypeRegistry.ALL);
  }

  /** The array type over an element type, or null for types that have none. */
  public static @Nullable SqlType arrayOf(SqlType element) {
    return element.array();
  }
}
