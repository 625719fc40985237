package org.orrery.sql.contrib.crypto;

import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.UUID;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.kernel.Kernels.bytesAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/**
 * {@code uuid-ossp}: UUIDs of versions 1, 3, 4 and 5.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9562#section-5">RFC 9562, 5</a>
 */
public final class UuidOssp {

  private static final int BYTES = 16;
  private static final int VERSION_AT = 6;
  private static final int VARIANT_AT = 8;

  /** Ticks of 100 ns from 1582-10-15, when the calendar changed, to 1970. */
  private static final long TICKS_TO_1970 = 0x01b2_1dd2_1381_4000L;

  /** The low bits of the first 32 of a name space that RFC 9562 gives; the rest is the same. */
  private static final Map<String, Integer> NAME_SPACES =
      Map.of("uuid_ns_dns", 0x10, "uuid_ns_url", 0x11, "uuid_ns_oid", 0x12, "uuid_ns_x500", 0x14);

  /** Makes UUIDs of version 4. */
  public static final ScalarKernel RANDOM =
      Kernels.rows(
          (context, _, row, result) -> {
            var bytes = new byte[BYTES];
            context.rng().secretBytes(bytes);
            result.set(row, marked(bytes, 4));
          });

  private UuidOssp() {}

  public static void declare(FunctionList list) {
    constant(list, "uuid_nil", new byte[BYTES]);
    for (String name : List.of("uuid_ns_dns", "uuid_ns_url", "uuid_ns_oid", "uuid_ns_x500")) {
      constant(list, name, nameSpace(NAME_SPACES.getOrDefault(name, 0)));
    }
    for (String name : List.of("uuid_generate_v1", "uuid_generate_v1mc")) {
      list.strict(
          name,
          List.of(),
          UUID,
          Volatility.VOLATILE,
          Kernels.rows((context, _, row, result) -> result.set(row, ofTime(context))));
    }
    ofName(list, "uuid_generate_v3", "MD5", 3);
    list.strict("uuid_generate_v4", List.of(), UUID, Volatility.VOLATILE, RANDOM);
    ofName(list, "uuid_generate_v5", "SHA-1", 5);
  }

  private static void constant(FunctionList list, String name, byte[] uuid) {
    list.strict(
        name,
        List.of(),
        UUID,
        Volatility.IMMUTABLE,
        Kernels.rows((_, _, row, result) -> result.set(row, uuid)));
  }

  private static void ofName(FunctionList list, String name, String algorithm, int version) {
    list.strict(
        name,
        List.of(required("namespace", UUID), required("name", TEXT)),
        UUID,
        Volatility.IMMUTABLE,
        Kernels.rows(
            (_, a, row, result) -> {
              byte[] text = textAt(a, 1, row).getBytes(StandardCharsets.UTF_8);
              ByteBuffer all = ByteBuffer.allocate(BYTES + text.length);
              byte[] digest = Digests.of(algorithm, all.put(bytesAt(a, 0, row)).put(text).array());
              result.set(row, marked(Arrays.copyOf(digest, BYTES), version));
            }));
  }

  private static byte[] nameSpace(int low) {
    return ByteBuffer.allocate(BYTES)
        .putLong(0x6ba7_b800_9dad_11d1L | (long) low << 32)
        .putLong(0x80b4_00c0_4fd4_30c8L)
        .array();
  }

  /**
   * Time, then a random clock sequence and node, whose group bit says that the node is not an
   * address.
   */
  private static byte[] ofTime(EvaluationContext context) {
    long ticks = context.clock().wallMicros() * 10 + context.rng().nextInt(10) + TICKS_TO_1970;
    ByteBuffer uuid = ByteBuffer.allocate(BYTES);
    uuid.putInt((int) ticks).putShort((short) (ticks >>> 32)).putShort((short) (ticks >>> 48));
    uuid.putLong(context.rng().nextLong() | 1L << 40);
    return marked(uuid.array(), 1);
  }

  private static byte[] marked(byte[] uuid, int version) {
    uuid[VERSION_AT] = (byte) ((uuid[VERSION_AT] & 0x0f) | (version << 4));
    uuid[VARIANT_AT] = (byte) ((uuid[VARIANT_AT] & 0x3f) | 0x80);
    return uuid;
  }
}
