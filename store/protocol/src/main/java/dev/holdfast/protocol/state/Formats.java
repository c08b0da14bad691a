package dev.holdfast.protocol.state;

import dev.holdfast.protocol.CommandTable;

/// The versions of what is stored: which commands and outcomes the log and the snapshots may hold,
/// and by which rules the log is applied.
///
/// | version | adds |
/// |---|---|
/// | 1 | everything until access |
/// | 2 | access: roles and tokens; transactions |
/// | 3 | only real changes make history, serials and events; each limit has a way on; plans can be abandoned; planners report backends; TSIG keys |
/// | 4 | an outer zone has its own side of a zone cut; serials outlive their zones; DHCP leases may end; roll-backs and changes of an only address may remove more |
/// | 5 | zones that the nodes sign; encrypted TSIG keys |
/// | 6 | origins of plans and provenance of endpoints; reports of planners; reports of backends in parts; overrides for enactors; enacting what is left of a plan; the roll-back of a plan restores only what it changed; refusals are stored with their causes; `max-endpoints-changed` judges whole plans and can be a budget; pools of endpoints, and verified fail-overs; `velocity` remembers at aliases; drains; staged roll-outs; variants of record sets, and weights of CNAMEs; deleted names are forgotten; a zone that changed after it was signed elsewhere is not guarded as signed; the check of DS records; roll-overs of the algorithm, and steps of signing by hand |
/// | 7 | the format of release 0.3.0 |
public final class Formats {

  public static final int OLDEST = 1;

  /// The newest that this software knows.
  public static final int NEWEST = 7;

  /// From this version on, writing the record sets that an endpoint already has makes no history,
  /// serial or event. The contents of the store are limited, and a caller can get past each limit
  /// by a next step.
  static final int BOUNDED = 3;

  /// From here on an outer zone has endpoints of its own at and below a zone cut, a new zone's
  /// serial is after that of a deleted one, overrides cover DHCP leases, and `max-removal` and
  /// `velocity` do not judge roll-backs and the replacement of an only address.
  public static final int ZONE_RULES = 4;

  /// From here on keys can be stored encrypted.
  public static final int SIGNING = 5;

  /// From this version on, the store keeps what planners need to compare their files with it, and
  /// what they report about the differences. It also keeps the causes of refusals instead of their
  /// texts.
  public static final int RECONCILING = 6;

  private Formats() {}

  /// The version that a reader must know to read `command`.
  public static int of(Command command) {
    return CommandTable.format(command);
  }
}
