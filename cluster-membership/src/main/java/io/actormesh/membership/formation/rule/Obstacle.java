package io.actormesh.membership.formation.rule;

/**
 * A reason why this node does not join a mesh that it has reached.
 *
 * @param problem a clause
 * @param fix one or more sentences
 */
public record Obstacle(String problem, String fix) {

  public String describe() {
    return "This node does not join the mesh, because " + problem + ". " + fix;
  }
}
