package io.actormesh.grpc.schema;

import io.actormesh.runtime.contract.Operation;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the text of a {@code .proto} file. */
final class ProtoText {
  private final ProtoFile file;
  private final ProtoComments comments;
  private final StringBuilder text = new StringBuilder();
  private String indent = "";

  private ProtoText(ProtoFile file) {
    this.file = file;
    this.comments = new ProtoComments(file);
  }

  static String of(ProtoFile file) {
    ProtoText writer = new ProtoText(file);
    writer.header();
    writer.service();
    for (NamedType type : file.types()) {
      writer.line("");
      writer.comment(writer.comments.ofType(type));
      if (type instanceof MessageType message) {
        writer.message(message);
      } else {
        writer.enumeration((EnumType) type);
      }
    }
    return writer.text.toString();
  }

  private void header() {
    line(
        "// Generated from the contract of the service \""
            + file.contract().name()
            + "\". Do not edit.");
    line("// Numbers are derived from names, so they stay the same when the contract changes.");
    line("syntax = \"proto3\";\n");
    line("package " + file.packageName() + ";\n");
    file.imports().forEach(name -> line("import \"" + name + "\";"));
    if (!file.imports().isEmpty()) {
      line("");
    }
    line("option java_multiple_files = true;");
    line("option java_package = \"" + file.javaPackage() + "\";\n");
  }

  private void service() {
    Set<String> scope =
        file.methods().stream().map(OperationSchema::name).collect(Collectors.toSet());
    comment(comments.ofService());
    open("service " + file.serviceName());
    for (OperationSchema<?> method : file.methods()) {
      Operation<?> operation = method.operation();
      comment(comments.ofMethod(method));
      String signature =
          String.format(
              Locale.ROOT,
              "rpc %s(%s%s) returns (%s%s)",
              method.name(),
              operation.streamsArgument() ? "stream " : "",
              reference(method.request(), scope),
              operation.streamsReply() ? "stream " : "",
              reference(method.reply(), scope));
      if (operation.idempotent()) {
        open(signature);
        line("option idempotency_level = IDEMPOTENT;");
        close();
      } else {
        line(signature + ";");
      }
    }
    close();
  }

  private void message(MessageType message) {
    List<ProtoField> fields = file.fields(message);
    Set<String> scope =
        fields.stream()
            .filter(field -> field.codec() instanceof MapField)
            .map(field -> MapField.entryName(field.name()))
            .collect(Collectors.toSet());
    open("message " + message.name());
    if (message instanceof OneofType oneof) {
      open("oneof " + oneof.oneofName());
    }
    for (ProtoField field : fields) {
      comment(comments.ofField(message, field));
      line(
          declaredType(message, field, scope)
              + " "
              + field.name()
              + " = "
              + field.number()
              + options(field)
              + ";");
    }
    if (message instanceof OneofType) {
      close();
    }
    close();
  }

  private String declaredType(MessageType message, ProtoField field, Set<String> scope) {
    String type = reference(field.codec().type(), scope);
    if (field.codec() instanceof MapField map) {
      return "map<" + map.key().name() + ", " + type + ">";
    }
    if (field.codec() instanceof RepeatedField) {
      return "repeated " + type;
    }
    return ProtoFile.isOptional(message, field) ? "optional " + type : type;
  }

  private static String options(ProtoField field) {
    String pascalCase = Identifiers.pascalCase(field.name());
    if (field.jsonName().equals(field.name().charAt(0) + pascalCase.substring(1))) {
      return ""; // This is the JSON name that protoc derives.
    }
    return " [json_name = \""
        + field.jsonName().replace("\\", "\\\\").replace("\"", "\\\"")
        + "\"]";
  }

  private void enumeration(EnumType type) {
    open("enum " + type.name());
    line(type.unspecifiedName() + " = 0;");
    for (int i = 0; i < type.valueNames().size(); i++) {
      line(type.valueNames().get(i) + " = " + type.number(i) + ";");
    }
    close();
  }

  /**
   * Returns the name of a type, qualified if a method or map entry in the scope would shadow it.
   */
  private String reference(ProtoType type, Set<String> scope) {
    return type instanceof NamedType named && scope.contains(type.name())
        ? "." + file.fullName(named)
        : type.name();
  }

  private void comment(List<String> lines) {
    lines.forEach(each -> line(each.isEmpty() ? "//" : "// " + each));
  }

  private void open(String declaration) {
    line(declaration + " {");
    indent += "  ";
  }

  private void close() {
    indent = indent.substring(2);
    line("}");
  }

  private void line(String content) {
    text.append(indent).append(content).append('\n');
  }
}
