package dev.holdfast.plan;

/// What a sealed plan does to one zone that has the guard `max-endpoints-changed`.
///
/// @param changed the endpoints that the plan has changed so far, and those at which a failover has
///   overtaken it
/// @param waiting the endpoints that it would still change, frozen and refused ones included
/// @param added how many more endpoints answer because of the plan; negative if there are fewer
public record PlanEffect(int changed, int waiting, int added) {

  public static final PlanEffect NONE = new PlanEffect(0, 0, 0);

  public PlanEffect plus(PlanEffect other) {
    return new PlanEffect(changed + other.changed, waiting + other.waiting, added + other.added);
  }
}
