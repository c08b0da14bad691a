package dev.holdfast.replica.codec;

import com.google.protobuf.CodedInputStream;

/// Bytes in the form of Protobuf, with the changes that they refer to.
record WireInput(CodedInputStream octets, Changes changes) {}
