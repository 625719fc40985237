package org.orrery.server;

import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.storage.api.ClusterAccess;
import org.orrery.storage.api.NodeStatus;

/** A server that is alone and stays so. */
record NoCluster(String version) implements ClusterAccess {

  @Override
  public List<NodeStatus> nodes() {
    return List.of(
        new NodeStatus(
            "local",
            "",
            NodeStatus.Role.ALONE,
            NodeStatus.State.STREAMING,
            NodeStatus.Progress.UNKNOWN,
            -1,
            -1,
            version));
  }

  @Override
  public void addNodes(List<String> peers, Runnable checkCancel) {
    throw refusal();
  }

  @Override
  public void removeNode(String name, Runnable checkCancel) {
    throw refusal();
  }

  @Override
  public boolean drain(String name) {
    throw refusal();
  }

  private static OrreryException refusal() {
    return OrreryException.notSupported("changing the nodes of this server is not supported");
  }
}
