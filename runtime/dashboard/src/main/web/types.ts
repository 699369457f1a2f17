/** The response types of the admin API, limited to the fields that the dashboard uses. */

export interface Calls {
  calls: number;
  failed: number;
  failures: Record<string, number>;
  inFlight: number;
  callsPerSecond: number;
  /** The rate of failed calls, including rejected calls. */
  failuresPerSecond: number;
  /** The rate of calls that the service deliberately rejected. */
  rejectedPerSecond: number;
  p50Micros: number | null;
  p99Micros: number | null;
}

export interface MeshNode {
  name: string;
  address: string;
  incarnation: string;
  zone: string;
  version: string;
  labels: Record<string, string>;
  state: string;
  member: string;
  why: string;
  since: string;
  reachable: boolean;
  lostBy: string[];
  self: boolean;
  links: { peer: string; state: string; connects: number; disconnects: number }[] | null;
  warnings: { check: string; reason: string }[] | null;
}

export interface Nodes {
  nodes: MeshNode[];
  missing: string[];
}

export interface ServiceSummary {
  name: string;
  nodes: number;
  instances: number;
  ready: number;
  panic: boolean;
}

export interface Vertex {
  id: string;
  kind: "node" | "service" | "instance" | "caller";
  name: string;
  node: string;
  service: string;
}

export interface Edge {
  from: string;
  node: string;
  to: string;
  calls: Calls;
}

export interface Graph {
  vertices: Vertex[];
  edges: Edge[];
  missing: string[];
}

export interface Hosted {
  queued: number;
  queueAgeMicros: number;
  inProgress: number;
  errors: number;
  restarts: number;
  refusals: Record<string, number>;
  overloadLevel: number;
  actors: number;
  limits: Record<string, number>;
  endedPerSecond: number;
  serviceTimeP99Micros: number | null;
}

export interface Keys {
  field: string;
  partitions: number;
  nodes: { endpoint: string; partitions: number; hosted: Hosted | null }[];
  unplaced: string;
  key: { key: string; endpoint: string; because: string } | null;
}

export interface Endpoint {
  endpoint: string;
  node: string;
  zone: string;
  version: string;
  labels: Record<string, string>;
  state: string;
  weight: number;
  health: string;
  excluded: string;
  since: string;
  inFlight: number;
  calls: Calls;
  hosted: Hosted | null;
}

export interface Limit {
  node: string;
  limit: string;
  value: number;
  inFlight: number;
  refused: Record<string, number>;
  spared: Record<string, number>;
}

export interface Quota {
  node: string;
  name: string;
  key: string;
  rate: number;
  share: number;
  keys: number;
  admitted: number;
  refused: number;
}

export interface Service {
  name: string;
  panic: boolean;
  limits: Limit[];
  endpoints: Endpoint[];
  calls: Calls;
  operations: Record<string, Calls>;
  quotas: Quota[];
  missing: string[];
}

export interface PolicyValue {
  value: unknown;
  level: string;
  origin: string;
}

export interface Policy {
  service: string;
  revision: number;
  values: Record<string, PolicyValue>;
  operations: Record<string, Record<string, PolicyValue>>;
}

export interface Revision {
  revision: number;
  author: string;
  at: string;
  settings: string;
}

export interface Difference {
  service: string;
  key: string;
  now: unknown;
  then: unknown;
  /** The nodes on which the policy change would alter this setting. */
  nodes: string[];
}

export interface Preview {
  problems: string[];
  warnings: string[];
  differences: Difference[];
  /** The nodes that did not validate the change, each with the reason. */
  missing: Record<string, string>;
}

export interface Applied {
  revision: number;
  applied: string;
  /** The nodes that have not yet applied the revision, each with the reason. */
  missing: Record<string, string>;
}

export interface Instance {
  endpoint: string;
  node: string;
  version: string;
  excluded: string;
}

export interface ServiceTraffic extends ServiceSummary {
  calls: Calls;
  places: Instance[];
}

export interface Traffic {
  services: ServiceTraffic[];
  edges: { from: string; to: string; calls: Calls }[];
  calls: Calls;
  missing: string[];
}

export interface NodeEvent {
  at: string;
  node: string;
  address: string;
  incarnation: string;
  state: "joining" | "ready" | "draining" | "unreachable" | "left" | "lost";
}

export interface Failure {
  node: string;
  millisAgo: number;
  caller: string;
  service: string;
  operation: string;
  code: string;
  message: string;
  fix: string;
  started: string;
  elapsedMicros: number;
  traceId: string;
  attempts: string[];
  because: string;
  candidates: string[];
  alike: number;
}

export interface Consumer {
  name: string;
  service: string;
  pendingEvents: number;
  oldestPendingMs: number;
  failingKeys: number;
  runningOn: string[];
  missingOn: string[];
  paused?: boolean;
}

export interface Consumers {
  consumers: Consumer[];
  /** The nodes that failed to list their consumers, each with the reason. */
  missing: Record<string, string>;
}

export interface FailingKey {
  key: string;
  sequenceNumber: number;
  attempts: number;
  nextAttempt: string;
  error: string;
}

export interface ConsumerDetails extends Consumer {
  failures: FailingKey[];
  /** The cursor of the next page, or an empty string on the last page. */
  next: string;
}
