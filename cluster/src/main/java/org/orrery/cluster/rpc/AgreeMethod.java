package org.orrery.cluster.rpc;

import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.cluster.raft.Transport;
import org.orrery.data.ByteSink;

/**
 * The call that carries Raft's messages. Every byte that the cluster stores passes here, so neither
 * side allocates an array for a message.
 */
final class AgreeMethod {

  /** Holds any message but the rare one with an entry of its own size. */
  private static final int BUFFER_BYTES = 512 << 10;

  private static final String NAME = "orrery.Nodes/Agree";

  /** The method as the caller sees it. */
  static final MethodDescriptor<Transport.Message, ByteBuffer> CALLED =
      MethodDescriptor.newBuilder(new Messages(), new NodeMethods.Bytes())
          .setType(MethodType.BIDI_STREAMING)
          .setFullMethodName(NAME)
          .build();

  /**
   * The method as the called node sees it. A received body lasts only until the listener returns.
   */
  static final MethodDescriptor<ByteBuffer, Transport.Message> SERVED =
      CALLED.toBuilder(new LentBytes(), new Messages()).build();

  private AgreeMethod() {}

  /** Gives each event loop one array for all bodies. */
  private static final class LentBytes extends NodeMethods.Bytes {

    private static final ThreadLocal<byte[]> ARRAY =
        ThreadLocal.withInitial(() -> new byte[BUFFER_BYTES]);

    @Override
    byte[] arrayFor(int length) {
      return length <= BUFFER_BYTES ? ARRAY.get() : new byte[length];
    }
  }

  private static final class Messages implements MethodDescriptor.Marshaller<Transport.Message> {

    /** Taken by a sender while it encodes. */
    private final AtomicReference<@Nullable ByteSink> spare = new AtomicReference<>();

    @Override
    public InputStream stream(Transport.Message message) {
      ByteSink sink = Objects.requireNonNullElseGet(spare.getAndSet(null), () -> new ByteSink(256));
      sink.truncate(0);
      message.write(sink);
      return new NodeMethods.Body(sink.array(), 0, sink.length()) {
        @Override
        public int drainTo(OutputStream target) throws IOException {
          int length = super.drainTo(target);
          if (length > 0 && length <= BUFFER_BYTES) {
            spare.set(sink);
          }
          return length;
        }
      };
    }

    @Override
    public Transport.Message parse(InputStream stream) {
      throw Invariant.broken("messages are received as bytes");
    }
  }
}
