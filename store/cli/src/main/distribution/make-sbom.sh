#!/bin/sh
# Prints the CycloneDX SBOM of a distribution with its own Java: make-sbom.sh BOM DISTRIBUTION
# BOM is what Maven's plugin has written. That describes the jars in Maven's repository, but the build trims some of them and compiles
# picocli anew. So each component gets the path and the checksum of the shipped file, and the Java runtime is added. Needs jq.
set -eu
bom=$1
distribution=$2

java() { sed -n "s/^$1=\"\(.*\)\"$/\1/p" "$distribution/java/release"; }

(cd "$distribution" && find lib -name '*.jar' -exec sha256sum {} +) | jq --null-input --raw-input --slurpfile bom "$bom" --arg java "$(java JAVA_VERSION)" '
  def file_name: "\(.name)-\(.version)\([.purl | capture("[?&]classifier=(?<it>[^&]+)") | "-" + .it] | add // "").jar";

  ([inputs | capture("^(?<sum>\\w+)  (?<path>.*/(?<name>.+))$")] | INDEX(.name)) as $shipped
  | def as_shipped:
      ($shipped[file_name] // error("the SBOM lists \(file_name), which the distribution lacks")) as $jar
      | .hashes = [{alg: "SHA-256", content: $jar.sum}]
      | .evidence.occurrences = [{location: $jar.path}];
  $bom[0]
  | (($shipped | keys) - [.metadata.component, .components[] | file_name]) as $unlisted
  | if $unlisted != [] then error("the SBOM lacks \($unlisted | join(", "))") else . end
  | (.metadata.component, .components[]) |= as_shipped
  | .components += [{
      type: "platform", "bom-ref": "java", name: "openjdk", version: $java, purl: "pkg:generic/openjdk@\($java)",
      licenses: [{expression: "GPL-2.0-only WITH Classpath-exception-2.0"}], evidence: {occurrences: [{location: "java"}]}
    }]
  | .metadata.component["bom-ref"] as $holdfast
  | (.dependencies[] | select(.ref == $holdfast) | .dependsOn) += ["java"]
  | .dependencies += [{ref: "java", dependsOn: []}]'
