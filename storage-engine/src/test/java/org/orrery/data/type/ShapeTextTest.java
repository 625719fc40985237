package org.orrery.data.type;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.ByteSink;
import org.orrery.data.type.Shape.Kind;

class ShapeTextTest {

  /** The text lies between other bytes, as a field of COPY does. */
  private static Shape parse(Kind kind, String text) {
    byte[] bytes = ("(" + text + ")").getBytes(UTF_8);
    return ShapeText.parse(kind, bytes, 1, bytes.length - 2);
  }

  private static String text(Shape shape) {
    var sink = new ByteSink(16);
    ShapeText.write(shape, 1, sink);
    return sink.toString();
  }

  private static Shape drawn(Draws draws) {
    Kind kind = draws.oneOf(Kind.values());
    int count =
        switch (kind) {
          case POINT -> 2;
          case LINE, CIRCLE -> 3;
          case LSEG, BOX -> 4;
          case PATH, POLYGON -> 2 * draws.between(1, 9);
        };
    List<Double> numbers =
        draws.list(
            count, count, () -> (1 + draws.fraction()) * Math.pow(10, draws.between(-30, 30)));
    return kind == Kind.BOX
        ? Shape.box(numbers.get(0), numbers.get(1), numbers.get(2), numbers.get(3))
        : new Shape(kind, numbers, kind != Kind.LSEG && (kind != Kind.PATH || draws.oneIn(2)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POINT   | 1 , -2.5          | (1,-2.5)
          LSEG    | (1,2),(3,4)       | [(1,2),(3,4)]
          BOX     | (1,4,3,2)         | (3,4),(1,2)
          PATH    | [1,2,3,4]         | [(1,2),(3,4)]
          PATH    | (1,2),(3,4)       | ((1,2),(3,4))
          POLYGON | ( (1,2) , (3,4) ) | ((1,2),(3,4))
          LINE    | (0,1),(1,3)       | {2,-1,1}
          CIRCLE  | ((1,2),3)         | <(1,2),3>
          """)
  void otherSpellingsMeanTheSameShape(Kind kind, String spelling, String usual) {
    assertThat(text(parse(kind, spelling))).isEqualTo(usual);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POINT   | (1,2),(3,4)
          POINT   | (1,x)
          BOX     | [(1,2),(3,4)]
          PATH    | ((1,2),(3,4)
          POLYGON | (1,2),
          LINE    | {0,0,1}
          LINE    | (1,2),(1,2)
          CIRCLE  | <(1,2),-3>
          """)
  void aTextThatIsNoShapeIsRefused(Kind kind, String text) {
    assertThatThrownBy(() -> parse(kind, text))
        .isInstanceOfSatisfying(
            OrreryException.class,
            e -> assertThat(e.state()).isEqualTo(SqlState.INVALID_TEXT_REPRESENTATION));
  }

  @Test
  void aShapeIsReadAsItWasWritten() {
    Draws.repeat(
        2000,
        draws -> {
          Shape shape = drawn(draws);
          String blanks = draws.word(" \t\n", 0, 2);

          assertThat(parse(shape.kind(), blanks + text(shape).replace(",", blanks + "," + blanks)))
              .isEqualTo(shape);
        });
  }

  @Test
  void aDamagedTextIsAShapeOrABadValue() {
    Draws.repeat(
        5000,
        draws -> {
          Shape shape = drawn(draws);
          var text = new StringBuilder(text(shape));
          int at = draws.between(0, text.length());
          text.replace(at, at + draws.between(0, 3), draws.word("()[]{}<>, 9é", 0, 2));

          try {
            assertThat(parse(shape.kind(), text.toString()).kind()).isEqualTo(shape.kind());
          } catch (OrreryException e) {
            assertThat(e.state())
                .isIn(SqlState.INVALID_TEXT_REPRESENTATION, SqlState.NUMERIC_VALUE_OUT_OF_RANGE);
          }
        });
  }
}
