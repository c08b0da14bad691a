package dev.holdfast.spec.conformance.machine;

import dev.holdfast.spec.conformance.Counterpart;
import java.util.Map;

/// The counterparts of the modules that have a small store of their own.
public final class Counterparts {
  private Counterparts() {}

  public static Counterpart<?> of(String module, Map<String, Object> constants) {
    return switch (module) {
      case "Wanted" -> new WantedMachine(constants);
      case "Verdicts" -> new VerdictsMachine(constants);
      case "Policies" -> new PoliciesMachine(constants);
      case "AliasSlices" -> new AliasSlicesMachine();
      case "AtomicPlans" -> new AtomicPlansMachine();
      case "NameOrder" -> new NameOrderMachine(constants);
      case "StoredPools" -> new StoredPoolsMachine();
      case "ZoneGuard" -> new ZoneGuardMachine(constants);
      case "FailBack" -> new FailBackMachine(constants);
      case "Drains" -> new DrainsMachine(constants);
      case "Retirement" -> new RetirementMachine(constants);
      case "Routine" -> new RoutineMachine(constants);
      case "Head" -> new HeadMachine(constants);
      case "Versions" -> new VersionsMachine(constants);
      case "Branches" -> new BranchesMachine(constants);
      case "Pointers" -> new PointersMachine();
      case "Returns" -> new ReturnsMachine();
      case "FileSoas" -> new FileSoasMachine(constants);
      case "RollOut" -> new RollOutMachine(constants);
      case "Undo" -> new UndoMachine(constants);
      case "Reverts" -> new RevertsMachine();
      case "Repairs" -> new RepairsMachine();
      case "Reconcile" -> new ReconcileMachine(constants);
      case "Access" -> new AccessMachine();
      case "Backends" -> new BackendsMachine(constants);
      case "SigningSteps" -> new SigningStepsMachine(constants);
      default -> throw new IllegalArgumentException("no counterpart has the module " + module);
    };
  }
}
