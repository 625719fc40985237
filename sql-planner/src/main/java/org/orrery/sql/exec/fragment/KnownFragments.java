package org.orrery.sql.exec.fragment;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.orrery.sql.function.FunctionRegistry;

/**
 * The fragments that a node has read lately, by their bytes. Making a plan's records by reflection
 * costs as much as reading a hundred thousand rows. Safe for all threads.
 */
public final class KnownFragments {
  private static final int COUNT_MAX = 64;

  /** A longer fragment has long lists of constants, and is seldom asked for again. */
  private static final int BYTES_MAX = 64 << 10;

  private final FunctionRegistry builtins;
  private final SequencedMap<ByteBuffer, Fragment> known = new LinkedHashMap<>(16, 0.75f, true);

  public KnownFragments(FunctionRegistry builtins) {
    this.builtins = builtins;
  }

  /** The fragment that a {@link PortableWriter} has written as these bytes, which never change. */
  public Fragment read(byte[] bytes) {
    ByteBuffer key = ByteBuffer.wrap(bytes);
    Fragment fragment;
    synchronized (known) {
      fragment = known.get(key);
    }
    if (fragment == null) {
      fragment = new PortableReader(ByteBuffer.wrap(bytes), builtins).read(Fragment.class);
      if (bytes.length <= BYTES_MAX) {
        keep(key, fragment);
      }
    }
    return fragment;
  }

  private void keep(ByteBuffer key, Fragment fragment) {
    synchronized (known) {
      known.put(key, fragment);
      if (known.size() > COUNT_MAX) {
        known.pollFirstEntry();
      }
    }
  }
}
