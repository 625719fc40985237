package org.orrery.server.cluster;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.ServerSettings;
import org.orrery.cluster.raft.Peer;

/** Lists of nodes as people write them: {@code name=host:port}, with commas between. */
public final class Peers {

  /** The setting with this node's name. */
  public static final String NODE = "orrery.node";

  /** The setting with all nodes. */
  public static final String PEERS = "orrery.peers";

  /** A majority of two is both: with two nodes the loss of either stops all. */
  static final int MEMBERS_MIN = 3;

  /** Each has all data, and the leader sends each change to each. */
  public static final int MEMBERS_MAX = 15;

  private static final int PORT_MAX = 65_535;

  private static final Pattern PEER =
      Pattern.compile(
          "\\s*([A-Za-z0-9_-]{1,40})\\s*=\\s*"
              + "([A-Za-z0-9][A-Za-z0-9.-]{0,252}|\\[[0-9A-Fa-f:.]{2,45}]):([0-9]{1,5})\\s*");

  private Peers() {}

  /** This node's name in the settings; empty for none. */
  static String ownName(ServerSettings settings) {
    return settings.text(NODE);
  }

  /** The nodes in the settings; none for a server that is alone. */
  static List<Peer> of(ServerSettings settings) {
    String list = settings.text(PEERS);
    return list.isEmpty() ? List.of() : parse(list, SqlState.CONFIG_FILE_ERROR);
  }

  /**
   * Reads a list; sorted by name.
   *
   * @param state of the error when it is none, or names a node or an address twice
   */
  static List<Peer> parse(String list, SqlState state) {
    List<Peer> peers = new ArrayList<>();
    for (String each : list.split(",", -1)) {
      Matcher match = PEER.matcher(each);
      int port = match.matches() ? Integer.parseInt(match.group(3)) : 0;
      if (port < 1 || port > PORT_MAX) {
        throw OrreryException.of(state, "node \"%s\" is not name=host:port", each);
      }
      peers.add(new Peer(match.group(1), match.group(2) + ":" + port));
    }
    return distinct(peers, state);
  }

  /** The peers sorted by name; fails if the list has a name or an address twice, or is too long. */
  static List<Peer> distinct(List<Peer> peers, SqlState state) {
    if (peers.size() > MEMBERS_MAX) {
      throw OrreryException.of(state, "a cluster has at most %d nodes", MEMBERS_MAX);
    }
    for (int each = 0; each < peers.size(); each++) {
      Peer peer = peers.get(each);
      for (Peer earlier : peers.subList(0, each)) {
        if (earlier.name().equals(peer.name())) {
          throw OrreryException.of(state, "node \"%s\" is named twice", peer.name());
        }
        if (earlier.address().equals(peer.address())) {
          throw OrreryException.of(state, "two nodes have the address \"%s\"", peer.address());
        }
      }
    }
    return peers.stream().sorted(Comparator.comparing(Peer::name)).toList();
  }

  static @Nullable Peer find(List<Peer> peers, String name) {
    return peers.stream().filter(peer -> peer.name().equals(name)).findFirst().orElse(null);
  }

  static String show(List<Peer> peers) {
    return peers.stream().map(Peer::toString).collect(Collectors.joining(","));
  }

  /** Refuses a cluster of fewer than three nodes. */
  public static void requireEnough(int count, SqlState state) {
    if (count < MEMBERS_MIN) {
      throw OrreryException.of(state, "a cluster has at least %d nodes, not %d", MEMBERS_MIN, count)
          .withDetail("Two nodes would be lost with either of them, since most have to agree.");
    }
  }

  /** Without certificates nodes believe each other, so no other machine may reach their ports. */
  static void requireLocal(List<Peer> peers, SqlState state) {
    for (Peer peer : peers) {
      if (!isLocal(peer)) {
        throw OrreryException.of(
                state,
                "node \"%s\" is not on a loopback address, and there are no certificates",
                peer)
            .withHint(
                "Make them with \"orrery cluster certificates\", and copy each node's three files"
                    + " into its data directory.");
      }
    }
  }

  /** Whether a node's host is a loopback address, whatever the machine's list of hosts says. */
  static boolean isLocal(Peer peer) {
    return peer.host().equals("localhost")
        || (isLiteral(peer) && address(peer).isLoopbackAddress());
  }

  static boolean isLiteral(Peer peer) {
    return peer.host().matches("[0-9.]+|.*:.*");
  }

  static InetAddress address(Peer peer) {
    try {
      return InetAddress.getByName(peer.host());
    } catch (UnknownHostException e) {
      throw OrreryException.of(
              SqlState.CONFIG_FILE_ERROR,
              "could not translate host name \"%s\" to address",
              peer.host())
          .causedBy(e);
    }
  }
}
