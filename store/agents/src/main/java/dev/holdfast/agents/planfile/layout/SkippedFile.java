package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.problem.PlanProblem;
import java.nio.file.Path;
import java.util.Optional;

/// A file that has the name of a plan file, but is none.
///
/// @param warning is present if the file has records, which its author may expect to be published
public record SkippedFile(Path file, Optional<PlanProblem> warning) {}
