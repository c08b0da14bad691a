package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.HealthCheck;

/// A check or a lookup, as the judges name it.
///
/// @param value the address or name that is checked or looked up
/// @param path of a check, or the address family of a lookup
/// @param rise stands for the schedule, which has no influence on the result
record Probe(String value, String path, int rise) {
  static Probe lookup(String name, RecordType family) {
    return new Probe(name, family.toString(), 1);
  }

  static Probe of(HealthCheck check) {
    String path = check.options().path();
    int rise = check.options().schedule().rise();
    return switch (check.target()) {
      case HealthCheck.Target.Address(var address) ->
          new Probe(Network.addressText(Rdata.of(address.getAddress())), path, rise);
      case HealthCheck.Target.Name(DomainName name) -> new Probe(name.toString(), path, rise);
      case HealthCheck.Target.Lookup(DomainName name, RecordType family) ->
          lookup(name.toString(), family);
    };
  }

  boolean isOfName() {
    return value.endsWith(".");
  }

  boolean isLookup() {
    return !path.startsWith("/");
  }

  /// The same check with the other schedule.
  Probe sibling() {
    return new Probe(value, path, Catalogue.otherRise(rise));
  }
}
