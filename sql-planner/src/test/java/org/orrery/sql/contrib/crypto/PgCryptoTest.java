package org.orrery.sql.contrib.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.Operand.text;
import static org.orrery.sql.function.TypedCalls.assertRefused;
import static org.orrery.sql.function.TypedCalls.call;

import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Operand;

/** What is encrypted or armored comes back, and the JDK can read it. */
class PgCryptoTest {
  private static Operand bytea(byte[] bytes) {
    return new Operand(BuiltinTypes.BYTEA, bytes);
  }

  private static byte[] bytes(Operand bytea) {
    return (byte[]) Objects.requireNonNull(bytea.value());
  }

  @Test
  void shortKeysAndVectorsAreFilledWithZeros() {
    Draws.repeat(
        100,
        draws -> {
          byte[] data = draws.bytes(1, 50);
          byte[] key = draws.bytes(1, 32);
          byte[] vector = draws.bytes(0, 16);
          Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
          var whole =
              new SecretKeySpec(
                  Arrays.copyOf(key, Math.max(16, 8 * Math.ceilDiv(key.length, 8))), "AES");
          cipher.init(Cipher.DECRYPT_MODE, whole, new IvParameterSpec(Arrays.copyOf(vector, 16)));

          Operand secret = call("encrypt_iv", bytea(data), bytea(key), bytea(vector), text("aes"));

          assertThat(cipher.doFinal(bytes(secret))).isEqualTo(data);
          assertThat(bytes(call("decrypt_iv", secret, bytea(key), bytea(vector), text("aes"))))
              .isEqualTo(data);
        });
  }

  @Test
  void armorHasShortLinesAndAChecksumThatNoticesAChangedLetter() {
    Draws.repeat(
        100,
        draws -> {
          byte[] data = draws.bytes(3, 200);

          String armor = call("armor", bytea(data)).toString();

          int first = armor.indexOf("\n\n") + 2;
          assertThat(
                  Base64.getMimeDecoder().decode(armor.substring(first, armor.lastIndexOf("\n="))))
              .isEqualTo(data);
          assertThat(armor.lines()).allMatch(line -> line.length() <= 76);
          assertThat(bytes(call("dearmor", text(armor)))).isEqualTo(data);
          var changed = new StringBuilder(armor);
          changed.setCharAt(first, armor.charAt(first) == 'A' ? 'B' : 'A');
          assertRefused("39000", () -> call("dearmor", text(changed.toString())));
        });
  }
}
