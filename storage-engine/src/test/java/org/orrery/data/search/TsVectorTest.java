package org.orrery.data.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.search.Lexeme.Position;

/** A document survives its text and its bytes, and damaged bytes are refused. */
class TsVectorTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);

  private final Random random = new Random(SEED);

  /** Characters that the text form must quote, and two that UTF-8 and UTF-16 order differently. */
  private static final List<String> CHARACTERS =
      List.of("a", "'", "\\", " ", ":", ",", "é", "Ａ", "😀");

  private TsVector document() {
    var builder = new TsVector.Builder();
    for (int words = random.nextInt(6); words > 0; words--) {
      builder.add(
          random
              .ints(1 + random.nextInt(3), 0, CHARACTERS.size())
              .mapToObj(CHARACTERS::get)
              .collect(Collectors.joining()),
          random
              .ints(random.nextInt(4), 1, 20_000)
              .mapToObj(at -> Position.of(at, random.nextInt(4)))
              .toList());
    }
    return builder.build();
  }

  @Test
  void textAndBytesGiveTheDocumentBack() {
    for (int round = 0; round < 200; round++) {
      TsVector document = document();
      var sink = new ByteSink(64);

      document.write(sink);

      assertThat(lexemes(TsVector.parse(document.toString()))).isEqualTo(lexemes(document));
      assertThat(lexemes(TsVector.read(sink.array(), 0, sink.length())))
          .isEqualTo(lexemes(document));
    }
  }

  private static List<Lexeme> lexemes(TsVector document) {
    return IntStream.range(0, document.size()).mapToObj(document::lexeme).toList();
  }

  @Test
  void everyWordIsFoundByItsBytes() {
    for (int round = 0; round < 200; round++) {
      TsVector document = TsVectors.joined(document(), document());

      for (int word = 0; word < document.size(); word++) {
        byte[] text = document.word(word).getBytes(StandardCharsets.UTF_8);
        assertThat(document.firstFrom(text)).isEqualTo(word);
      }
    }
  }

  @Test
  void wordsThatAClientSendsOutOfOrderAreSorted() {
    byte[] sent = {0, 0, 0, 2, 'b', 0, 0, 1, 0, 1, 'a', 0, 0, 1, 0, 2};
    var target = new BytesVector(1);
    var stored = new ByteSink(16);

    SearchCodec.VECTOR.parseBinary(sent, 0, sent.length, -1, target, 0);
    SearchCodec.VECTOR.formatBinary(target, 0, stored);

    assertThat(TsVector.read(stored.array(), 0, stored.length())).hasToString("'a':2 'b':1");
  }

  @Test
  void aSentWordThatIsNotUtf8IsRefused() {
    byte[] sent = {0, 0, 0, 1, (byte) 0xff, 0, 0, 0};
    var target = new BytesVector(1);

    assertThatThrownBy(() -> SearchCodec.VECTOR.parseBinary(sent, 0, sent.length, -1, target, 0))
        .isInstanceOfSatisfying(
            OrreryException.class,
            e -> assertThat(e.state()).isEqualTo(SqlState.CHARACTER_NOT_IN_REPERTOIRE));
  }

  @Test
  void bytesThatAreCutOffAnywhereAreRefused() {
    var sink = new ByteSink(64);
    TsVector.parse("a:1,2B bc d:7A").write(sink);
    for (int length = 0; length < sink.length(); length++) {
      byte[] cut = Arrays.copyOf(sink.array(), length);

      assertThatThrownBy(() -> TsVector.read(cut, 0, cut.length))
          .isInstanceOfSatisfying(
              OrreryException.class,
              e -> assertThat(e.state()).isEqualTo(SqlState.INVALID_BINARY_REPRESENTATION));
    }
  }
}
