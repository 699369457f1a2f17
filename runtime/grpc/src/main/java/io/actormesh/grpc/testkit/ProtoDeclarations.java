package io.actormesh.grpc.testkit;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The methods, messages and enums of a generated {@code .proto} file, which has one declaration per
 * line.
 */
final class ProtoDeclarations {

  private static final Pattern HEADER =
      Pattern.compile("(package|service|message|enum) ([\\w.]+) ?[;{]");
  private static final Pattern METHOD =
      Pattern.compile("rpc (\\w+) ?\\((stream |)([\\w.]+)\\) returns \\((stream |)([\\w.]+)\\)");
  private static final Pattern FIELD =
      Pattern.compile("(?:optional )?(repeated |map<\\w+, |)(?:([\\w.]+)>? )?(\\w+) = (\\d+)");

  /**
   * A request, response, field or enum value.
   *
   * @param cardinality the text before the type, such as {@code repeated} or {@code stream}
   */
  private record Member(String description, String cardinality, String type) {}

  /** The requests and responses, by the path of their method. */
  private final Map<String, Member> methods = new LinkedHashMap<>();

  /** The members of each message and enum, by their number. */
  private final Map<String, Map<String, Member>> types = new HashMap<>();

  private String packageName = "";
  private String enclosing = "";

  ProtoDeclarations(String text) {
    text.lines().map(line -> line.strip().replaceAll("\\s+", " ")).forEach(this::read);
  }

  private void read(String line) {
    Matcher header = HEADER.matcher(line);
    Matcher method = METHOD.matcher(line);
    Matcher field = FIELD.matcher(line);
    if (header.lookingAt()) {
      enclosing = header.group(2);
      if (header.group(1).equals("package")) {
        packageName = enclosing;
      } else {
        types.put(enclosing, new LinkedHashMap<>());
      }
    } else if (method.lookingAt()) {
      String path = packageName + "." + enclosing + "/" + method.group(1);
      methods.put(
          path + " request", member("The request of " + path, method.group(2), method.group(3)));
      methods.put(
          path + " response", member("The response of " + path, method.group(4), method.group(5)));
    } else if (field.lookingAt()) {
      types
          .computeIfAbsent(enclosing, name -> new LinkedHashMap<>())
          .put(
              field.group(4),
              member(
                  enclosing + "." + field.group(3) + " = " + field.group(4),
                  field.group(1),
                  requireNonNullElse(field.group(2), "")));
    }
  }

  private Member member(String description, String cardinality, String type) {
    return new Member(description, cardinality, type.replace("." + packageName + ".", ""));
  }

  /**
   * Returns a sentence for each declaration that another file lacks. The names of types and fields
   * are not compared, because they are not sent.
   */
  List<String> missingFrom(ProtoDeclarations current) {
    List<String> lost = new ArrayList<>();
    if (methods.isEmpty()) {
      lost.add("The file declares no method (expected: a generated .proto file).");
    }
    compare(methods, current.methods, current, new HashSet<>(), lost);
    return lost;
  }

  private void compare(
      Map<String, Member> before,
      Map<String, Member> after,
      ProtoDeclarations current,
      Set<List<String>> visited,
      List<String> lost) {
    before.forEach(
        (key, old) -> {
          Member now = after.get(key);
          if (now == null) {
            lost.add(old.description() + " no longer exists.");
            return;
          }
          Map<String, Member> oldMembers = types.get(old.type());
          Map<String, Member> newMembers = current.types.get(now.type());
          boolean sameCardinality = old.cardinality().equals(now.cardinality());
          if (sameCardinality && oldMembers != null && newMembers != null) {
            if (visited.add(List.of(old.type(), now.type()))) {
              compare(oldMembers, newMembers, current, visited, lost);
            }
          } else if (!sameCardinality || !old.type().equals(now.type())) {
            lost.add(
                old.description()
                    + " has changed from "
                    + old.cardinality()
                    + old.type()
                    + " to "
                    + now.cardinality()
                    + now.type()
                    + ".");
          }
        });
  }
}
