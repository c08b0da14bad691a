package dev.holdfast.cli.signing;

import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.v1.Signing;
import dev.holdfast.v1.SigningSettings;
import dev.holdfast.v1.SigningStage;
import dev.holdfast.v1.SigningStep;
import dev.holdfast.v1.ZoneKey;
import java.util.ArrayList;
import java.util.List;

/// The signing of a zone, for people.
final class SigningText {

  private SigningText() {}

  static String of(Signing signing) {
    if (signing.getStage() == SigningStage.SIGNING_STAGE_UNSIGNED) {
      return "Holdfast does not sign zone %s".formatted(signing.getZone());
    }
    List<String> lines = new ArrayList<>(List.of(heading(signing), "", keys(signing), ""));
    if (!signing.getDs().isEmpty()) {
      lines.add(
          signing.getStage() == SigningStage.SIGNING_STAGE_STARTING
              ? "DS record for the parent. Publish it only after the next step:"
              : "DS record for the parent:");
      lines.add("%s IN DS %s".formatted(signing.getZone(), signing.getDs()));
      lines.add("");
    }
    if (signing.getCommonCdsCount() > 0) {
      lines.add("CDS records that the other signer must publish, if it publishes any:");
      signing
          .getCommonCdsList()
          .forEach(ds -> lines.add("%s IN CDS %s".formatted(signing.getZone(), ds)));
      lines.add("");
    }
    parent(signing, lines);
    signing.getNextStepsList().forEach(step -> lines.add(step(step)));
    signing.getWarningsList().forEach(warning -> lines.add("Warning: " + warning));
    if (!signing.getProblem().isEmpty()) {
      lines.add("Problem: %s.".formatted(signing.getProblem()));
    }
    return String.join("\n", lines).stripTrailing();
  }

  private static String heading(Signing signing) {
    SigningSettings settings = signing.getSettings();
    return "Zone %s is %s.%nSignatures last %s; secondaries get %s."
        .formatted(
            signing.getZone(),
            switch (signing.getStage()) {
              case SIGNING_STAGE_SHARED ->
                  "signed beside another signer, until 'zone sign --alone'";
              case SIGNING_STAGE_ENDING -> "signed until no resolver expects signatures";
              default -> "signed";
            },
            Times.print(settings.getValidity()),
            settings.getNsec3() ? "NSEC3" : "NSEC");
  }

  private static String keys(Signing signing) {
    Table table = Table.of("KEY", "ROLE", "ALGORITHM", "STATE", "DS AT PARENT");
    for (ZoneKey key : signing.getKeysList()) {
      table.row(key.getTag(), key.getRole(), key.getAlgorithm(), state(key), ds(signing, key));
    }
    return table.toString().stripTrailing();
  }

  private static String state(ZoneKey key) {
    return switch (key.getState()) {
      case KEY_STATE_PUBLISHED -> "published";
      case KEY_STATE_ACTIVE -> "active";
      case KEY_STATE_RETIRED -> "retired";
      case KEY_STATE_SIGNING_ONLY -> "signing only";
      case KEY_STATE_OTHER_SIGNER -> "of another signer";
      case KEY_STATE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  private static String ds(Signing signing, ZoneKey key) {
    if (key.getRole().equals("ZSK")) {
      return "-";
    }
    if (!signing.hasParent()) {
      return "not known";
    }
    return key.getAtParent() ? "yes" : "no";
  }

  private static void parent(Signing signing, List<String> lines) {
    if (signing.hasParent()) {
      int before = lines.size();
      signing.getParent().getAtAllServersList().forEach(ds -> lines.add("The parent has DS " + ds));
      for (String ds : signing.getParent().getAtSomeServersOnlyList()) {
        lines.add("Some of the parent's servers have DS " + ds);
      }
      if (lines.size() == before) {
        lines.add("The parent has no DS, so resolvers do not validate the zone.");
      }
      if (signing.getParent().getConfirmed()) {
        lines.add("An operator has confirmed this; the nodes have not seen it.");
      }
    }
  }

  private static String step(SigningStep step) {
    return step.hasAt()
        ? "Next, not before %s: %s.".formatted(Times.print(step.getAt()), step.getText())
        : "Next: %s.".formatted(step.getText());
  }
}
