package io.actormesh.membership.kubernetes;

import io.actormesh.membership.MembershipException;
import io.actormesh.runtime.failure.StageFailures;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Creates exceptions for failed Kubernetes API requests, each with a suggested fix. */
final class KubernetesErrors {

  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;

  private KubernetesErrors() {}

  /** Returns the exception for an API server that is down or unreachable. */
  static MembershipException noResponse(URI api, @Nullable Throwable failure) {
    Throwable cause = StageFailures.unwrapOrNull(failure);
    return new MembershipException(
        "No response from the Kubernetes API at " + api + ": " + reason(cause),
        "Check that the API server is running and that network policies allow this pod to reach"
            + " it.");
  }

  private static String reason(@Nullable Throwable cause) {
    if (cause instanceof HttpTimeoutException || cause instanceof TimeoutException) {
      return "timed out";
    }
    String message = cause instanceof IOException ? cause.getMessage() : String.valueOf(cause);
    // The exception for a refused connection has no message.
    return Objects.requireNonNullElse(
        message, cause instanceof ConnectException ? "connection refused" : String.valueOf(cause));
  }

  /** Returns the exception for an error response from the API server. */
  static MembershipException errorResponse(
      int status, String message, String resource, String namespace) {
    String detail = message.isEmpty() ? "" : ": " + message;
    return switch (status) {
      case UNAUTHORIZED ->
          new MembershipException(
              "The Kubernetes API rejected this pod's service account token (401)" + detail,
              "Check that the pod's service account exists. If the account was deleted, recreate"
                  + " the pod.");
      case FORBIDDEN ->
          new MembershipException(
              "This pod's service account is not allowed to list " + resource + " (403)" + detail,
              "Grant the service account a Role with the list verb for "
                  + resource
                  + " in namespace "
                  + namespace
                  + ", and a RoleBinding, as in deploy/kubernetes/access.yaml.");
      default ->
          new MembershipException(
              "The Kubernetes API responded with status " + status + detail,
              "Check the API server's log. The node will retry.");
    };
  }

  /** Returns the exception for a failed request for the Lease of a mesh. */
  static MembershipException leaseError(
      int status, String message, String lease, String namespace) {
    return status != FORBIDDEN
        ? errorResponse(status, message, "leases", namespace)
        : new MembershipException(
            "This pod's service account is not allowed to use the Lease "
                + lease
                + " (403): "
                + message,
            "Grant it the verb create for leases, and get and update for this Lease, in namespace "
                + namespace
                + ", as in deploy/kubernetes/access.yaml.");
  }

  static MembershipException ownPodNotFound(List<String> names) {
    return new MembershipException(
        "The pods of this mesh have the label "
            + Pod.MESH_LABEL
            + ", but none of them has this node's name or host name "
            + names,
        "Set MESH_NODE to the pod's metadata.name. If the discovery does not select this pod, set"
            + " actormesh.discovery.forms-new = off.");
  }

  static MembershipException ownPodNotRunning(String name) {
    return new MembershipException(
        "The Kubernetes API does not show the container of pod " + name + " as running yet",
        "If this lasts, check that the kubelet of its worker node reaches the API server.");
  }

  static MembershipException unreadableFile(String description, Path file, String problem) {
    return new MembershipException(
        "Failed to read the " + description + " from " + file + ": " + problem,
        "Kubernetes mounts this file with the service account; keep automountServiceAccountToken"
            + " enabled.");
  }

  /** Returns the exception for a label selector that matches no pod, not even the current pod. */
  static MembershipException noMatchingPods(String selector, String namespace) {
    return new MembershipException(
        "No pod in namespace "
            + namespace
            + " matches the label selector '"
            + selector
            + "', not even this pod",
        "Set actormesh.discovery.name or discovery.kubernetes.pod-label-selector to match the"
            + " labels of the pods.");
  }

  static MembershipException noUsablePods(String selector, List<String> pods) {
    return new MembershipException(
        "None of the pods that match the label selector '"
            + selector
            + "' can be contacted: "
            + pods,
        "A pod is discovered only when it is running and has a container port with the name in"
            + " actormesh.discovery.port-name.");
  }
}
