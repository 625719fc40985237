package org.orrery.data.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.data.BytesVector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RangeValue;

/** Addresses as text, against the JDK's parser of literals. */
class InetTextTest {

  @Test
  void addressesWithRunsOfZerosReadBack() throws UnknownHostException {
    var random = new SplittableRandom(37);
    for (int round = 0; round < 2000; round++) {
      var address = new byte[round % 4 == 0 ? 4 : 16];
      for (int i = random.nextInt(8); i > 0; i--) {
        address[random.nextInt(address.length)] = (byte) random.nextInt(256);
      }
      int bits = random.nextInt(Byte.SIZE * address.length + 1);

      String text = InetText.address(address);

      assertThat(InetAddress.ofLiteral(text)).as(text).isEqualTo(InetAddress.getByAddress(address));
      assertThat(InetText.parse(text + "/" + bits, false))
          .as(text)
          .isEqualTo(new InetValue(bits, address));
    }
  }

  @Test
  void binaryNetworkHasNoHostBits() {
    byte[] sent = {2, 8, 1, 4, 10, 0, 0, 1};
    var target = new BytesVector(1);

    new InetCodec(false).parseBinary(sent, 0, sent.length, -1, target, 0);

    assertThatThrownBy(() -> new InetCodec(true).parseBinary(sent, 0, sent.length, -1, target, 0))
        .hasMessage("invalid external \"cidr\" value");
  }

  @Test
  void aStoredRangeOfNetworksWithHostBitsIsRead() {
    byte[] stored = {0x12, 0, 0, 0, 8, 2, 8, 1, 4, 10, 0, 0, 1};
    var ranges = new BytesVector(1);
    ranges.setBytes(0, stored, 0, stored.length);

    assertThat(RangeValue.read(BuiltinTypes.CIDR, ranges, 0).isEmpty()).isFalse();
  }

  @Test
  void malformedAddressesAreNone() {
    for (String text :
        List.of(
            "", "1.2.3.256", "1.2.3.4/33", "::1/129", "1::2::3", "12345::", "1:2:3:4:5:6:7:8:9")) {
      assertThat(InetText.parse(text, false)).as(text).isNull();
    }
  }
}
