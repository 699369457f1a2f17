package io.actormesh.runtime.codec;

/**
 * A value in a request that the host's version of the operation does not know. It has only names
 * from the contract, because the value itself may be secret.
 *
 * @param path the path within the message or stream element, such as {@code .lines[].discount}
 * @param name the enum constant or subtype at that path, or an empty string if the field is unknown
 */
public record UnknownValue(String path, String name) {

  public static UnknownValue field(String field) {
    return new UnknownValue("." + field, "");
  }

  public static UnknownValue named(String name) {
    return new UnknownValue("", name);
  }

  public UnknownValue inField(String field) {
    return new UnknownValue("." + field + path, name);
  }

  public UnknownValue inElement() {
    return new UnknownValue("[]" + path, name);
  }

  /**
   * Returns the error message.
   *
   * @param request the subject of the message, such as {@code The request}
   * @param host the receiver, such as {@code endpoint n1/0}
   */
  public String describe(String request, String host) {
    String problem =
        name.isEmpty()
            ? " sets the field $" + path + ", which " + host + " does not know and would drop."
            : " has " + name + " at $" + path + ", which " + host + " does not know.";
    return request
        + problem
        + " Deploy a version that knows it to the service's hosts"
        + (name.isEmpty()
            ? ". If the field was renamed, annotate it with @FormerName. If its value may be"
                + " dropped, name it in @JsonIgnoreProperties on its type."
            : ".");
  }
}
