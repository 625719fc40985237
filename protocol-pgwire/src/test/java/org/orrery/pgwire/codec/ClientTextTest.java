package org.orrery.pgwire.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.orrery.base.setting.ClientEncoding;
import org.orrery.data.ClientText;

class ClientTextTest {

  private static ClientText of(String name) {
    return new ClientText(requireNonNull(ClientEncoding.of(name)));
  }

  @Test
  void piecesThatCutCharactersGiveTheWholeText() {
    byte[] text = "時系列 データ".getBytes(Charset.forName("windows-31j"));
    ClientText.Pieces pieces = of("SJIS").pieces();

    var whole = new ByteArrayOutputStream();
    for (byte each : text) {
      whole.writeBytes(pieces.next(new byte[] {each}));
    }

    assertThat(whole.toString(UTF_8)).isEqualTo("時系列 データ");
  }

  @Test
  void aTextMustNotEndWithinACharacter() {
    ClientText.Pieces pieces = of("SJIS").pieces();

    assertThat(pieces.next(new byte[] {'a', (byte) 0x82})).hasSize(1);
    assertThatThrownBy(pieces::end).hasMessageContaining("0x82");
    assertThat(pieces.next(new byte[] {(byte) 0xa0})).hasSize(3);
    pieces.end();
  }

  @Test
  void aCharacterThatTheClientLacksIsNamed() {
    byte[] text = "10 €".getBytes(UTF_8);

    assertThat(of("win-1252").toClient(text, 0, text.length)).hasSize(4);
    assertThatThrownBy(() -> of("LATIN1").toClient(text, 0, text.length))
        .hasMessage(
            "character with byte sequence 0xe2 0x82 0xac in encoding \"UTF8\" has no equivalent in"
                + " encoding \"LATIN1\"");
  }
}
