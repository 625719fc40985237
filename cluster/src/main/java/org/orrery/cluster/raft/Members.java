package org.orrery.cluster.raft;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;

/** The members of the cluster, by name. */
public record Members(List<Member> all) {

  /** What a node knows before it has any entry. */
  public static final Members NONE = new Members(List.of());

  public Members {
    all = all.stream().sorted(Comparator.comparing(Member::name)).toList();
  }

  public @Nullable Member find(String name) {
    for (Member member : all) {
      if (member.name().equals(name)) {
        return member;
      }
    }
    return null;
  }

  /** Whether the node is a voter, and has the files with which it became one. */
  public boolean votes(String name, long incarnation) {
    Member member = find(name);
    return member != null && member.votes() && member.incarnation() == incarnation;
  }

  public List<Peer> peers() {
    return all.stream().map(Member::peer).toList();
  }

  public int voterCount() {
    return (int) all.stream().filter(Member::votes).count();
  }

  /** A copy with a member added, or in place of the member of its name. */
  public Members with(Member member) {
    return new Members(
        Stream.concat(without(member.name()).all.stream(), Stream.of(member)).toList());
  }

  public Members without(String name) {
    return new Members(all.stream().filter(each -> !each.name().equals(name)).toList());
  }

  /** The greatest value that most voters have reached. There must be a voter. */
  long ofMajority(ToLongFunction<Member> value) {
    var values = new long[all.size()];
    int count = 0;
    for (Member member : all) {
      if (member.votes()) {
        values[count++] = value.applyAsLong(member);
      }
    }
    Arrays.sort(values, 0, count);
    return values[(count - 1) / 2];
  }

  public void write(ByteSink sink) {
    Wire.writeList(all, Member::write, sink);
  }

  public static Members read(ByteBuffer source) {
    return new Members(Wire.readList(source, Member::read));
  }
}
