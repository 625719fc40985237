package org.orrery.cluster.keepers;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** This node and the others, as the keeping of chunks sees them. Any thread. */
public interface KeeperNodes {

  /** What nodes ask each other; {@link Keeping#answer} answers. */
  enum Call {
    /** Which of some files a node has. */
    INSPECT,
    /** For bytes of a file. */
    READ,
    /** How much room and load a node has. */
    ROOM
  }

  /** The failure of a call to a node of an older version, which keeps all files. */
  final class TooOld extends IOException {
    private static final long serialVersionUID = 1;

    public TooOld(Throwable cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** This node's name. */
  String self();

  /** The names of all members. */
  List<String> members();

  /**
   * Whether a member is known not to answer. The leader knows by heartbeats, others by their calls.
   */
  boolean isSilent(String node);

  /** Whether this node leads. */
  boolean leads();

  /** See {@link org.orrery.base.seam.Scheduler#load}. */
  double load();

  /** Whether this node is stopping. */
  boolean isStopped();

  /** The files hold all changes up to this one; -1 while they are being copied. */
  long appliedIndex();

  /** The files hold no change after this one. */
  long horizonIndex();

  /** Waits a few seconds at most until {@link #appliedIndex} has reached an index. */
  boolean awaitApplied(long index);

  /** The disk has failed: the files are to be compared with the leader's. */
  void distrustFiles();

  /** Asks a member, which may be this node. The answer fails when it does not come in time. */
  CompletableFuture<byte[]> ask(String node, Call call, byte[] request);
}
