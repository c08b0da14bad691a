package dev.holdfast.server;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.rpc.ErrorDetailsProto;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import io.grpc.protobuf.services.ProtoReflectionService;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.grpc.reflection.v1.ServerReflectionProto;
import java.util.List;

/// gRPC reflection, from which clients such as grpcurl learn the API's messages.
final class Reflection {

  private Reflection() {}

  static List<ServerServiceDefinition> services() {
    return List.of(
        withErrorDetails(ProtoReflectionServiceV1.newInstance().bindService()),
        older().bindService());
  }

  /// Reflection as `v1alpha`, which grpc_cli and older releases of other clients use.
  @SuppressWarnings("deprecation")
  private static BindableService older() {
    return ProtoReflectionService.newInstance();
  }

  /// Reflection describes only the files of the server's services and what these import. No file of
  /// the API imports the `google.rpc` details of a failed call, because they travel as `Any`. So
  /// the reflection service gets a file that imports both its own definition and those details.
  private static ServerServiceDefinition withErrorDetails(ServerServiceDefinition reflection) {
    FileDescriptor file =
        importing(ServerReflectionProto.getDescriptor(), ErrorDetailsProto.getDescriptor());
    ProtoFileDescriptorSupplier schema = () -> file;
    ServiceDescriptor original = reflection.getServiceDescriptor();
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(original.getName()).setSchemaDescriptor(schema);
    original.getMethods().forEach(descriptor::addMethod);
    ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor.build());
    reflection.getMethods().forEach(service::addMethod);
    return service.build();
  }

  private static FileDescriptor importing(FileDescriptor... imports) {
    FileDescriptorProto.Builder file =
        FileDescriptorProto.newBuilder().setName("holdfast/reflection.proto").setSyntax("proto3");
    for (FileDescriptor imported : imports) {
      file.addDependency(imported.getName());
    }
    try {
      return FileDescriptor.buildFrom(file.build(), imports);
    } catch (DescriptorValidationException invalid) {
      throw new IllegalStateException("cannot describe the details of failed calls", invalid);
    }
  }
}
