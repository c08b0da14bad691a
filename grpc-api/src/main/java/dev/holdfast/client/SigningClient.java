package dev.holdfast.client;

import dev.holdfast.v1.CancelRolloverRequest;
import dev.holdfast.v1.CancelRolloverResponse;
import dev.holdfast.v1.ConfirmDsRequest;
import dev.holdfast.v1.ConfirmDsResponse;
import dev.holdfast.v1.ExportKeysRequest;
import dev.holdfast.v1.ExportKeysResponse;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.GetSigningResponse;
import dev.holdfast.v1.RollKeyRequest;
import dev.holdfast.v1.RollKeyResponse;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.SignZoneResponse;
import dev.holdfast.v1.SigningServiceGrpc;
import dev.holdfast.v1.UnsignZoneRequest;
import dev.holdfast.v1.UnsignZoneResponse;

/// Calls of the signing service.
public final class SigningClient {

  private final Calls calls;

  SigningClient(Calls calls) {
    this.calls = calls;
  }

  /// Signs a zone, or changes how it is signed.
  public SignZoneResponse sign(SignZoneRequest request) {
    return calls.change(SigningServiceGrpc.getSignZoneMethod(), request);
  }

  public RollKeyResponse roll(RollKeyRequest request) {
    return calls.change(SigningServiceGrpc.getRollKeyMethod(), request);
  }

  /// Turns a rollover back.
  public CancelRolloverResponse cancelRollover(CancelRolloverRequest request) {
    return calls.change(SigningServiceGrpc.getCancelRolloverMethod(), request);
  }

  /// States what the parent zone publishes, for nodes that cannot ask it.
  public ConfirmDsResponse confirmDs(ConfirmDsRequest request) {
    return calls.change(SigningServiceGrpc.getConfirmDsMethod(), request);
  }

  public UnsignZoneResponse unsign(UnsignZoneRequest request) {
    return calls.change(SigningServiceGrpc.getUnsignZoneMethod(), request);
  }

  public GetSigningResponse read(GetSigningRequest request) {
    return calls.read(SigningServiceGrpc.getGetSigningMethod(), request);
  }

  public ExportKeysResponse exportKeys(ExportKeysRequest request) {
    return calls.read(SigningServiceGrpc.getExportKeysMethod(), request);
  }
}
