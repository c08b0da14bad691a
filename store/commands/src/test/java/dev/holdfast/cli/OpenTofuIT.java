package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Record;

/// Goal: OpenTofu with `terraform-provider-dns` creates, changes and destroys records under the
/// manual's settings.
@Tag("full-only")
class OpenTofuIT {

  private static final String RECORDS =
      """
      terraform {
        required_providers {
          dns = { source = "registry.terraform.io/hashicorp/dns" }
        }
      }
      variable "ttl" { default = 60 }
      variable "address" { default = "192.0.2.1" }
      resource "dns_a_record_set" "apps" {
        count     = 14
        zone      = "eu.example."
        name      = "app${count.index}"
        addresses = count.index == 0 ? [var.address] : ["192.0.2.2", "192.0.2.3"]
        ttl       = var.ttl
      }
      resource "dns_cname_record" "shop" {
        zone  = "eu.example."
        name  = "shop"
        cname = "Shop-A7.Hosting.example.org."
        ttl   = var.ttl
      }
      resource "dns_mx_record_set" "mail" {
        zone = "eu.example."
        ttl  = var.ttl
        mx {
          preference = 10
          exchange   = "MX1.Mail.example.net."
        }
      }
      resource "dns_txt_record_set" "dmarc" {
        zone = "eu.example."
        name = "_dmarc"
        txt  = ["v=DMARC1; p=none"]
        ttl  = var.ttl
      }
      """;

  @TempDir private Path directory;
  @AutoClose private RecommendedZone zone;
  private Path tools;

  @Test
  void everyRunPassesAtItsFirstAttempt() throws Exception {
    tools = Path.of(Program.of("../../.ci/opentofu-folder").showErrors().output().strip());
    zone = new RecommendedZone(directory);
    zone.follow("Terraform and OpenTofu");
    Files.writeString(
        directory.resolve("main.tf"),
        zone.configuration("Terraform and OpenTofu", "hcl", "terraform.key") + RECORDS);
    // With this option, OpenTofu contacts no registry.
    tofu("init", "-plugin-dir=" + tools.resolve("plugins"));

    tofu("apply", "-auto-approve");
    assertThat(zone.values("shop.eu.example.", "CNAME"))
        .containsExactly("Shop-A7.Hosting.example.org.");
    tofu("plan", "-detailed-exitcode");

    // Together, the runs delete more names than the budget allows without refunds.
    for (long ttl : new long[] {300, 60}) {
      tofu("apply", "-auto-approve", "-var=ttl=" + ttl);
      for (int app = 0; app < 14; app++) {
        assertThat(zone.records("app%d.eu.example.".formatted(app), "A"))
            .extracting(Record::getTTL)
            .containsOnly(ttl);
      }
    }

    tofu("apply", "-auto-approve", "-var=address=192.0.2.9");
    assertThat(zone.values("app0.eu.example.", "A")).containsExactly("192.0.2.9");

    tofu("destroy", "-auto-approve");
    assertThat(zone.values("app0.eu.example.", "A")).isEmpty();
    assertThat(zone.spendBudget()).isPositive();
  }

  private void tofu(String... arguments) throws Exception {
    Program.Result result =
        zone.program(Cli.with(new String[] {tools.resolve("bin/tofu").toString()}, arguments))
            .withVariables(
                Map.of(
                    "CHECKPOINT_DISABLE",
                    "1",
                    "TF_CLI_ARGS",
                    "-no-color",
                    "DNS_UPDATE_TIMEOUT",
                    "60s"))
            .run();
    zone.assertNothingWasRefused();
    assertThat(result.exitCode()).as(result.output()).isZero();
  }
}
