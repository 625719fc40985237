package org.orrery.cluster.txn;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.cluster.txn.LockTable.Waiter;
import org.orrery.storage.api.lock.LockGroup;
import org.orrery.storage.api.lock.LockInfo;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;

/** The holders of one lock, and its waiters in order. Guarded by the table's mutex. */
@SuppressWarnings("EnumOrdinal") // counts by mode in arrays, in memory only
final class LockQueue {

  private static final LockMode[] MODES = LockMode.values();

  private final LockTag tag;

  /** The modes each session holds, as bits. */
  private final Map<LockSession, Integer> held = new LinkedHashMap<>();

  /** How many sessions hold each mode. */
  private final int[] holders = new int[MODES.length];

  private final List<Waiter> waiters = new ArrayList<>();

  /** Waiters that only outlast certain holders. Nobody queues behind them. */
  private final List<Waiter> bystanders = new ArrayList<>(0);

  private long passCount;

  LockQueue(LockTag tag) {
    this.tag = tag;
  }

  long passCount() {
    return passCount;
  }

  LockTag tag() {
    return tag;
  }

  boolean isEmpty() {
    return held.isEmpty() && waiters.isEmpty() && bystanders.isEmpty();
  }

  /** Whether a session may have a mode without waiting for a holder or for a queued session. */
  boolean isFree(LockSession session, LockMode mode) {
    return isFreeOfHolders(session, mode)
        && (waiters.isEmpty() || !conflictsAhead(mode, place(session)));
  }

  private boolean isFreeOfHolders(LockSession session, LockMode mode) {
    int own = held.getOrDefault(session, 0);
    for (LockMode other : MODES) {
      int others = holders[other.ordinal()] - ((own & other.bit()) == 0 ? 0 : 1);
      if (others > 0 && mode.conflictsWith(other)) {
        return false;
      }
    }
    return true;
  }

  private boolean conflictsAhead(LockMode mode, int place) {
    return waiters.subList(0, place).stream().anyMatch(each -> each.mode.conflictsWith(mode));
  }

  /**
   * Where a session queues: at the end, but before any session that waits for a lock of this
   * session.
   */
  private int place(LockSession session) {
    int own = held.getOrDefault(session, 0);
    for (int i = 0; own != 0 && i < waiters.size(); i++) {
      if ((waiters.get(i).mode.conflicts() & own) != 0) {
        return i;
      }
    }
    return waiters.size();
  }

  void grant(LockSession session, LockMode mode) {
    int own = held.getOrDefault(session, 0);
    if ((own & mode.bit()) == 0) {
      holders[mode.ordinal()]++;
      held.put(session, own | mode.bit());
    }
  }

  /** Grants several modes, as bits. */
  void grant(LockSession session, int modes) {
    for (LockMode mode : MODES) {
      if ((modes & mode.bit()) != 0) {
        grant(session, mode);
      }
    }
  }

  /** Whether a session holds or awaits a mode that {@link LockGroup#isStrong}. */
  boolean hasStrong() {
    return Arrays.stream(MODES)
            .anyMatch(mode -> LockGroup.isStrong(mode) && holders[mode.ordinal()] > 0)
        || Each.any(waiters, waiter -> LockGroup.isStrong(waiter.mode))
        || Each.any(bystanders, waiter -> LockGroup.isStrong(waiter.mode));
  }

  /** Another session, which holds nothing here, takes all over that one holds. */
  void handOver(LockSession from, LockSession to) {
    Integer modes = held.remove(from);
    if (modes != null) {
      held.put(to, modes);
    }
    for (Waiter each : bystanders) {
      if (each.awaited.remove(from)) {
        each.awaited.add(to);
      }
    }
  }

  /** Releases the modes among {@code modes} (as bits) that a session holds. */
  void release(LockSession session, int modes) {
    int own = held.getOrDefault(session, 0);
    for (LockMode mode : MODES) {
      if ((own & modes & mode.bit()) != 0) {
        holders[mode.ordinal()]--;
      }
    }
    if ((own & ~modes) == 0) {
      held.remove(session);
    } else {
      held.put(session, own & ~modes);
    }
    if (!bystanders.isEmpty()) {
      outlasted(session, own & ~modes);
    }
    serve();
  }

  /** Lets the bystanders go on that waited only for more than the modes that a session keeps. */
  private void outlasted(LockSession session, int kept) {
    for (Iterator<Waiter> each = bystanders.iterator(); each.hasNext(); ) {
      Waiter waiter = each.next();
      if ((waiter.mode.conflicts() & kept) == 0) {
        waiter.awaited.remove(session);
      }
      if (waiter.awaited.isEmpty()) {
        each.remove();
        done(waiter);
      }
    }
  }

  /**
   * A waiter that waits for what {@code waiter}'s session holds, and holds what that one wants;
   * null when there is none.
   */
  @Nullable Waiter opponent(Waiter waiter) {
    int own = held.getOrDefault(waiter.session, 0);
    for (Waiter each : waiters) {
      int theirs = held.getOrDefault(each.session, 0);
      if ((each.mode.conflicts() & own) != 0 && (waiter.mode.conflicts() & theirs) != 0) {
        return each;
      }
    }
    return null;
  }

  void enqueue(Waiter waiter) {
    if (waiter.awaited.isEmpty()) {
      waiters.add(place(waiter.session), waiter);
    } else {
      bystanders.add(waiter);
    }
  }

  /** A waiter gives up. */
  void leave(Waiter waiter) {
    waiters.remove(waiter);
    bystanders.remove(waiter);
    serve();
  }

  /** Lets those go on who only wait. */
  void pass() {
    passCount++;
    for (Iterator<Waiter> each = waiters.iterator(); each.hasNext(); ) {
      Waiter waiter = each.next();
      if (waiter.isPassing) {
        each.remove();
        done(waiter);
      }
    }
  }

  /** Gives waiters what is free now, in order; nobody overtakes whom he would keep waiting. */
  private void serve() {
    int ahead = 0;
    for (Iterator<Waiter> each = waiters.iterator(); each.hasNext(); ) {
      Waiter waiter = each.next();
      boolean isNext =
          (waiter.mode.conflicts() & ahead) == 0 && isFreeOfHolders(waiter.session, waiter.mode);
      if (isNext) {
        each.remove();
        if (!waiter.isPassing) {
          grant(waiter.session, waiter.mode);
        }
        done(waiter);
      } else {
        ahead |= waiter.mode.bit();
      }
    }
  }

  /** Serves a waiter out of turn; false when more than earlier waiters are in its way. */
  boolean overtake(Waiter waiter) {
    if (!waiter.awaited.isEmpty() || !isFreeOfHolders(waiter.session, waiter.mode)) {
      return false;
    }
    waiters.remove(waiter);
    waiters.addFirst(waiter);
    serve();
    return true;
  }

  private static void done(Waiter waiter) {
    waiter.isDone = true;
    waiter.ready.signal();
  }

  /** The other sessions that hold a mode in conflict with a waiter's. */
  Set<LockSession> holdersAgainst(Waiter waiter) {
    Set<LockSession> blockers = new LinkedHashSet<>();
    held.forEach(
        (session, modes) -> {
          if (!session.equals(waiter.session) && (waiter.mode.conflicts() & modes) != 0) {
            blockers.add(session);
          }
        });
    return blockers;
  }

  /** The sessions that a waiter waits for: the holders, and earlier waiters. */
  Set<LockSession> blockers(Waiter waiter) {
    if (!waiter.awaited.isEmpty()) {
      return new LinkedHashSet<>(waiter.awaited);
    }
    Set<LockSession> blockers = holdersAgainst(waiter);
    for (Waiter each : waiters) {
      if (each.equals(waiter)) {
        break;
      }
      if (each.mode.conflictsWith(waiter.mode)) {
        blockers.add(each.session);
      }
    }
    return blockers;
  }

  /** Adds what is held and waited for. */
  void list(List<LockInfo> to) {
    held.forEach(
        (session, modes) -> {
          for (LockMode mode : MODES) {
            if ((modes & mode.bit()) != 0) {
              to.add(new LockInfo(tag, mode, session.waits().processId(), true, 0));
            }
          }
        });
    for (Waiter each : Stream.concat(waiters.stream(), bystanders.stream()).toList()) {
      int processId = each.session.waits().processId();
      to.add(new LockInfo(tag, each.mode, processId, false, each.sinceMicros));
    }
  }
}
