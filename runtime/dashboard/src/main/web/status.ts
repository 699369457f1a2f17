import type { Tone } from "./parts";
import type { MeshNode, NodeEvent } from "./types";

/** How long a node remains listed after it has left the mesh. */
const RETENTION_MILLIS = 10 * 60_000;

/** The display status of a current or former member: a short label and a reason. */
export interface NodeStatus {
  name: string;
  address: string;
  tone: Tone;
  label: string;
  reason: string;
  since: string;
  node?: MeshNode;
}

/** Fills in node names from later events. Until a node has announced its name, its events contain only its address. */
export function withNodeNames(events: NodeEvent[]): NodeEvent[] {
  const names = new Map(events.filter((event) => event.node !== event.address).map((event) => [event.address, event.node]));
  return events.map((event) => ({ ...event, node: names.get(event.address) ?? event.node }));
}

/** Returns the status of all current members and of the nodes that left recently, sorted by name. */
export function nodeStatuses(nodes: MeshNode[], events: NodeEvent[]): NodeStatus[] {
  const members = nodes.map(memberStatus);
  const memberNames = new Set(nodes.map((node) => node.name));
  const formerMembers = new Map<string, NodeStatus>();
  for (const event of events) {
    formerMembers.delete(event.node);
    const recent = Date.now() - Date.parse(event.at) < RETENTION_MILLIS;
    if (recent && !memberNames.has(event.node) && (event.state === "lost" || event.state === "left")) {
      formerMembers.set(event.node, formerMemberStatus(event));
    }
  }
  return [...members, ...formerMembers.values()].sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}

/** Marks the nodes that did not report statistics as unhealthy, even if no call to them has failed. */
export function markUnresponsive(missing: string[], nodes: NodeStatus[]): NodeStatus[] {
  return nodes.map((node) =>
    node.tone === "good" && missing.includes(node.name)
      ? { ...node, tone: "bad", label: "unresponsive", reason: "the node does not report statistics" }
      : node,
  );
}

function memberStatus(node: MeshNode): NodeStatus {
  const { name, address, since } = node;
  const reason = node.lostBy.length > 0 ? `${node.lostBy.join(", ")} lost contact with this node` : node.why;
  const status = (tone: Tone, label: string): NodeStatus => ({ name, address, tone, label, reason, since, node });
  if (!node.reachable || node.lostBy.length > 0 || node.member === "down") {
    return status("bad", "unreachable");
  }
  if (node.state === "DRAINING" || node.why === "leaving") {
    return status("warn", "draining");
  }
  if (node.member === "guest" && node.why === "") {
    return { ...status("good", "ready"), reason: "guest: serves stateless calls only" };
  }
  return node.why === "" ? status("good", "ready") : status("idle", "joining");
}

function formerMemberStatus(event: NodeEvent): NodeStatus {
  const lost = event.state === "lost";
  return {
    name: event.node,
    address: event.address,
    tone: lost ? "bad" : "idle",
    label: event.state,
    reason: lost ? "the node left without draining" : "the node drained and left",
    since: event.at,
  };
}
