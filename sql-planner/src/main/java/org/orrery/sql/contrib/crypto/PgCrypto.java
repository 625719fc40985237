package org.orrery.sql.contrib.crypto;

import static org.orrery.data.type.BuiltinTypes.BYTEA;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.kernel.Kernels.bytesAt;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.array.TextArrays;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.RowsOf;

/**
 * {@code pgcrypto}: digests, keyed digests, random bytes, password hashes and symmetric encryption.
 * It has a {@code gen_random_uuid} beside PostgreSQL's, which older schemas name.
 */
public final class PgCrypto {

  private static final int RANDOM_BYTES_MAX = 1024;

  private PgCrypto() {}

  public static void declare(FunctionList list) {
    for (SqlType type : List.of(TEXT, BYTEA)) {
      list.strict(
          "digest",
          List.of(required("", type), required("", TEXT)),
          BYTEA,
          Volatility.IMMUTABLE,
          Kernels.rows(
              (_, a, row, result) ->
                  result.set(
                      row, Digests.of(algorithm(textAt(a, 1, row), "SHA-"), bytesAt(a, 0, row)))));
      list.strict(
          "hmac",
          List.of(required("", type), required("", type), required("", TEXT)),
          BYTEA,
          Volatility.IMMUTABLE,
          Kernels.rows(
              (_, a, row, result) ->
                  result.set(
                      row, hmac(textAt(a, 2, row), bytesAt(a, 1, row), bytesAt(a, 0, row)))));
    }
    list.strict(
        "gen_random_bytes",
        List.of(required("", INT4)),
        BYTEA,
        Volatility.VOLATILE,
        Kernels.rows(
            (context, a, row, result) -> {
              int length = intAt(a, 0, row);
              if (length < 1 || length > RANDOM_BYTES_MAX) {
                throw OrreryException.of(
                    SqlState.EXTERNAL_ROUTINE_INVOCATION_EXCEPTION, "Length not in range");
              }
              var bytes = new byte[length];
              context.rng().secretBytes(bytes);
              result.set(row, bytes);
            }));
    declareHashes(list);
    declareCiphers(list, "encrypt", true);
    declareCiphers(list, "decrypt", false);
    declareMessages(list, "", TEXT);
    declareMessages(list, "_bytea", BYTEA);
    list.strict(
        "armor",
        unnamed(BYTEA),
        TEXT,
        Volatility.IMMUTABLE,
        Kernels.toText((_, a, row) -> PgpArmor.write(bytesAt(a, 0, row), List.of(), List.of())));
    list.strict(
        "dearmor",
        unnamed(TEXT),
        BYTEA,
        Volatility.IMMUTABLE,
        Kernels.rows((_, a, row, result) -> result.set(row, PgpArmor.read(textAt(a, 0, row)))));
    list.kernel(
        "gen_random_uuid", List.of(), BuiltinTypes.UUID, Volatility.VOLATILE, UuidOssp.RANDOM);
    declareHeaders(list);
  }

  private static void declareHeaders(FunctionList list) {
    list.pure(
        "armor",
        TEXT,
        Kernels.toText(
            (_, a, row) ->
                PgpArmor.write(
                    bytesAt(a, 0, row), TextArrays.texts(a, 1, row), TextArrays.texts(a, 2, row))),
        BYTEA,
        BuiltinTypes.TEXT_ARRAY,
        BuiltinTypes.TEXT_ARRAY);
    var columns =
        List.of(
            new FunctionDef.OutputColumn("key", TEXT), new FunctionDef.OutputColumn("value", TEXT));
    list.strictly()
        .pureTable(
            "pgp_armor_headers",
            unnamed(TEXT),
            columns,
            (_, a, _) -> {
              RowsOf rows = RowsOf.columns(columns);
              for (String[] header : PgpArmor.headers(Kernels.text(a[0]))) {
                rows.add(
                    header[0].getBytes(StandardCharsets.UTF_8),
                    header[1].getBytes(StandardCharsets.UTF_8));
              }
              return rows.rows();
            });
  }

  private static List<FunctionList.Parameter> unnamed(SqlType... types) {
    return Stream.of(types).map(type -> required("", type)).toList();
  }

  private static void declareHashes(FunctionList list) {
    list.strict(
        "crypt",
        unnamed(TEXT, TEXT),
        TEXT,
        Volatility.IMMUTABLE,
        Kernels.toText(
            (context, a, row) ->
                PasswordHashes.crypt(context, bytesAt(a, 0, row), textAt(a, 1, row))));
    for (var parameters : List.of(unnamed(TEXT), unnamed(TEXT, INT4))) {
      list.strict(
          "gen_salt",
          parameters,
          TEXT,
          Volatility.VOLATILE,
          Kernels.toText(
              (context, a, row) ->
                  PasswordHashes.salt(
                      context, textAt(a, 0, row), a.length > 1 ? intAt(a, 1, row) : 0)));
    }
  }

  private static void declareCiphers(FunctionList list, String name, boolean encrypts) {
    ScalarKernel kernel =
        Kernels.rows(
            (_, a, row, result) -> {
              byte[] vector = a.length > 3 ? bytesAt(a, 2, row) : new byte[0];
              String type = textAt(a, a.length - 1, row);
              result.set(
                  row,
                  BlockCipher.apply(
                      encrypts, bytesAt(a, 0, row), bytesAt(a, 1, row), vector, type));
            });
    list.strict(name, unnamed(BYTEA, BYTEA, TEXT), BYTEA, Volatility.IMMUTABLE, kernel);
    list.strict(
        name + "_iv", unnamed(BYTEA, BYTEA, BYTEA, TEXT), BYTEA, Volatility.IMMUTABLE, kernel);
  }

  private static void declareMessages(FunctionList list, String suffix, SqlType type) {
    boolean isText = type == TEXT;
    ScalarKernel encrypt =
        Kernels.rows(
            (context, a, row, result) ->
                result.set(
                    row,
                    PgpMessages.encrypt(
                        context, bytesAt(a, 0, row), bytesAt(a, 1, row), options(a, row), isText)));
    ScalarKernel decrypt =
        Kernels.rows(
            (context, a, row, result) -> {
              byte[] data =
                  PgpMessages.decrypt(
                      context, bytesAt(a, 0, row), bytesAt(a, 1, row), options(a, row), isText);
              if (isText) {
                CharacterTypes.checkUtf8(data, 0, data.length);
              }
              result.set(row, data);
            });
    for (var parameters : List.of(unnamed(type, TEXT), unnamed(type, TEXT, TEXT))) {
      list.strict("pgp_sym_encrypt" + suffix, parameters, BYTEA, Volatility.VOLATILE, encrypt);
    }
    for (var parameters : List.of(unnamed(BYTEA, TEXT), unnamed(BYTEA, TEXT, TEXT))) {
      list.strict("pgp_sym_decrypt" + suffix, parameters, type, Volatility.IMMUTABLE, decrypt);
    }
  }

  private static PgpOptions options(Vector[] arguments, int row) {
    return new PgpOptions(arguments.length > 2 ? textAt(arguments, 2, row) : "");
  }

  /** Java's name of a digest that {@code pgcrypto} knows; SHA's begins as given. */
  static String algorithm(String name, String sha) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "md5" -> "MD5";
      case "sha1" -> sha + "1";
      case "sha224" -> sha + "224";
      case "sha256" -> sha + "256";
      case "sha384" -> sha + "384";
      case "sha512" -> sha + "512";
      case "sha512-224" -> sha + "512/224";
      case "sha512-256" -> sha + "512/256";
      case "sha3-224", "sha3-256", "sha3-384", "sha3-512" -> name.toUpperCase(Locale.ROOT);
      default ->
          throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "Cannot use \"%s\": No such hash algorithm", name);
    };
  }

  private static byte[] hmac(String name, byte[] key, byte[] data) {
    String algorithm = "Hmac" + algorithm(name, "SHA");
    try {
      Mac mac = Mac.getInstance(algorithm);
      // An empty key means the same as one of zeros.
      mac.init(new SecretKeySpec(key.length == 0 ? new byte[1] : key, algorithm));
      return mac.doFinal(data);
    } catch (GeneralSecurityException e) {
      throw Invariant.broken("no " + algorithm).causedBy(e);
    }
  }
}
