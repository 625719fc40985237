package org.orrery.data.network;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.data.form.Ascii;

/** Addresses of IPv4 and IPv6 as text. */
public final class InetText {

  private static final int V6_GROUPS = 8;

  private static final Pattern HEX = Pattern.compile("0[xX]\\p{XDigit}{1,8}");

  private InetText() {}

  /** Reads an address with an optional {@code /bits}; null when it is none. */
  static @Nullable InetValue parse(String text, boolean isNetwork) {
    int slash = text.indexOf('/');
    String host = slash < 0 ? text : text.substring(0, slash);
    boolean isV6 = host.indexOf(':') >= 0;
    byte[] address = new byte[isV6 ? 16 : 4];
    int octets =
        isV6
            ? 0
            : isNetwork && HEX.matcher(host).matches()
                ? parseHex(host.substring(2), address)
                : parseV4(host, address);
    if (isV6 ? !parseV6(host, address) : octets < (isNetwork || slash >= 0 ? 1 : 4)) {
      return null;
    }
    int bits = 8 * address.length;
    if (slash >= 0) {
      bits = number(text, slash + 1, text.length(), 8 * address.length);
    } else if (isNetwork && !isV6) {
      bits = networkBits(address, octets);
    }
    return bits < 0 ? null : new InetValue(bits, address);
  }

  /** The size of a network written without one: by its class, but not less than is written. */
  private static int networkBits(byte[] address, int octets) {
    int first = address[0] & 0xff;
    int bits = first >= 240 ? 32 : first >= 224 ? 8 : first >= 192 ? 24 : first >= 128 ? 16 : 8;
    return first == 224 && octets == 1 ? 4 : Math.max(bits, 8 * octets);
  }

  /** A part of a text as a decimal number up to a maximum; -1 for anything else. */
  private static int number(String text, int start, int end, int max) {
    if (start == end || end - start > 3) {
      return -1;
    }
    int value = 0;
    for (int at = start; at < end; at++) {
      char c = text.charAt(at);
      if (c < '0' || c > '9') {
        return -1;
      }
      value = 10 * value + (c - '0');
    }
    return value > max ? -1 : value;
  }

  /** How many octets there are; 0 for a text that is not an address. */
  private static int parseV4(String text, byte[] address) {
    int start = 0;
    for (int i = 0; i < 4; i++) {
      int dot = text.indexOf('.', start);
      int octet = number(text, start, dot < 0 ? text.length() : dot, 255);
      if (octet < 0) {
        return 0;
      }
      address[i] = (byte) octet;
      if (dot < 0) {
        return i + 1;
      }
      start = dot + 1;
    }
    return 0;
  }

  /** How many octets hexadecimal digits begin. */
  private static int parseHex(String digits, byte[] address) {
    byte[] octets = HexFormat.of().parseHex(digits.length() % 2 == 0 ? digits : digits + "0");
    System.arraycopy(octets, 0, address, 0, octets.length);
    return octets.length;
  }

  private static boolean parseV6(String text, byte[] address) {
    int gap = text.indexOf("::");
    if (gap < 0) {
      return groups(text, address, 0) == 16;
    }
    if (text.indexOf("::", gap + 1) >= 0) {
      return false;
    }
    byte[] tail = new byte[16];
    int head = gap == 0 ? 0 : groups(text.substring(0, gap), address, 0);
    String rest = text.substring(gap + 2);
    int end = rest.isEmpty() ? 0 : groups(rest, tail, 0);
    if (head < 0 || end < 0 || head + end > 14 || text.lastIndexOf('.', gap) >= 0) {
      return false;
    }
    System.arraycopy(tail, 0, address, 16 - end, end);
    return true;
  }

  /** Reads groups between colons, the last maybe an IPv4 address; the bytes read, or -1. */
  private static int groups(String text, byte[] target, int from) {
    int at = from;
    String[] parts = text.split(":", V6_GROUPS + 1);
    for (int i = 0; i < parts.length; i++) {
      if (i == parts.length - 1 && parts[i].indexOf('.') >= 0) {
        byte[] v4 = new byte[4];
        if (at > 12 || parseV4(parts[i], v4) != 4) {
          return -1;
        }
        System.arraycopy(v4, 0, target, at, 4);
        return at + 4;
      }
      int group = parts[i].isEmpty() || parts[i].length() > 4 ? -1 : 0;
      for (int digit = 0; group >= 0 && digit < parts[i].length(); digit++) {
        group = (group << 4) | Ascii.hexDigit(parts[i].charAt(digit));
      }
      if (at > 14 || group < 0) {
        return -1;
      }
      target[at++] = (byte) (group >> 8);
      target[at++] = (byte) group;
    }
    return at;
  }

  /** An address without its network, the longest run of zeros in IPv6 left out. */
  public static String address(byte[] address) {
    if (address.length == 4) {
      return v4(address, 0);
    }
    int[] groups = new int[V6_GROUPS];
    for (int i = 0; i < V6_GROUPS; i++) {
      groups[i] = (address[2 * i] & 0xff) << 8 | (address[2 * i + 1] & 0xff);
    }
    int start = -1;
    int length = 1;
    for (int i = 0; i < V6_GROUPS; i++) {
      int end = i;
      while (end < V6_GROUPS && groups[end] == 0) {
        end++;
      }
      if (end - i > length) {
        start = i;
        length = end - i;
      }
    }
    boolean isMapped =
        start == 0
            && (length == 6
                || (length == 7 && groups[7] != 1)
                || (length == 5 && groups[5] == 0xffff));
    var text = new StringBuilder();
    for (int i = 0; i < V6_GROUPS; i++) {
      if (start >= 0 && i >= start && i < start + length) {
        text.append(i == start ? ":" : "");
        continue;
      }
      text.append(i == 0 ? "" : ":");
      if (i == 6 && isMapped) {
        return text.append(v4(address, 12)).toString();
      }
      text.append(Integer.toHexString(groups[i]));
    }
    return start >= 0 && start + length == V6_GROUPS
        ? text.append(':').toString()
        : text.toString();
  }

  private static String v4(byte[] address, int from) {
    byte[] octets = Arrays.copyOfRange(address, from, from + 4);
    return (octets[0] & 0xff)
        + "."
        + (octets[1] & 0xff)
        + "."
        + (octets[2] & 0xff)
        + "."
        + (octets[3] & 0xff);
  }
}
