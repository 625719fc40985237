package org.orrery.sql.exec.fragment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.Interval;
import org.orrery.data.Numeric;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.DefinedTypes;
import org.orrery.data.type.EnumLabels;
import org.orrery.data.type.SqlType;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;

/** Values and states come back as they were written, and damaged bytes end in an error. */
class PortableValuesTest {
  private static final FunctionRegistry BUILTINS = BuiltinFunctions.with(List.of());

  private static byte[] bytesOf(Object value) {
    var sink = new ByteSink(64);
    new PortableWriter(sink, BUILTINS, UnaryOperator.identity()).write(value);
    return sink.toByteArray();
  }

  private static Object read(byte[] bytes) {
    return new PortableReader(ByteBuffer.wrap(bytes), BUILTINS).read(Object.class);
  }

  private static Expr expression(SplittableRandom random, int depth) {
    FunctionDef plus = BUILTINS.functions("int8pl").getFirst();
    return switch (random.nextInt(depth == 0 ? 5 : 8)) {
      case 0 -> new Expr.Input(random.nextInt(9), BuiltinTypes.INT8);
      case 1 ->
          new Expr.Constant(random.nextBoolean() ? null : random.nextLong(), BuiltinTypes.INT8);
      case 2 -> new Expr.Constant(Double.longBitsToDouble(random.nextLong()), BuiltinTypes.FLOAT8);
      case 3 ->
          new Expr.Constant(
              random.nextBoolean()
                  ? Numeric.NAN
                  : Numeric.of(BigDecimal.valueOf(random.nextLong(), random.nextInt(30))),
              BuiltinTypes.NUMERIC);
      case 4 ->
          new Expr.Constant(
              new Interval(random.nextInt(), 1, random.nextLong()), BuiltinTypes.INTERVAL);
      case 5 -> new Expr.IsNull(expression(random, depth - 1), random.nextBoolean());
      case 6 ->
          new Expr.RowOf(
              List.of(expression(random, depth - 1)), List.of("größe"), BuiltinTypes.RECORD);
      default ->
          new Expr.Call(
              plus,
              List.of(expression(random, depth - 1), expression(random, depth - 1)),
              BuiltinTypes.INT8);
    };
  }

  @Test
  void expressionsComeBack() {
    var random = new SplittableRandom(1);
    for (int round = 0; round < 500; round++) {
      Expr written = expression(random, 4);
      assertThat(read(bytesOf(written))).isEqualTo(written);
    }
  }

  @Test
  void aFragmentIsDecodedOnceForAllTransactions() {
    var known = new KnownFragments(BUILTINS);
    var plan = new PhysicalPlan.WorkTable(0, List.of(BuiltinTypes.INT8));

    Fragment first =
        known.read(bytesOf(new Fragment(plan, List.of(), FormatSettings.DEFAULT.at(1))));

    assertThat(known.read(bytesOf(new Fragment(plan, List.of(), FormatSettings.DEFAULT.at(2)))))
        .isSameAs(first);
  }

  @Test
  void usersTypesAreMadeOnceWithTheirArrays() {
    var labels = new EnumLabels(EnumLabels.numbered(List.of("calm", "busy")));
    SqlType mood = DefinedTypes.enumeration(20_000, "mood", labels, 20_001, "_mood");
    SqlType moods = Objects.requireNonNull(mood.array());
    SqlType pair =
        DefinedTypes.composite(
            20_002, "pair", List.of(SqlType.Attribute.of(1, "all", moods, -1)), 20_003, "_pair");

    List<SqlType> types =
        ((List<?>) read(bytesOf(List.of(pair, mood, moods, pair))))
            .stream().map(SqlType.class::cast).toList();

    assertThat(types).extracting(SqlType::oid).containsExactly(20_002, 20_000, 20_001, 20_002);
    assertThat(types.get(3)).isSameAs(types.get(0));
    assertThat(types.get(2))
        .isSameAs(types.get(1).array())
        .isSameAs(types.get(0).attributes().getFirst().type());
    assertThat(Objects.requireNonNull(EnumLabels.of(types.get(1))).all()).isEqualTo(labels.all());
  }

  @Test
  void whatOnlyThisNodeHasIsRefused() {
    assertThatThrownBy(() -> bytesOf(List.of(new Object()))).isInstanceOf(NotPortable.class);
  }

  @Test
  void classesOfOthersAreNotMade() {
    assertThatThrownBy(() -> read(bytesOf(TimeUnit.DAYS))).isInstanceOf(OrreryException.class);
  }

  @Test
  void damageEndsInAnErrorOrAnotherValue() {
    var random = new SplittableRandom(2);
    int refused = 0;
    for (int round = 0; round < 5_000; round++) {
      byte[] bytes = bytesOf(expression(random, 3));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      try {
        assertThat(read(random.nextInt(4) == 0 ? Arrays.copyOf(bytes, bytes.length / 2) : bytes))
            .isNotNull();
      } catch (OrreryException e) {
        assertThat(e.state()).isEqualTo(SqlState.PROTOCOL_VIOLATION);
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(2_500);
  }

  @Test
  void statesOfEveryWidthComeBack() {
    var random = new SplittableRandom(3);
    for (int round = 0; round < 300; round++) {
      int groups = random.nextInt(60);
      long bound = 1L << random.nextInt(63);
      long[] longs = random.longs(groups, -bound / 2, bound / 2 + 1).toArray();
      double[] doubles = random.doubles(2L * groups).toArray();
      var sink = new ByteSink(64);
      var writer =
          new StateWriter(new PortableWriter(sink, BUILTINS, UnaryOperator.identity()), groups);
      writer.longs(longs);
      writer.doubles(doubles, 2);

      var reader =
          new StateReader(
              new PortableReader(ByteBuffer.wrap(sink.toByteArray()), BUILTINS), groups);
      var readLongs = new long[groups];
      var readDoubles = new double[2 * groups];
      reader.longs(readLongs);
      reader.doubles(readDoubles, 2);
      assertThat(readLongs).isEqualTo(longs);
      assertThat(readDoubles).isEqualTo(doubles);
    }
  }

  @Test
  void runsOfEqualStepsTakeFewBytes() {
    var numbers = new long[4_000];
    Arrays.setAll(numbers, i -> Long.MAX_VALUE - 5 + (i % 1_000) * (i / 1_000 - 1L));
    numbers[1_500] = 7;
    var sink = new ByteSink(64);
    var read = new long[numbers.length];

    PortableNumbers.write(numbers, numbers.length, sink);
    PortableNumbers.read(ByteBuffer.wrap(sink.toByteArray()), read, read.length);

    assertThat(read).isEqualTo(numbers);
    assertThat(sink.length()).isLessThan(200);
  }

  @Test
  void fragmentIsReadOnceUntilManyOthersHaveCome() {
    var known = new KnownFragments(BUILTINS);
    Fragment first = known.read(fragment(0));

    assertThat(known.read(fragment(0))).isSameAs(first);
    for (int table = 1; table < 100; table++) {
      assertThat(known.read(fragment(table)).plan()).isEqualTo(workTable(table));
    }
    assertThat(known.read(fragment(0))).isNotSameAs(first);
  }

  private static byte[] fragment(int table) {
    return bytesOf(new Fragment(workTable(table), List.of(), FormatSettings.DEFAULT));
  }

  private static PhysicalPlan workTable(int table) {
    return new PhysicalPlan.WorkTable(table, List.of(BuiltinTypes.INT8));
  }
}
