package dev.holdfast.spec.proof;

import com.microsoft.z3.Params;
import com.microsoft.z3.Z3Exception;
import dev.holdfast.spec.CheckException;

/// Asks Z3 whether a formula can be true.
///
/// The answer depends only on the text of the question, and not on the load of the machine. Each
/// question gets a new context, and its limit counts Z3's own steps instead of seconds. The simple
/// solver is used because the default one tries some of its tactics for a fixed time.
///
/// @param resourceLimit the steps after which Z3 gives up
record Solver(int resourceLimit) {

  /// Z3 takes one or two seconds for this many steps.
  static final Solver USUAL = new Solver(3_000_000);

  enum Answer {
    SATISFIABLE,
    UNSATISFIABLE,
    UNKNOWN
  }

  Answer check(String declarations, String formula) {
    try (com.microsoft.z3.Context z3 = new com.microsoft.z3.Context()) {
      Params parameters = z3.mkParams();
      parameters.add("rlimit", resourceLimit);
      // Otherwise Z3 catches Ctrl-C, answers "unknown", and the command goes on.
      parameters.add("ctrl_c", false);
      com.microsoft.z3.Solver solver = z3.mkSimpleSolver();
      solver.setParameters(parameters);
      solver.fromString(Smt.question(declarations, formula));
      return switch (solver.check()) {
        case SATISFIABLE -> Answer.SATISFIABLE;
        case UNSATISFIABLE -> Answer.UNSATISFIABLE;
        case UNKNOWN -> Answer.UNKNOWN;
      };
    } catch (Z3Exception e) {
      throw new CheckException("Z3 has failed, so nothing is proved: " + e.getMessage(), e);
    }
  }
}
