package dev.holdfast.guard;

import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.record.RecordType;
import java.util.Optional;

/// An endpoint with addresses has some of both families, A and AAAA. One that leads out of the
/// store passes.
public final class Families implements Guard {

  public static final String RULE = "families";

  @Override
  public String rule() {
    return RULE;
  }

  @Override
  public boolean isSetIn(GuardSettings settings) {
    return settings.bothFamilies().isPresent();
  }

  @Override
  public Optional<Violation> judge(GuardedChange change) {
    return change.inAnyVariant(Families::judgeVariant);
  }

  private static Optional<Violation> judgeVariant(GuardedChange change) {
    ReachableAddresses after = change.reachable();
    boolean on = change.settings().bothFamilies().orElse(false);
    if (!on || after.size() == 0 || (after.hasV4() && after.hasV6())) {
      return Optional.empty();
    }
    return Optional.of(new Violation.OneFamily(after.hasV4() ? RecordType.A : RecordType.AAAA));
  }
}
