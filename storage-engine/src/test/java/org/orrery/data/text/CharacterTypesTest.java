package org.orrery.data.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.BytesVector;
import org.orrery.data.form.Typmods;

/** Texts are measured, cut and checked as bytes, with the results that the JDK's strings give. */
class CharacterTypesTest {
  private static final String LETTERS = "aZ  äÄ→😀";

  /** A text's bytes at the offset 1, between bytes that continue a character. */
  private static byte[] framed(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    return ByteBuffer.allocate(bytes.length + 2)
        .put((byte) 0x80)
        .put(bytes)
        .put((byte) 0x80)
        .array();
  }

  private static String prefix(String text, int characters) {
    return text.substring(
        0, text.offsetByCodePoints(0, Math.min(characters, text.codePointCount(0, text.length()))));
  }

  private static BytesVector vector(String text) {
    var vector = new BytesVector(1);
    vector.setString(0, text);
    return vector;
  }

  @Test
  void noCharacterIsCutInTwo() {
    Draws.repeat(
        500,
        draws -> {
          String text = draws.word(LETTERS, 0, 8);
          byte[] bytes = framed(text);
          int length = bytes.length - 2;
          int most = draws.between(0, 12);
          List<Integer> ends =
              IntStream.rangeClosed(0, 12)
                  .mapToObj(i -> prefix(text, i).getBytes(UTF_8).length)
                  .toList();

          assertThat(CharacterTypes.characters(bytes, 1, length))
              .isEqualTo(text.codePoints().count());
          assertThat(CharacterTypes.prefixLength(bytes, 1, length, most)).isEqualTo(ends.get(most));
          assertThat(CharacterTypes.clip(bytes, 1, length, most))
              .isEqualTo(ends.stream().filter(end -> end <= most).toList().getLast());
        });
  }

  @Test
  void onlyBlanksAreAddedOrCutToFitAWidth() {
    Draws.repeat(
        500,
        draws -> {
          String text = draws.word(LETTERS, 0, 8);
          byte[] bytes = framed(text);
          int width = draws.between(1, 8);
          String expected = prefix(text + " ".repeat(width), width);
          var padded = new BytesVector(1);
          Runnable pad =
              () ->
                  CharacterTypes.pad(bytes, 1, bytes.length - 2, Typmods.length(width), padded, 0);

          if (expected.stripTrailing().equals(text.stripTrailing())) {
            pad.run();
            assertThat(padded.getString(0)).isEqualTo(expected);
            assertThat(CharacterTypes.comparePadded(padded, 0, vector(text), 0)).isZero();
          } else {
            assertThatThrownBy(pad::run).hasMessageContaining("value too long");
          }
        });
  }

  @Test
  void bytesAreValidWhenTheyDecodeWithoutLoss() {
    Draws.repeat(
        3000,
        draws -> {
          var bytes = new byte[draws.between(1, 4)];
          bytes[0] =
              draws
                  .oneOf(0x41, 0x80, 0xc1, 0xc2, 0xdf, 0xe0, 0xed, 0xee, 0xf0, 0xf4, 0xf5)
                  .byteValue();
          for (int i = 1; i < bytes.length; i++) {
            bytes[i] = draws.oneOf(0, 0x7f, 0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbf, 0xc0).byteValue();
          }
          var decoded = new String(bytes, UTF_8);

          if (Arrays.equals(decoded.getBytes(UTF_8), bytes) && decoded.indexOf(0) < 0) {
            CharacterTypes.checkUtf8(bytes, 0, bytes.length);
          } else {
            assertThatThrownBy(() -> CharacterTypes.checkUtf8(bytes, 0, bytes.length))
                .isInstanceOf(OrreryException.class);
          }
        });
  }

  @Test
  void foldedTextsAreOrderedByTheCodePointsOfTheirLowerCase() {
    Draws.repeat(
        500,
        draws -> {
          String a = draws.word("aAZ_äÄ😀", 0, 3);
          String b = draws.word("aAZ_äÄ😀", 0, 3);
          int order =
              Arrays.compare(
                  a.toLowerCase(Locale.ROOT).codePoints().toArray(),
                  b.toLowerCase(Locale.ROOT).codePoints().toArray());

          assertThat(Integer.signum(FoldedText.compare(vector(a), 0, vector(b), 0)))
              .isEqualTo(Integer.signum(order));
        });
  }
}
