package dev.holdfast.signing;

import dev.holdfast.record.Encrypted;

/// A key with which the nodes can sign.
public record SigningKey(Dnskey dnskey, Encrypted privateKey) {}
