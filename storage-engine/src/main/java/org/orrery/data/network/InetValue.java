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

  /** Whether all of another network, and the other itself, is within this network. */
  public boolean contains(InetValue other) {
    return other.address.length == address.length
        && other.bits >= bits
        && Arrays.equals(masked(other.address, bits), network());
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
