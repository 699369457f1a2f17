package io.actormesh.grpc.schema;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link ServiceSchema}. The text and the descriptors are built on first use,
 * because loading protobuf's descriptor classes would delay the start of a node.
 */
final class ContractSchema<C> implements ServiceSchema<C> {
  private final ServiceContract<C> contract;
  private final String fullName;
  private final List<MethodSchema<C>> methods;
  private final ProtoFile file;
  private final List<String> warnings;

  // Concurrent callers may each build these values. The results are equal.
  private volatile @Nullable String text;
  private volatile @Nullable Map<String, byte[]> descriptors;

  ContractSchema(ExposedService<C> service, boolean skipsUnknownFields) {
    this.contract = service.contract();
    this.fullName = ProtoFile.fullName(contract);
    List<Operation<C>> operations =
        contract.operations().stream().filter(service::hasGrpcMethod).toList();
    TypeMapper types = new TypeMapper(operations, skipsUnknownFields);
    List<OperationSchema<C>> mapped =
        operations.stream()
            .map(operation -> new OperationSchema<>(fullName, operation, service.routes(), types))
            .toList();
    this.warnings = types.numbers().warnings();
    this.methods = List.copyOf(mapped);
    this.file = new ProtoFile(contract, mapped, service.passesEntityKey());
  }

  @Override
  public ServiceContract<C> contract() {
    return contract;
  }

  @Override
  public String fullName() {
    return fullName;
  }

  @Override
  public boolean requiresKey() {
    return file.requiresKey();
  }

  @Override
  public List<MethodSchema<C>> methods() {
    return methods;
  }

  @Override
  public String fileName() {
    return file.name();
  }

  @Override
  public String protoText() {
    String result = text;
    if (result == null) {
      result = ProtoText.of(file);
      text = result;
    }
    return result;
  }

  @Override
  public Map<String, byte[]> fileDescriptors() {
    Map<String, byte[]> result = descriptors;
    if (result == null) {
      result = FileDescriptors.of(file);
      descriptors = result;
    }
    return result;
  }

  @Override
  public List<String> warnings() {
    return warnings;
  }
}
