/// Proves the safety properties of a model for all sizes of its constants, by induction with Z3.
///
/// The proof reads the same files as TLC, with TLC's own parser, so there is no second copy of the
/// model. Read the classes in this order:
///
/// - [Prover] states the induction, and [Theorem] takes its parts from the configuration.
/// - [Translator] turns an [Expression] into a [Value], whose parts are formulas of SMT-LIB.
///   [Values] has equality, membership and the other operations on values.
/// - [Actions] finds the next state of an action.
/// - [Solver] asks Z3, and [ProofText] prints the result.
/// - [ObligationFiles] writes each [Obligation] as SMT-LIB, so that another solver can confirm it.
///
/// Invariant: a property counts as proved only if Z3 has found the negation of each step of the
/// induction unsatisfiable. A construct without a known translation is refused with its module and
/// line. `spec/proof.md` lists the constructs, and says what has to be trusted.
package dev.holdfast.spec.proof;
