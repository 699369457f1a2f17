package com.example.hello;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
@MeshTest(nodes = 3, config = "actormesh.services.default.deadline = 30 s")
class HotelTest {
  @EachNode
  static void node(MeshNodeBuilder node) {
    Application.node(node);
  }

  @Test
  void repeatedCheckInCountsOnce(MeshCluster mesh) {
    assertThat(checkIn(mesh, "Ann", "first")).isEqualTo(new Reception.Welcome("Hello, Ann!", 1));
    assertThat(checkIn(mesh, "Ann", "first").visits()).isEqualTo(1);
    assertThat(checkIn(mesh, "Ann", "second").visits()).isEqualTo(2);
  }

  @Test
  void unknownGuestIsNotFound(MeshCluster mesh) throws Exception {
    var response = send(HttpRequest.newBuilder(mesh.uri("/guests/Nobody")));

    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.body()).contains("Unknown guest: Nobody");
  }

  @Test
  void streamsInvitations(MeshCluster mesh) throws Exception {
    var request =
        HttpRequest.newBuilder(mesh.uri("/invitations/invite"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"names\":[\"Ann\",\"Bo\"]}"));

    assertThat(send(request).body()).containsSubsequence("Hello, Ann!", "Hello, Bo!");
  }

  @Test
  void visitsSurviveCrash(MeshCluster mesh) {
    List<String> names = List.of("Bo", "Cy", "Di", "Ed", "Flo", "Gus");
    names.forEach(name -> checkIn(mesh, name, "before"));

    mesh.kill(mesh.node(1));
    mesh.awaitMembers(2);

    names.forEach(name -> assertThat(checkIn(mesh, name, "after").visits()).isEqualTo(2));
  }

  private static Reception.Welcome checkIn(MeshCluster mesh, String name, String key) {
    return mesh.client(Reception.CONTRACT)
        .withIdempotencyKey(key)
        .ask(Reception.CheckIn::new, name, 1)
        .join();
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
  }
}
