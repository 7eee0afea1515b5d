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

  /** Every kind of declaration keeps its options in a field named {@code options}. */
  private void interpret(Message.Builder declaration, String scope) {
    FieldDescriptor field = declaration.getDescriptorForType().findFieldByName("options");
    if (declaration.hasField(field)) {
      options.interpret(declaration.getFieldBuilder(field), scope, strict);
    }
  }

  private FileDescriptorProto file(FileDescriptor draft) {
    FileDescriptorProto.Builder file = draft.toProto().toBuilder();
    interpret(file, draft.getPackage());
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
    interpret(message, draft.getFullName());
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
    message.getOneofDeclBuilderList().forEach(oneof -> interpret(oneof, draft.getFullName()));
    message.getExtensionRangeBuilderList().forEach(range -> interpret(range, draft.getFullName()));
  }

  private void field(FieldDescriptor draft, FieldDescriptorProto.Builder field) {
    if (field.hasTypeName()) {
      field.setType(draft.getType().toProto()).setTypeName(ProtoPrinter.typeName(draft));
    }
    if (draft.isExtension()) {
      field.setExtendee("." + draft.getContainingType().getFullName());
    }
    interpret(field, draft.getFullName());
  }

  private void enumeration(EnumDescriptor draft, EnumDescriptorProto.Builder type) {
    interpret(type, draft.getFullName());
    type.getValueBuilderList().forEach(value -> interpret(value, draft.getFullName()));
  }

  private void service(ServiceDescriptor draft, ServiceDescriptorProto.Builder service) {
    interpret(service, draft.getFullName());
    for (MethodDescriptor rpc : draft.getMethods()) {
      var method = service.getMethodBuilder(rpc.getIndex());
      method.setInputType("." + rpc.getInputType().getFullName());
      method.setOutputType("." + rpc.getOutputType().getFullName());
      interpret(method, rpc.getFullName());
    }
  }
}
