package dev.holdfast.verification.proof;

import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.mapping.Advice;
import dev.holdfast.spec.Model;
import dev.holdfast.spec.proof.Proof;
import dev.holdfast.spec.proof.ProofText;
import dev.holdfast.spec.proof.Prover;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;

/// Runs `holdfast check --prove`.
final class Proving {

  /// The configuration that is proved if the user names none.
  static final String FRONT_MODEL = "Holdfast";

  private Proving() {}

  /// @param name of a configuration, or of a file with one
  static ExitCode run(String name, PrintWriter out, Progress progress) throws IOException {
    Model model = OwnCheck.with(OwnCheck.model(name), Map.of(), out);
    OwnCheck.printUsedModules(name, model, out);
    Proof proof;
    try {
      proof = Prover.prove(model, action -> progress.showAtOnce(model.name() + ": " + action));
    } finally {
      progress.clear();
    }
    out.print(ProofText.of(proof, Advice.command("holdfast check %s", name)));
    out.flush();
    return proof.isComplete() ? ExitCode.DONE : ExitCode.REFUSED;
  }
}
