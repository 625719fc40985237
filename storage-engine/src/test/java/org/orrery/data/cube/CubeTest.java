package org.orrery.data.cube;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;

class CubeTest {

  private static final CubeCodec CODEC = new CubeCodec();

  private static Cube cube(Draws draws, int dimensions) {
    return Cube.of(dimensions, _ -> coordinate(draws), _ -> coordinate(draws));
  }

  private static double coordinate(Draws draws) {
    return draws.oneOf(0.0, -0.0, 1.0, -1.0, 0.1 + 0.2, Double.MIN_VALUE, Double.NEGATIVE_INFINITY);
  }

  @Test
  void theTextOfACubeGivesItsBytesBack() {
    Draws.repeat(
        500,
        draws -> {
          byte[] bytes = cube(draws, draws.between(0, 3)).bytes();
          var text = new ByteSink(32);
          CODEC.formatText(Vector.of(PhysicalKind.BYTES, bytes), 0, FormatSettings.DEFAULT, text);
          var read = new BytesVector(1);
          CODEC.parseText(text.array(), 0, text.length(), -1, FormatSettings.DEFAULT, read, 0);
          assertThat(read.get(0)).as("%s", text).isEqualTo(bytes);
        });
  }

  /** Sorting goes by the order and hashing by the canonical form, so they must agree. */
  @Test
  void theOrderIsTotalAndEqualCubesHaveOneCanonicalForm() {
    Draws.repeat(
        100,
        draws -> {
          // As in PostgreSQL, the order is not transitive among cubes of different dimensions.
          int dimensions = draws.between(0, 3);
          List<Cube> cubes = draws.list(2, 30, () -> cube(draws, dimensions));
          cubes.sort(null);
          for (int i = 0; i < cubes.size(); i++) {
            Cube low = cubes.get(i);
            for (Cube high : cubes.subList(i, cubes.size())) {
              boolean isEqual = Arrays.equals(low.canonical().bytes(), high.canonical().bytes());
              assertThat(Integer.signum(low.compareTo(high))).isEqualTo(isEqual ? 0 : -1);
              assertThat(Integer.signum(high.compareTo(low))).isEqualTo(isEqual ? 0 : 1);
            }
          }
        });
  }
}
