import { useState } from "preact/hooks";
import { Confirmation } from "./confirmation";
import { ago, clock, duration } from "./format";
import { useLive } from "./live";
import { Empty, Panel, ShortenedName, State, Table, type Tone, Warnings } from "./parts";
import type { NodeStatus } from "./status";
import type { MeshNode, NodeEvent, Nodes as NodesPage } from "./types";

const TONES: Record<NodeEvent["state"], Tone> = {
  joining: "idle",
  ready: "good",
  draining: "warn",
  unreachable: "bad",
  left: "idle",
  lost: "bad",
};

/** The page that lists the current and former members of the mesh and a timeline of their state changes. */
export function Nodes({ nodes, events }: { nodes: NodeStatus[]; events: NodeEvent[] }) {
  const stats = useLive<NodesPage>("nodes", 3000);
  const [nodeToDrain, setNodeToDrain] = useState<NodeStatus | null>(null);
  const members = new Set(nodes.filter((node) => node.node).map((node) => node.name));
  const statsByAddress = new Map(stats.data?.nodes.map((node) => [node.address, node]));
  // A guest at a new address has the name of the dead member that it will replace.
  const rowId = (node: NodeStatus) =>
    nodes.some((other) => other !== node && other.name === node.name) ? `${node.name} ${node.address}` : node.name;
  return (
    <>
      <h1>Nodes</h1>
      <Warnings of={stats.data} />
      <Panel title="Members">
        <Table
          label="Nodes"
          rows={nodes}
          id={rowId}
          tone={(node) => (node.tone === "bad" ? "bad" : undefined)}
          columns={[
            { name: "Node", cell: (node) => <Name node={node} /> },
            { name: "State", cell: (node) => <StateWithReason node={node} /> },
            { name: "Since", cell: (node) => <time dateTime={node.since}>{ago(node.since)}</time> },
            { name: "Zone", cell: (node) => node.node?.zone || "–" },
            { name: "Version", cell: (node) => node.node?.version || "–" },
            { name: "Links", cell: (node) => links(statsByAddress.get(node.address), members) },
            { name: "Warnings", cell: (node) => <NodeWarnings node={statsByAddress.get(node.address)} /> },
            {
              name: "",
              numeric: true,
              cell: (node) =>
                node.tone === "good" && (
                  <button class="small" onClick={() => setNodeToDrain(node)} aria-label={`Drain ${node.name}`}>
                    Drain
                  </button>
                ),
            },
          ]}
        />
      </Panel>
      <Panel title="Timeline" note="as observed by this node">
        <Timeline events={events} />
      </Panel>
      {nodeToDrain && (
        <Confirmation
          title={`Drain ${nodeToDrain.name}?`}
          text="The node stops accepting calls, completes the calls in flight, and leaves the mesh. Its process then exits."
          action={`Drain ${nodeToDrain.name}`}
          path={`nodes/${encodeURIComponent(nodeToDrain.address)}/drain`}
          onClose={() => setNodeToDrain(null)}
        />
      )}
    </>
  );
}

function Name({ node }: { node: NodeStatus }) {
  return (
    <>
      <strong>{node.name}</strong> <span class="quiet address">{node.address}</span>
    </>
  );
}

function StateWithReason({ node }: { node: NodeStatus }) {
  return (
    <>
      <State tone={node.tone}>{node.label}</State>
      {node.reason && node.reason !== node.label && <span class="why">{node.reason}</span>}
    </>
  );
}

/** Summarizes a node's links to current members. Links to former members are expected to be closed and are ignored. */
function links(node: MeshNode | undefined, members: Set<string>): string {
  if (!node?.links) {
    return "–";
  }
  const memberLinks = node.links.filter((link) => members.has(link.peer));
  const open = memberLinks.filter((link) => link.state === "UP").length;
  return `${open} of ${memberLinks.length} up`;
}

function NodeWarnings({ node }: { node?: MeshNode }) {
  if (!node?.warnings?.length) {
    return <>–</>;
  }
  return (
    <ul class="warnings">
      {node.warnings.map((warning) => (
        <li>{warning.reason}</li>
      ))}
    </ul>
  );
}

function Timeline({ events }: { events: NodeEvent[] }) {
  if (events.length === 0) {
    return <Empty title="No events yet" />;
  }
  const now = Date.now();
  const first = Date.parse(events[0]!.at);
  const start = Math.max(first, now - 60 * 60_000);
  const lanes = new Map<string, NodeEvent[]>();
  events.forEach((event) => lanes.set(event.node, [...(lanes.get(event.node) ?? []), event]));
  return (
    <>
      <div class="lanes" aria-hidden="true">
        {[...lanes].sort().map(([node, nodeEvents]) => (
          <div class="lane">
            <ShortenedName text={node} />
            <div>
              {nodeEvents.map((event, index) => {
                const from = Math.max(start, Date.parse(event.at));
                const to = nodeEvents[index + 1] ? Date.parse(nodeEvents[index + 1]!.at) : now;
                const percent = (time: number) => `${(100 * time) / Math.max(1, now - start)}%`;
                return to <= start ? null : (
                  <i class={`${TONES[event.state]} ${event.state}`} style={{ left: percent(from - start), width: percent(to - from) }} />
                );
              })}
            </div>
          </div>
        ))}
        <div class="lane scale">
          <span />
          <div>
            <span>{duration(now - start)} ago</span>
            <span>now</span>
          </div>
        </div>
      </div>
      <ol class="events" reversed>
        {[...events]
          .reverse()
          .slice(0, 50)
          .map((event) => (
            <li>
              <time dateTime={event.at}>{clock(event.at)}</time>
              <strong>{event.node}</strong>
              <State tone={TONES[event.state]}>{event.state}</State>
            </li>
          ))}
      </ol>
    </>
  );
}
