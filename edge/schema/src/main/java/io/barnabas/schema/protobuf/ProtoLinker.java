package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;

/** Completes a descriptor that was read from text: full names for types, and encoded options. */
final class ProtoLinker {
  private final ProtoOptions options;
  private final boolean strict;

  private ProtoLinker(FileDescriptor draft, boolean strict) {
    this.strict = strict;
    options = new ProtoOptions(draft);
  }

  static FileDescriptorProto link(FileDescriptor draft, boolean strict) {
    return new ProtoLinker(draft, strict).file(draft);
  }

  private void interpret(Message.Builder values, String scope) {
    options.interpret(values, scope, strict);
  }

  private FileDescriptorProto file(FileDescriptor draft) {
    FileDescriptorProto.Builder file = draft.toProto().toBuilder();
    if (file.hasOptions()) {
      interpret(file.getOptionsBuilder(), draft.getPackage());
    }
    draft
        .getMessageTypes()
        .forEach(type -> message(type, file.getMessageTypeBuilder(type.getIndex())));
    draft
        .getEnumTypes()
        .forEach(type -> enumeration(type, file.getEnumTypeBuilder(type.getIndex())));
    draft
        .getExtensions()
        .forEach(field -> field(field, file.getExtensionBuilder(field.getIndex())));
    draft
        .getServices()
        .forEach(service -> service(service, file.getServiceBuilder(service.getIndex())));
    return file.build();
  }

  private void message(Descriptor draft, DescriptorProto.Builder message) {
    if (message.hasOptions()) {
      interpret(message.getOptionsBuilder(), draft.getFullName());
    }
    draft
        .getNestedTypes()
        .forEach(type -> message(type, message.getNestedTypeBuilder(type.getIndex())));
    draft
        .getEnumTypes()
        .forEach(type -> enumeration(type, message.getEnumTypeBuilder(type.getIndex())));
    draft.getFields().forEach(field -> field(field, message.getFieldBuilder(field.getIndex())));
    draft
        .getExtensions()
        .forEach(field -> field(field, message.getExtensionBuilder(field.getIndex())));
    for (var oneof : message.getOneofDeclBuilderList()) {
      if (oneof.hasOptions()) {
        interpret(oneof.getOptionsBuilder(), draft.getFullName());
      }
    }
    for (var range : message.getExtensionRangeBuilderList()) {
      if (range.hasOptions()) {
        interpret(range.getOptionsBuilder(), draft.getFullName());
      }
    }
  }

  private void field(FieldDescriptor draft, FieldDescriptorProto.Builder field) {
    if (field.hasTypeName()) {
      field.setType(draft.getType().toProto()).setTypeName(ProtoPrinter.typeName(draft));
    }
    if (draft.isExtension()) {
      field.setExtendee("." + draft.getContainingType().getFullName());
    }
    if (field.hasOptions()) {
      interpret(field.getOptionsBuilder(), draft.getFullName());
    }
  }

  private void enumeration(EnumDescriptor draft, EnumDescriptorProto.Builder type) {
    if (type.hasOptions()) {
      interpret(type.getOptionsBuilder(), draft.getFullName());
    }
    for (var value : type.getValueBuilderList()) {
      if (value.hasOptions()) {
        interpret(value.getOptionsBuilder(), draft.getFullName());
      }
    }
  }

  private void service(ServiceDescriptor draft, ServiceDescriptorProto.Builder service) {
    if (service.hasOptions()) {
      interpret(service.getOptionsBuilder(), draft.getFullName());
    }
    for (MethodDescriptor rpc : draft.getMethods()) {
      var method = service.getMethodBuilder(rpc.getIndex());
      method.setInputType("." + rpc.getInputType().getFullName());
      method.setOutputType("." + rpc.getOutputType().getFullName());
      if (method.hasOptions()) {
        interpret(method.getOptionsBuilder(), rpc.getFullName());
      }
    }
  }
}
