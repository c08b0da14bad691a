package dev.holdfast.source;

import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.util.Optional;
import java.util.function.Function;

/// A whole SOA record, as a zone file states it.
public record FileSoa(Soa fields, Serial serial) {

  /// What the SOA of a zone becomes when the zone takes this one. The serial of the result is that
  /// of `live` unless this one raises it, so the caller must still count a change of the fields.
  ///
  /// Only the fields that differ from `last` are taken. A manual change thus stays until the file
  /// changes the same field, and a new serial does not publish values that were never in force.
  /// Without `last`, the serials decide: a file that is behind the zone gives it nothing, unless
  /// the zone has only default fields. Every write raises the serial of such a zone, so its serial
  /// says nothing about the age of the file.
  ///
  /// @param last what the same files stated before
  /// @param replacesDefault whether `live` has the default fields, and these give way
  public FileSoa appliedTo(FileSoa live, Optional<FileSoa> last, boolean replacesDefault) {
    if (last.isEmpty()) {
      return live.serial.isAfter(serial)
          ? new FileSoa(replacesDefault ? fields : live.fields, live.serial)
          : this;
    }
    Edit edit = new Edit(last.get().fields, fields, live.fields);
    return new FileSoa(
        new Soa(
            edit.of(Soa::ttlSeconds),
            edit.of(Soa::primary),
            edit.of(Soa::mailbox),
            edit.of(Soa::refreshSeconds),
            edit.of(Soa::retrySeconds),
            edit.of(Soa::expireSeconds),
            edit.of(Soa::minimumSeconds)),
        !serial.equals(last.get().serial) && serial.isAfter(live.serial) ? serial : live.serial);
  }

  private record Edit(Soa from, Soa to, Soa live) {
    <T> T of(Function<Soa, T> field) {
      return field.apply(field.apply(from).equals(field.apply(to)) ? live : to);
    }
  }
}
