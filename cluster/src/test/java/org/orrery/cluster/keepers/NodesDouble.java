package org.orrery.cluster.keepers;

import java.util.List;

/** An idle follower among nodes that all answer; a test says what they answer. */
abstract class NodesDouble implements KeeperNodes {
  private final String self;
  private final List<String> members;

  NodesDouble(String self, List<String> members) {
    this.self = self;
    this.members = members;
  }

  @Override
  public String self() {
    return self;
  }

  @Override
  public List<String> members() {
    return members;
  }

  @Override
  public boolean isSilent(String node) {
    return false;
  }

  @Override
  public boolean leads() {
    return false;
  }

  @Override
  public double load() {
    return 0;
  }

  @Override
  public boolean isStopped() {
    return false;
  }

  @Override
  public long appliedIndex() {
    return 0;
  }

  @Override
  public long horizonIndex() {
    return appliedIndex();
  }

  @Override
  public boolean awaitApplied(long index) {
    return appliedIndex() >= index;
  }

  @Override
  public void distrustFiles() {}
}
