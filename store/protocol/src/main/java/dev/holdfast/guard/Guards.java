package dev.holdfast.guard;

import dev.holdfast.rollout.RollOutPolicy;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The list of all guards.
public final class Guards {

  /// The guards on changes of one endpoint, in the order in which refusals list them.
  public static final List<Guard> OF_ENDPOINTS =
      List.of(
          new NeverEmpty(),
          new MinAddresses(),
          new MaxRemoval(),
          new Velocity(),
          new TtlInRange(),
          new Families(),
          new AllowedNetworks());

  /// The guards that limit how many addresses may be removed.
  public static final Set<String> OF_REMOVALS = Set.of(MaxRemoval.RULE, Velocity.RULE);

  /// A CNAME stands alone (RFC 2181, section 10.1). No override can lift it, because nothing could
  /// answer from contents that break it.
  public static final String CNAME_ALONE = "cname-alone";

  /// A zone that answers is not deleted. Lifted by an override that names the zone's apex.
  public static final String ZONE_NOT_EMPTY = "zone-not-empty";

  /// A zone that was signed elsewhere changes only with its signatures, by an import. Lifted by an
  /// override that names the zone's apex.
  public static final String SIGNED_ZONE = "signed-zone";

  /// A record set does not lose its variants to a writer that may not know of them.
  public static final String KEEP_VARIANTS = "keep-variants";

  /// A plan waits at a name while it would turn a working answer into a dead one.
  public static final String DEAD_ANSWER = "dead-answer";

  /// An override of this rule permits names with the policy `fail-closed` to lose their last
  /// address when their backends die. It permits no edit, and is never used up.
  public static final String FAIL_CLOSED = "fail-closed";

  /// The rules that judge a zone as a whole. Their refusals name the apex.
  public static final Set<String> OF_ZONES = Set.of(MaxEndpointsChanged.RULE, RollOutPolicy.RULE);

  /// The names an override may lift, sorted.
  public static final List<String> LIFTABLE =
      Stream.concat(
              OF_ENDPOINTS.stream().map(Guard::rule),
              Stream.of(
                  DEAD_ANSWER,
                  FAIL_CLOSED,
                  KEEP_VARIANTS,
                  MaxEndpointsChanged.RULE,
                  RollOutPolicy.RULE,
                  SIGNED_ZONE,
                  ZONE_NOT_EMPTY))
          .sorted()
          .toList();

  private Guards() {}
}
