package dev.holdfast.verification.proof;

import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.mapping.Advice;
import dev.holdfast.spec.Model;
import dev.holdfast.spec.proof.Obligation;
import dev.holdfast.spec.proof.ObligationFiles;
import dev.holdfast.spec.proof.Proof;
import dev.holdfast.spec.proof.ProofText;
import dev.holdfast.spec.proof.Prover;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Runs `holdfast check --prove`.
final class Proving {

  /// The configuration that is proved if the user names none.
  static final String FRONT_MODEL = "Holdfast";

  private Proving() {}

  /// @param name of a configuration, or of a file with one
  /// @param smtLib the directory for the proof obligations, if the user wants them
  static ExitCode run(String name, Optional<Path> smtLib, PrintWriter out, Progress progress)
      throws IOException {
    Model model = OwnCheck.with(OwnCheck.model(name), Map.of(), out);
    OwnCheck.printUsedModules(name, model, out);
    Optional<ObligationFiles> files = smtLib.map(ObligationFiles::in);
    Prover.Listener listener =
        new Prover.Listener() {
          @Override
          public void started(String action) {
            progress.showAtOnce(model.name() + ": " + action);
          }

          @Override
          public void checked(Obligation obligation) {
            files.ifPresent(it -> it.write(obligation));
          }
        };
    Proof proof;
    try {
      proof = Prover.prove(model, listener);
    } finally {
      progress.clear();
    }
    out.print(ProofText.of(proof, Advice.command("holdfast check %s", name)));
    files.ifPresent(it -> out.print(written(it)));
    out.flush();
    return proof.isComplete() ? ExitCode.DONE : ExitCode.REFUSED;
  }

  private static String written(ObligationFiles files) {
    return "\nWrote %d proof obligations to %s. Each one holds if a solver answers unsat:\n"
            .formatted(files.count(), files.directory())
        + Advice.command(
            "    for file in %s/*.smt2; do cvc5 --enum-inst \"$file\"; done\n", files.directory());
  }
}
