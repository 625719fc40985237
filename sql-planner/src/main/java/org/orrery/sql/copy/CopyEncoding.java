package org.orrery.sql.copy;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.setting.ClientEncoding;
import org.orrery.data.ClientText;
import org.orrery.pgwire.spi.ResultSink.CopyInput;
import org.orrery.pgwire.spi.ResultSink.CopyOutput;
import org.orrery.sql.session.SessionAccess;

/** The ENCODING option: converts the text of a COPY from and to UTF-8. */
final class CopyEncoding {

  /** Null when there is nothing to convert. */
  private final @Nullable ClientText text;

  /**
   * The conversion of a statement.
   *
   * @param isOfClient whether the data come from the client or go to it
   */
  CopyEncoding(SessionAccess session, CopyOptions options, boolean isOfClient) {
    ClientEncoding wanted =
        options.format() == CopyOptions.Format.BINARY ? null : options.encoding();
    // The connection converts by client_encoding.
    ClientEncoding converted =
        isOfClient ? ClientEncoding.of(session.settings().text("client_encoding")) : null;
    if (wanted != null && converted != null && !wanted.equals(converted)) {
      throw OrreryException.notSupported(
          "COPY encoding \"%s\" is not supported with client encoding \"%s\"",
          wanted.name(), converted.name());
    }
    this.text = wanted == null || converted != null ? null : new ClientText(wanted);
  }

  CopyInput decoded(CopyInput source) {
    if (text == null) {
      return source;
    }
    ClientText.Pieces pieces = text.pieces();
    return () -> {
      byte[] piece = source.next();
      if (piece == null) {
        pieces.end();
        return null;
      }
      return pieces.next(piece);
    };
  }

  CopyOutput encoded(CopyOutput target) {
    ClientText converter = text;
    if (converter == null) {
      return target;
    }
    return new CopyOutput() {
      @Override
      public void write(byte[] bytes, int offset, int length) {
        byte[] converted = converter.toClient(bytes, offset, length);
        target.write(converted, 0, converted.length);
      }

      @Override
      public void finish() {
        target.finish();
      }
    };
  }
}
