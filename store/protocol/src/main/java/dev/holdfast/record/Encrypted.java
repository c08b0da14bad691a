package dev.holdfast.record;

/// A key that only nodes with the cluster's secret can read.
///
/// @param secret the id of that secret, which reveals nothing about it
/// @param base64 nonce, cipher text and authentication tag
public record Encrypted(String secret, String base64) {}
