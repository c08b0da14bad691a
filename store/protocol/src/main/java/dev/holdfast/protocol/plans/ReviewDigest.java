package dev.holdfast.protocol.plans;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Collection;

/// The digest of what a person reviews before enacting a plan: the plan, and the live contents of
/// each endpoint it would change.
///
/// SHA-256 over the plan's generation (8 octets) and digest, then for each endpoint in the order of
/// the scope its name in wire form and its fence (8 octets; 0 where nothing was ever live). The
/// fence identifies what an endpoint wants, so a failover voids no review.
public final class ReviewDigest {

  private ReviewDigest() {}

  public static Digest digest(State state, Plan.Sealed plan, Command.Scope scope) {
    MessageDigest sha = Digest.sha256();
    sha.update(number(plan.generation()));
    sha.update(plan.digest().toBytes());
    for (DomainName owner : endpoints(plan, scope)) {
      sha.update(owner.toWire());
      sha.update(number(liveGeneration(state, owner)));
    }
    return Digest.of(sha.digest());
  }

  private static Collection<DomainName> endpoints(Plan.Sealed plan, Command.Scope scope) {
    return switch (scope) {
      case Command.Scope.All() -> plan.contents().endpoints().keySet();
      case Command.Scope.Named(var endpoints) -> endpoints;
    };
  }

  private static long liveGeneration(State state, DomainName owner) {
    return state.zones().at(owner).endpoint().map(found -> found.live().fence()).orElse(0L);
  }

  private static byte[] number(long value) {
    return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
  }
}
