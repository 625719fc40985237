package org.orrery.data.network;

import java.util.Arrays;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;

/**
 * A host or network address taken apart. In memory: a byte 4 or 6 for the family, the address with
 * the host bits cleared, a byte with the number of network bits, the whole address. So the order of
 * the bytes is PostgreSQL's: by family, network, size of the network, then host.
 *
 * @param bits the length of the network's prefix
 * @param address 4 or 16 bytes
 */
public record InetValue(int bits, byte[] address) {

  /** What {@link #depthWithin} gives for networks without a common address. */
  public static final int APART = Integer.MIN_VALUE;

  private static final int V4_BYTES = 4;

  /** 4 or 6. */
  public int family() {
    return address.length == V4_BYTES ? 4 : 6;
  }

  /** The most network bits an address of the family has. */
  public int bitsMax() {
    return address.length * 8;
  }

  /** The address with the host bits cleared. */
  public byte[] network() {
    return masked(address, bits);
  }

  /** The first bits of an address, the others 0. */
  private static byte[] masked(byte[] address, int bits) {
    byte[] masked = Arrays.copyOf(address, address.length);
    for (int i = 0; i < masked.length; i++) {
      int left = Math.max(0, Math.min(8, bits - 8 * i));
      masked[i] &= (byte) (0xff00 >> left);
    }
    return masked;
  }

  /**
   * Compares the networks of two values in memory.
   *
   * @return how many more network bits the second has, or {@link #APART} when neither network
   *     contains the other
   */
  public static int depthWithin(BytesVector outer, BytesVector inner, int row) {
    int length = outer.lengths()[row];
    if (length != inner.lengths()[row]) {
      return APART;
    }
    byte[] a = outer.data();
    byte[] b = inner.data();
    int aAt = outer.offsets()[row];
    int bAt = inner.offsets()[row];
    int aBits = a[aAt + length / 2] & 0xff;
    int bBits = b[bAt + length / 2] & 0xff;
    int bits = Math.min(aBits, bBits);
    return commonBits(a, aAt + 1, b, bAt + 1, bits) == bits ? bBits - aBits : APART;
  }

  /** The smallest network that contains this one and another of its family. */
  public InetValue merged(InetValue other) {
    int common = commonBits(address, 0, other.address, 0, Math.min(bits, other.bits));
    return new InetValue(common, masked(address, common));
  }

  /** How many of the first bits of two addresses are equal, up to {@code most}. */
  private static int commonBits(byte[] a, int aAt, byte[] b, int bAt, int most) {
    for (int i = 0; 8 * i < most; i++) {
      int different = (a[aAt + i] ^ b[bAt + i]) & 0xff;
      if (different != 0) {
        return Math.min(most, 8 * i + Integer.numberOfLeadingZeros(different << 24));
      }
    }
    return most;
  }

  /** The value of a row. */
  public static InetValue read(Vector source, int row) {
    var bytes = (BytesVector) source;
    byte[] data = bytes.data();
    int offset = bytes.offsets()[row];
    int length = (bytes.lengths()[row] - 2) / 2;
    return new InetValue(
        data[offset + 1 + length] & 0xff,
        Arrays.copyOfRange(data, offset + 2 + length, offset + 2 + 2 * length));
  }

  /** Stores the value in a row, which becomes not NULL. */
  public void store(Vector target, int row) {
    byte[] stored = new byte[2 + 2 * address.length];
    stored[0] = (byte) family();
    System.arraycopy(network(), 0, stored, 1, address.length);
    stored[1 + address.length] = (byte) bits;
    System.arraycopy(address, 0, stored, 2 + address.length, address.length);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, stored, 0, stored.length);
  }

  @Override
  public boolean equals(@org.jspecify.annotations.Nullable Object other) {
    return other instanceof InetValue that
        && bits == that.bits
        && Arrays.equals(address, that.address);
  }

  @Override
  public int hashCode() {
    return 31 * bits + Arrays.hashCode(address);
  }
}
