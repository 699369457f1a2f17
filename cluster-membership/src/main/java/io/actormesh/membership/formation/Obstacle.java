package io.actormesh.membership.formation;

/**
 * A reason why this node does not join a mesh that it has reached.
 *
 * @param problem a clause
 * @param fix one or more sentences
 */
record Obstacle(String problem, String fix) {

  String describe() {
    return "This node does not join the mesh, because " + problem + ". " + fix;
  }
}
