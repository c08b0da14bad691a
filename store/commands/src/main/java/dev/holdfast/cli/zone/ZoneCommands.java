package dev.holdfast.cli.zone;

import dev.holdfast.cli.export.ExportZone;
import dev.holdfast.cli.follow.FollowZone;
import dev.holdfast.cli.follow.TakeOverZone;
import dev.holdfast.cli.importing.ImportZone;
import dev.holdfast.cli.signing.ConfirmDs;
import dev.holdfast.cli.signing.ExportKeys;
import dev.holdfast.cli.signing.RollKey;
import dev.holdfast.cli.signing.ShowSigning;
import dev.holdfast.cli.signing.SignZone;
import dev.holdfast.cli.signing.UnsignZone;
import picocli.CommandLine.Command;

/// The commands on zones.
@Command(
    name = "zone",
    description = "Creates, imports, follows, exports, signs, lists and deletes zones.",
    subcommands = {
      CreateZone.class,
      ImportZone.class,
      FollowZone.class,
      TakeOverZone.class,
      ExportZone.class,
      ListZones.class,
      ListSecondaries.class,
      NotifySecondaries.class,
      SetSoa.class,
      KeepHistory.class,
      SignZone.class,
      ShowSigning.class,
      RollKey.class,
      ConfirmDs.class,
      ExportKeys.class,
      UnsignZone.class,
      DeleteZone.class
    },
    footer = {
      "  holdfast zone import eu.example.zone",
      "  holdfast zone list",
      "  holdfast zone export eu.example. --file eu.example.zone"
    })
public final class ZoneCommands {}
