package io.actormesh.membership.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.membership.MembershipException;
import io.actormesh.membership.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Lease object of a mesh. An annotation lists the processes, and the holder is the last
 * founder. The Lease is never renewed, so that a running mesh needs no API server.
 *
 * @param json the resource, which has no resource version if it does not exist yet
 */
record MeshLease(ObjectNode json) {

  /** A recorded process. The component names are part of the stored format. */
  record Member(NodeId process, String name, String pod, String uid, Pod.@Nullable Owner owner) {}

  /**
   * The annotation.
   *
   * @param lease the UID of the Lease to which the members were written, or null if it is unknown
   */
  private record Content(int format, @Nullable List<Member> members, @Nullable String lease) {}

  private static final String ANNOTATION = "actormesh.io/members";
  private static final String OWNERS = "ownerReferences";
  private static final int FORMAT = 1;

  private static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  static String name(String mesh) {
    return "actormesh-" + mesh;
  }

  static MeshLease absent(String mesh) {
    ObjectNode json =
        JSON.createObjectNode().put("apiVersion", "coordination.k8s.io/v1").put("kind", "Lease");
    json.putObject("metadata")
        .put("name", name(mesh))
        .putObject("labels")
        .put(Pod.MESH_LABEL, mesh);
    return new MeshLease(json);
  }

  boolean exists() {
    return json.path("metadata").has("resourceVersion");
  }

  String uid() {
    return json.at("/metadata/uid").asText();
  }

  Optional<NodeId> founder() {
    return NodeId.parse(json.at("/spec/holderIdentity").asText());
  }

  /**
   * Returns the recorded processes.
   *
   * @throws MembershipException if the annotation is unreadable
   */
  List<Member> members() {
    return Objects.requireNonNull(content().members());
  }

  /**
   * Returns whether the members were written to another Lease, as after the restore of a backup.
   */
  boolean isCopy() {
    String original = content().lease();
    return original != null && !original.equals(uid());
  }

  private Content content() {
    JsonNode text = json.at("/metadata/annotations").path(ANNOTATION);
    if (text.isMissingNode()) {
      return new Content(FORMAT, List.of(), null);
    }
    try {
      Content content = JSON.readValue(text.asText(), Content.class);
      if (content != null && content.format() == FORMAT && content.members() != null) {
        return content;
      }
    } catch (JsonProcessingException e) {
      // The next message has the same fix.
    }
    throw new MembershipException(
        "The annotation "
            + ANNOTATION
            + " of the Lease "
            + json.at("/metadata/name").asText()
            + " does not have format "
            + FORMAT,
        "Upgrade this node. If the annotation was edited, stop all pods of the mesh and delete the Lease.");
  }

  /** Returns the next version, with unchanged owners. */
  MeshLease with(List<Member> members, Optional<NodeId> founder) {
    ObjectNode next = json.deepCopy();
    ObjectNode metadata = next.withObjectProperty("metadata");
    metadata
        .withObjectProperty("annotations")
        .put(
            ANNOTATION,
            JSON.valueToTree(new Content(FORMAT, members, uid().isEmpty() ? null : uid()))
                .toString());
    founder.ifPresent(
        process -> next.withObjectProperty("spec").put("holderIdentity", process.toString()));
    return new MeshLease(next);
  }

  /**
   * Returns this version with the controllers of its pods as owners, so that Kubernetes deletes it
   * with the last application, whose pods may have lost the permission to withdraw. It has no
   * owners if a pod has no controller, because it must outlive that pod.
   *
   * @param account an additional owner of a new Lease. If the API server forbids changes of owners,
   *     it keeps the Lease from being deleted with the ReplicaSet of the first revision.
   */
  MeshLease withOwners(Optional<Pod.Owner> account) {
    List<Member> members = members();
    if (members.isEmpty()) {
      return this;
    }
    ObjectNode next = json.deepCopy();
    ObjectNode metadata = next.withObjectProperty("metadata");
    if (members.stream().anyMatch(member -> member.owner() == null)) {
      metadata.remove(OWNERS);
    } else {
      List<Pod.Owner> owners =
          Stream.concat(
                  members.stream().map(Member::owner).filter(Objects::nonNull).distinct(),
                  account.filter(any -> !exists()).stream())
              .toList();
      metadata.set(OWNERS, JSON.valueToTree(owners));
    }
    return new MeshLease(next);
  }
}
