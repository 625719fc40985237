package org.orrery.pgwire.session;

import java.io.ByteArrayInputStream;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.ClientText;
import org.orrery.pgwire.codec.FrameReader;
import org.orrery.pgwire.codec.FrontendDecoder;
import org.orrery.pgwire.codec.FrontendMessage;
import org.orrery.pgwire.codec.WireLimits;
import org.orrery.pgwire.spi.CarriedSession;

/** Reads the messages that a former leader may have served, and runs none of them. */
final class DoubtfulRequests {

  private DoubtfulRequests() {}

  /**
   * Whether they may have ended the transaction that was open before them. If not, all their work
   * was lost with it.
   *
   * @param requests whole messages, and perhaps the beginning of one
   * @param text the client's encoding; null for UTF-8
   */
  static boolean mayEndTransaction(
      byte[] requests, @Nullable ClientText text, CarriedSession session) {
    var frames = new FrameReader(new ByteArrayInputStream(requests)::read);
    Set<String> portals = new HashSet<>();
    try {
      for (var frame = frames.next(WireLimits.MESSAGE_BYTES_MAX);
          frame != null;
          frame = frames.next(WireLimits.MESSAGE_BYTES_MAX)) {
        boolean mayEnd =
            switch (FrontendDecoder.decode(frame.kind(), frame.body(), text)) {
              case FrontendMessage.Query(String sql) -> session.mayEndTransaction(sql);
              case FrontendMessage.Parse parse -> session.mayEndTransaction(parse.sql());
              case FrontendMessage.Bind bind -> {
                portals.add(bind.portal());
                yield session.endsTransaction(bind.statement());
              }
              // Nobody knows any more what an older portal was bound to.
              case FrontendMessage.Execute execute -> !portals.contains(execute.portal());
              default -> false;
            };
        if (mayEnd || frame.refusal() != null) {
          return true;
        }
      }
      return false;
    } catch (OrreryException _) {
      // The former leader may have been able to read it, in another encoding.
      return true;
    }
  }
}
