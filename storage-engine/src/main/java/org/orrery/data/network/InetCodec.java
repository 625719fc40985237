package org.orrery.data.network;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/** inet and cidr: {@code 192.168.0.1/24}, {@code ::1}; see {@link InetValue} for the bytes. */
public final class InetCodec implements TypeCodec {

  private static final int V4_FAMILY = 2;
  private static final int V6_FAMILY = 3;

  private final boolean isNetwork;

  /** A codec for cidr, whose host bits are 0, or inet. */
  public InetCodec(boolean isNetwork) {
    this.isNetwork = isNetwork;
  }

  private String typeName() {
    return isNetwork ? "cidr" : "inet";
  }

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    String written = ByteArrays.string(text, offset, length);
    InetValue value = InetText.parse(written, isNetwork);
    if (value == null) {
      throw TypeErrors.invalidSyntax(typeName(), written);
    }
    if (hasStrayBits(value)) {
      throw OrreryException.of(
              SqlState.INVALID_TEXT_REPRESENTATION, "invalid cidr value: \"%s\"", written)
          .withDetail("Value has bits set to right of mask.");
    }
    value.store(target, row);
  }

  private boolean hasStrayBits(InetValue value) {
    return isNetwork && !Arrays.equals(value.network(), value.address());
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    InetValue value = InetValue.read(source, row);
    sink.writeString(InetText.address(value.address()));
    if (isNetwork || value.bits() != value.bitsMax()) {
      sink.writeByte('/');
      sink.writeDecimal(value.bits());
    }
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    InetValue value = read(bytes, offset, length);
    if (hasStrayBits(value)) {
      throw OrreryException.of(
              SqlState.INVALID_BINARY_REPRESENTATION, "invalid external \"cidr\" value")
          .withDetail("Value has bits set to right of mask.");
    }
    value.store(target, row);
  }

  /** Earlier builds stored a binary cidr with host bits. */
  @Override
  public void readStored(byte[] bytes, int offset, int length, Vector target, int row) {
    read(bytes, offset, length).store(target, row);
  }

  private InetValue read(byte[] bytes, int offset, int length) {
    @Nullable String problem = null;
    int size = length < 4 ? -1 : bytes[offset + 3];
    if (length < 4 || length != 4 + size) {
      throw TypeErrors.insufficientData();
    }
    int family = bytes[offset];
    int bits = bytes[offset + 1] & 0xff;
    if (family != V4_FAMILY && family != V6_FAMILY) {
      problem = "invalid address family in external \"%s\" value";
    } else if (size != (family == V4_FAMILY ? 4 : 16)) {
      problem = "invalid length in external \"%s\" value";
    } else if (bits > 8 * size) {
      problem = "invalid bits in external \"%s\" value";
    }
    if (problem != null) {
      throw OrreryException.of(
          SqlState.INVALID_BINARY_REPRESENTATION, "%s", problem.replace("%s", typeName()));
    }
    return new InetValue(bits, Arrays.copyOfRange(bytes, offset + 4, offset + length));
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    InetValue value = InetValue.read(source, row);
    sink.writeByte(value.family() == 4 ? V4_FAMILY : V6_FAMILY);
    sink.writeByte(value.bits());
    sink.writeByte(isNetwork ? 1 : 0);
    sink.writeByte(value.address().length);
    sink.writeBytes(value.address(), 0, value.address().length);
  }
}
