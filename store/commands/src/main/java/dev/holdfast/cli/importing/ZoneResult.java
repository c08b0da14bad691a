package dev.holdfast.cli.importing;

import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ImportZoneResponse;
import java.util.Optional;
import java.util.Set;

/// The result of one zone's import.
sealed interface ZoneResult {

  FoundZone source();

  /// The zone is live as its file has it.
  ///
  /// @param before how the file differed
  /// @param response what the store answered, or would have answered where nothing had to change
  /// @param deleted whether names that were missing in the file are deleted
  /// @param elsewhere names in the file that another zone answers for; they were left out
  record Live(
      FoundZone source,
      Difference before,
      ImportZoneResponse response,
      boolean deleted,
      Set<DomainName> elsewhere)
      implements ZoneResult {}

  /// The result of a dry run.
  ///
  /// @param refusal the failure that the import would have
  /// @param unchecked why no node has tried the import
  record Shown(
      FoundZone source,
      Difference difference,
      Optional<RuntimeException> refusal,
      Optional<String> unchecked)
      implements ZoneResult {}

  /// The zone is as it was.
  ///
  /// @param because whole sentences
  record Refused(FoundZone source, RuntimeException because) implements ZoneResult {}
}
