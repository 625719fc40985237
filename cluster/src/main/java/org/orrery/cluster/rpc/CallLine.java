package org.orrery.cluster.rpc;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.NodeCalls;

/**
 * Requests that share one gRPC call, which a {@link LineEnd} answers in their order. They need no
 * headers and no threads of their own, and the call's window bounds the buffers of all answers.
 */
final class CallLine extends ClientCall.Listener<ByteBuffer> implements NodeCalls.Line {

  private final ClientCall<ByteBuffer, ByteBuffer> call;
  private final RecycledBytes answers = new RecycledBytes();
  private final long deadlineNanos;
  private final Scheduler scheduler;
  private final Queue<CompletableFuture<byte[]>> awaited = new ConcurrentLinkedQueue<>();
  private volatile @Nullable Status end;

  /** A line that has not started. */
  CallLine(NodeChannels channels, Peer peer, NodeCalls.Service service, Scheduler scheduler) {
    MethodDescriptor<ByteBuffer, ByteBuffer> method =
        NodeMethods.lineOf(service).toBuilder().setResponseMarshaller(answers).build();
    this.call = channels.call(peer, service, method, CallOptions.DEFAULT);
    this.deadlineNanos = TimeUnit.MILLISECONDS.toNanos(service.deadlineMillis());
    this.scheduler = scheduler;
  }

  /**
   * Most answers have the same length. New arrays would take a young JVM through its whole heap.
   */
  private static final class RecycledBytes extends NodeMethods.Bytes {
    private final Queue<byte[]> spare = new ConcurrentLinkedQueue<>();

    @Override
    byte[] arrayFor(int length) {
      byte[] used = spare.poll();
      return used != null && used.length == length ? used : new byte[length];
    }
  }

  void start(Metadata headers) {
    call.start(this, headers);
  }

  @Override
  public CompletableFuture<byte[]> call(byte[] request) {
    var answer = new CompletableFuture<byte[]>();
    Scheduler.Task limit =
        scheduler.after(
            deadlineNanos,
            "call-limit",
            () -> answer.completeExceptionally(NodeChannels.failure(Status.DEADLINE_EXCEEDED)));
    var _ = answer.whenComplete((_, _) -> limit.cancel());
    awaited.add(answer);
    call.request(1);
    call.sendMessage(ByteBuffer.wrap(request));
    failIfEnded();
    return answer;
  }

  @Override
  public void recycle(byte[] answer) {
    answers.spare.add(answer);
  }

  @Override
  public void onMessage(ByteBuffer message) {
    awaited.remove().complete(NodeMethods.bytes(message));
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    end = status;
    failIfEnded();
  }

  private void failIfEnded() {
    Status status = end;
    if (status != null) {
      IOException failure = NodeChannels.failure(status);
      for (var answer = awaited.poll(); answer != null; answer = awaited.poll()) {
        answer.completeExceptionally(failure);
      }
    }
  }

  @Override
  public boolean hasEnded() {
    return end != null;
  }

  @Override
  public void close() {
    call.cancel("the caller has finished", null);
  }
}
