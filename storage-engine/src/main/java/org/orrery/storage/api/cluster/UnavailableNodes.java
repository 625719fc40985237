package org.orrery.storage.api.cluster;

import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.orrery.base.setting.ServerSettings;

/**
 * The nodes that an operator has taken out of use. They still vote and get the journal, but the
 * leader gives them no work and no new chunks. Their names are in a setting, so all databases and
 * later leaders know them. Safe for all threads.
 */
public final class UnavailableNodes {
  private static final String SETTING = "orrery.unavailable_nodes";

  private final ServerSettings settings;

  public UnavailableNodes(ServerSettings settings) {
    this.settings = settings;
  }

  public boolean contains(String node) {
    return names(settings.text(SETTING)).contains(node);
  }

  private static Set<String> names(String list) {
    return Arrays.stream(list.split(","))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Clears the mark of a node that has left the cluster, unless the server was started with it. */
  public void forget(String node) {
    if (!settings.isSetAtStart(SETTING)) {
      set(node, false);
    }
  }

  /** Takes a node out of use, or back. Not transactional. */
  public void set(String node, boolean isUnavailable) {
    settings.alterNow(
        SETTING,
        list -> {
          Set<String> names = names(list);
          boolean isChanged = isUnavailable ? names.add(node) : names.remove(node);
          return isChanged ? String.join(",", names) : list;
        });
  }
}
