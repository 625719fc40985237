package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.FunctionList.Parameter;
import org.orrery.sql.function.aggregate.ExactSum;

/** {@code candlestick_agg}: the first, greatest, least and last price, and how much was traded. */
final class Candlestick implements Summary<Candlestick> {

  private static final int BYTES = 96;

  /** A price and when it was paid. */
  private record Price(long time, double value) {

    /**
     * Whether another price is more extreme, or as extreme and earlier: rows come in any order.
     *
     * @param sign 1 for the high, -1 for the low
     */
    boolean yieldsTo(long otherTime, double other, int sign) {
      return sign * other > sign * value || (other == value && otherTime < time);
    }
  }

  private Price open;
  private Price high;
  private Price low;
  private Price close;

  /** NaN once the volume of any trade is missing. */
  private ExactSum volume;

  /** Prices times volumes. */
  private ExactSum turnover;

  private Candlestick(
      Price open, Price high, Price low, Price close, double volume, double turnover) {
    this.open = open;
    this.high = high;
    this.low = low;
    this.close = close;
    this.volume = ExactSum.of(volume);
    this.turnover = ExactSum.of(turnover);
  }

  static void declare(FunctionList list) {
    var functions =
        new SummaryFunctions<>(
            list, SummaryTypes.CANDLESTICK, Candlestick::decode, Candlestick::resume);
    functions.aggregateWithOptional(
        "candlestick_agg",
        List.of(TIMESTAMPTZ, FLOAT8, FLOAT8),
        2,
        (a, row) -> {
          long time = ((LongVector) a[0]).getLong(row);
          var price = new Price(time, ((DoubleVector) a[1]).getDouble(row));
          return new Candlestick(price, price, price, price, 0, 0);
        },
        (candle, a, row) ->
            candle.add(
                ((LongVector) a[0]).getLong(row),
                ((DoubleVector) a[1]).getDouble(row),
                a[2].isNull(row) ? Double.NaN : ((DoubleVector) a[2]).getDouble(row)));
    functions.rollup();
    functions.reader("open", FLOAT8, candle -> candle.open.value());
    functions.reader("high", FLOAT8, candle -> candle.high.value());
    functions.reader("low", FLOAT8, candle -> candle.low.value());
    functions.reader("close", FLOAT8, candle -> candle.close.value());
    functions.reader("open_time", TIMESTAMPTZ, candle -> candle.open.time());
    functions.reader("high_time", TIMESTAMPTZ, candle -> candle.high.time());
    functions.reader("low_time", TIMESTAMPTZ, candle -> candle.low.time());
    functions.reader("close_time", TIMESTAMPTZ, candle -> candle.close.time());
    functions.reader("volume", FLOAT8, Candlestick::volume);
    functions.reader(
        "vwap",
        FLOAT8,
        candle ->
            candle.volume() instanceof Double volume && volume != 0
                ? candle.turnover.value() / volume
                : null);
    var parameters = new ArrayList<Parameter>();
    parameters.add(FunctionList.required("ts", TIMESTAMPTZ));
    for (String name : List.of("open", "high", "low", "close", "volume")) {
      parameters.add(FunctionList.required(name, FLOAT8));
    }
    list.scalar(
        "candlestick",
        parameters,
        SummaryTypes.CANDLESTICK,
        Volatility.IMMUTABLE,
        (_, a, _) -> {
          Object[] given = SummaryFunctions.given(Arrays.copyOf(a, a.length - 1));
          double volume = a[a.length - 1] instanceof Double known ? known : Double.NaN;
          return given == null ? null : of(given, volume).encode();
        });
  }

  /** A candlestick from the prices of a whole period; the typical price is the mean of three. */
  private static Candlestick of(Object[] a, double volume) {
    long time = (Long) a[0];
    double high = (Double) a[2];
    double low = (Double) a[3];
    double close = (Double) a[4];
    return new Candlestick(
        new Price(time, (Double) a[1]),
        new Price(time, high),
        new Price(time, low),
        new Price(time, close),
        volume,
        volume * (high + low + close) / 3);
  }

  private @Nullable Object volume() {
    double sum = volume.value();
    return Double.isNaN(sum) ? null : sum;
  }

  private void add(long time, double price, double more) {
    if (time < open.time()) {
      open = new Price(time, price);
    }
    if (high.yieldsTo(time, price, 1)) {
      high = new Price(time, price);
    }
    if (low.yieldsTo(time, price, -1)) {
      low = new Price(time, price);
    }
    if (time > close.time()) {
      close = new Price(time, price);
    }
    volume.add(more);
    turnover.add(price * more);
  }

  @Override
  public void merge(Candlestick other) {
    open = other.open.time() < open.time() ? other.open : open;
    high = high.yieldsTo(other.high.time(), other.high.value(), 1) ? other.high : high;
    low = low.yieldsTo(other.low.time(), other.low.value(), -1) ? other.low : low;
    close = other.close.time() > close.time() ? other.close : close;
    volume.add(other.volume);
    turnover.add(other.turnover);
  }

  private static Price price(ByteBuffer bytes) {
    return new Price(bytes.getLong(), bytes.getDouble());
  }

  private static Candlestick decode(ByteBuffer bytes) {
    return new Candlestick(
        price(bytes),
        price(bytes),
        price(bytes),
        price(bytes),
        bytes.getDouble(),
        bytes.getDouble());
  }

  @Override
  public byte[] encode() {
    ByteBuffer bytes = ByteBuffer.allocate(10 * Long.BYTES);
    for (Price price : List.of(open, high, low, close)) {
      bytes.putLong(price.time()).putDouble(price.value());
    }
    return bytes.putDouble(volume.value()).putDouble(turnover.value()).array();
  }

  @Override
  public byte[] state() {
    return Summary.joined(encode(), volume.state(), turnover.state());
  }

  private static Candlestick resume(ByteBuffer state) {
    Candlestick candle = decode(state);
    candle.volume = ExactSum.read(state);
    candle.turnover = ExactSum.read(state);
    return candle;
  }

  @Override
  public long retainedBytes() {
    return BYTES + volume.retainedBytes() + turnover.retainedBytes();
  }
}
