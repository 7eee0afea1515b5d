package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.Limits;
import java.util.List;

/**
 * Limits declarations before descriptors are built, because building copies the scope's name into
 * each declaration.
 */
final class ProtoSize {
  private static final int MAX_DECLARATIONS = 50_000;
  private static final int MAX_DEPTH = 32;

  private int declarations;
  private long heapBytes;

  long heapBytes() {
    return heapBytes;
  }

  void add(FileDescriptorProto file) throws InvalidSchemaException {
    int scope = file.getPackage().length();
    Limits.check(
        file.getDependencyCount() + file.getPublicDependencyCount() + file.getWeakDependencyCount(),
        2 * Limits.MAX_REFERENCES,
        "imports");
    declare(0, file.getPackage());
    for (DescriptorProto message : file.getMessageTypeList()) {
      message(message, scope, 1);
    }
    members(scope, file.getExtensionList(), file.getEnumTypeList());
    for (ServiceDescriptorProto service : file.getServiceList()) {
      int inner = declare(scope, service.getName());
      for (var method : service.getMethodList()) {
        declare(inner, method.getName());
      }
    }
    heapBytes += 20L * file.getSerializedSize();
  }

  private void message(DescriptorProto message, int scope, int depth)
      throws InvalidSchemaException {
    Limits.check(depth, MAX_DEPTH, "nested messages");
    int inner = declare(scope, message.getName());
    members(inner, message.getFieldList(), message.getEnumTypeList());
    members(inner, message.getExtensionList(), List.of());
    for (var oneof : message.getOneofDeclList()) {
      declare(inner, oneof.getName());
    }
    for (DescriptorProto nested : message.getNestedTypeList()) {
      message(nested, inner, depth + 1);
    }
  }

  private void members(
      int scope, List<FieldDescriptorProto> fields, List<EnumDescriptorProto> enums)
      throws InvalidSchemaException {
    for (FieldDescriptorProto field : fields) {
      declare(scope, field.getName());
    }
    for (EnumDescriptorProto type : enums) {
      int inner = declare(scope, type.getName());
      for (var value : type.getValueList()) {
        declare(inner, value.getName());
      }
    }
  }

  private int declare(int scope, String name) throws InvalidSchemaException {
    int length = scope + 1 + name.length();
    Limits.check(length, Limits.MAX_NAME_CHARACTERS, "characters in a name");
    Limits.check(++declarations, MAX_DECLARATIONS, "declarations");
    heapBytes += 600 + 2L * length;
    return length;
  }
}
