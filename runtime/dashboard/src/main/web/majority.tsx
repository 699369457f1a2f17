import type { MeshNode } from "./types";

/** The banner that every page shows while the node that serves the dashboard has no majority. */
export function MissingMajority({ nodes }: { nodes: MeshNode[] }) {
  const warning = nodes.find((node) => node.self)?.warnings?.find(({ check }) => check === "majority");
  if (!warning) {
    return null;
  }
  return (
    <div class="notice bad" role="alert">
      <strong>No majority: singletons, entities, consumers, topics and policy changes are unavailable.</strong> Stateless services, the
      ingress and proxy routes keep working.
      <div>{warning.reason}</div>
      <div>
        Restart the missing nodes or repair the network. If they have stopped permanently, run <code>meshctl lost</code>.
      </div>
    </div>
  );
}
