import { Graph as DagreGraph, layout } from "@dagrejs/dagre";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { failureRate, latency, rate, share } from "./format";
import { ShortenedName } from "./parts";
import type { Calls, Instance, ServiceTraffic, Traffic } from "./types";

const CARD_WIDTH = 184;
/** The height of a card without its instances: three lines of text, the padding and the border. */
const HEADER_HEIGHT = 81;
const ROW_HEIGHT = 22;
/** The card size in a compact layout. On a phone, three cards fit side by side. */
const SMALL_CARD = { width: 106, height: 96 };
const CALLER = { width: 140, height: 40 };
/** The size and position of the rate label on an edge. */
const LABEL = { width: 48, height: 18, labelpos: "c" };
const MARGIN = 10;
const MAX_INSTANCES = 6;
/** The scale below which a more compact layout is tried. */
const READABLE_SCALE = 0.85;
/** The scale below which the graph scrolls. */
const MIN_SCALE = 0.6;
const PHONE_WIDTH = 560;

const CALLERS: Record<string, string> = { http: "HTTP clients", nodes: "Application code" };

interface Box {
  id: string;
  x: number;
  y: number;
  width: number;
  height: number;
}

interface Point {
  x: number;
  y: number;
}

interface Line {
  from: string;
  to: string;
  path: string;
  x: number;
  y: number;
}

interface Layout {
  small: boolean;
  width: number;
  height: number;
  boxes: Map<string, Box>;
  lines: Line[];
}

/** The call graph, in the first layout that fits. Services that have neither made nor received a call are listed below it. */
export function Graph({ traffic, downNodes }: { traffic: Traffic; downNodes: Set<string> }) {
  const container = useRef<HTMLDivElement>(null);
  const [availableWidth, setAvailableWidth] = useState(0);
  useEffect(() => {
    const size = new ResizeObserver(([entry]) => setAvailableWidth(entry!.contentRect.width));
    size.observe(container.current!);
    return () => size.disconnect();
  }, []);
  const shape = layoutKey(traffic);
  const layouts = useMemo(
    () => [computeLayout(shape, false, false), computeLayout(shape, true, false), computeLayout(shape, true, true), computeLayout(shape, false, true)],
    [shape],
  ).filter((each) => each.small || availableWidth >= PHONE_WIDTH);
  const drawing = layouts.find((each) => each.width * READABLE_SCALE <= availableWidth) ?? layouts.sort((a, b) => a.width - b.width)[0]!;
  const scale = Math.max(MIN_SCALE, Math.min(1, availableWidth / drawing.width));
  const services = new Map(traffic.services.map((service) => [service.name, service]));
  const calls = new Map(traffic.edges.map((edge) => [`${edge.from} ${edge.to}`, edge.calls]));
  return (
    <div ref={container} class={drawing.small ? "graph small" : "graph"} tabIndex={0} role="group" aria-label="Services and the calls between them">
      {availableWidth > 0 && drawing.boxes.size > 0 && (
        <div class="sheet" style={pixels({ width: drawing.width * scale, height: drawing.height * scale })}>
          <div class="drawing" style={{ ...pixels({ width: drawing.width, height: drawing.height }), transform: `scale(${scale})` }}>
            <svg width={drawing.width} height={drawing.height} aria-hidden="true">
              {drawing.lines.map((line) => (
                <path d={line.path} class={`edge ${tone(calls.get(`${line.from} ${line.to}`))}`} />
              ))}
            </svg>
            {drawing.lines.map((line) => (
              <EdgeLabel line={line} calls={calls.get(`${line.from} ${line.to}`)} />
            ))}
            {[...drawing.boxes.values()].map((box) => (
              <Card box={box} service={services.get(box.id.replace(/^service:/, ""))} downNodes={downNodes} />
            ))}
          </div>
        </div>
      )}
      <div class="unconnected">
        {traffic.services
          .filter(({ name }) => !drawing.boxes.has(`service:${name}`))
          .map((service) => (
            <Card box={{ id: service.name, x: 0, y: 0, ...cardSize(service.places.length, drawing.small) }} service={service} downNodes={downNodes} />
          ))}
      </div>
    </div>
  );
}

function cardSize(places: number, small: boolean) {
  return small ? { ...SMALL_CARD } : { width: CARD_WIDTH, height: HEADER_HEIGHT + Math.min(places, MAX_INSTANCES + 1) * ROW_HEIGHT };
}

function Card({ box, service, downNodes }: { box: Box; service?: ServiceTraffic; downNodes: Set<string> }) {
  const style = pixels({ left: box.x, top: box.y, width: box.width, height: box.height });
  if (!service) {
    return (
      <div class="card caller" style={style}>
        <span title={caller(box.id)}>{caller(box.id)}</span>
      </div>
    );
  }
  const places = [...service.places].sort(byName).slice(0, MAX_INSTANCES);
  const more = service.places.length - places.length;
  return (
    <a class={`card ${health(service)}`} style={style} href={`#/services/${encodeURIComponent(service.name)}`}>
      <strong title={service.name}>{service.name}</strong>
      <span class="figures">
        <span>{rate(service.calls.callsPerSecond)}/s</span>{" "}
        <span>
          <span class="hidden">99th percentile </span>
          {latency(service.calls.p99Micros)}
        </span>
      </span>
      <span class={failureRate(service.calls) > 0 ? "failed fails" : "failed quiet"}>
        {service.calls.callsPerSecond > 0 ? `${share(failureRate(service.calls), service.calls.callsPerSecond)} failed` : "idle for 10 s"}
      </span>
      <span class="places">
        {places.map((instance) => (
          <span class={instanceTone(instance, downNodes)} title={instance.excluded}>
            <ShortenedName text={instance.endpoint} />
            {instance.excluded && <span class="hidden"> excluded</span>}
          </span>
        ))}
        {more > 0 && <span>and {more} more</span>}
      </span>
    </a>
  );
}

function EdgeLabel({ line, calls }: { line: Line; calls?: Calls }) {
  if (!calls || calls.callsPerSecond === 0) {
    return null;
  }
  return (
    <span class={`edge-label ${tone(calls)}`} style={pixels({ left: line.x, top: line.y })}>
      <span class="hidden">
        {caller(line.from)} to {line.to}:{" "}
      </span>
      {rate(calls.callsPerSecond)}/s
    </span>
  );
}

function caller(id: string): string {
  return CALLERS[id] ?? id.replace(/^\w+:/, "");
}

function pixels(lengths: Record<string, number>): Record<string, string> {
  return Object.fromEntries(Object.entries(lengths).map(([name, length]) => [name, `${length}px`]));
}

function byName(a: Instance, b: Instance): number {
  return a.endpoint.localeCompare(b.endpoint, "en", { numeric: true });
}

/** Returns a key that contains all inputs of the layout. The layout is recomputed only when the key changes. */
function layoutKey(traffic: Traffic): string {
  return JSON.stringify([
    traffic.services.map((service) => [service.name, service.places.length]).sort(),
    traffic.edges.map((edge) => [edge.from, edge.to]).sort(),
  ]);
}

function computeLayout(shape: string, vertical: boolean, small: boolean): Layout {
  const [services, edges] = JSON.parse(shape) as [[string, number][], [string, string][]];
  const graph = new DagreGraph();
  graph.setGraph({ rankdir: vertical ? "TB" : "LR", nodesep: small ? 10 : 20, edgesep: 8, ranksep: vertical || small ? 30 : 44 });
  graph.setDefaultEdgeLabel(() => ({ ...LABEL }));
  for (const [name, places] of services) {
    graph.setNode(`service:${name}`, cardSize(places, small));
  }
  for (const [from, to] of edges) {
    const target = `service:${to}`;
    if (!graph.hasNode(target) || from === target) {
      continue;
    }
    if (!graph.hasNode(from)) {
      graph.setNode(from, { ...CALLER });
    }
    graph.setEdge(from, target);
  }
  graph.nodes().forEach((id: string) => graph.nodeEdges(id)?.length || graph.removeNode(id));
  layout(graph);
  return { small, ...readLayout(graph, vertical) };
}

function readLayout(graph: InstanceType<typeof DagreGraph>, vertical: boolean): Omit<Layout, "small"> {
  const boxes = new Map<string, Box>();
  for (const id of graph.nodes()) {
    const { x, y, width, height } = graph.node(id) as Box;
    boxes.set(id, { id, x: x - width / 2, y: y - height / 2, width, height });
  }
  const routes = graph.edges().map(({ v, w }: { v: string; w: string }) => {
    const { points, x, y } = graph.edge({ v, w }) as Point & { points: Point[] };
    const ends = [port(boxes.get(v)!, vertical, 1), port(boxes.get(w)!, vertical, 0)] as const;
    return { from: v, to: w, label: { x, y }, points: [ends[0], ...points.slice(1, -1), ends[1]] };
  });
  // The layout reserves space only for boxes and labels. Long edges are routed around them, so the bounds
  // must also include the bend points.
  const labels = routes.map(({ label }) => label);
  const bends = routes.flatMap((route) => route.points);
  const [left, width] = extent(
    [...boxes.values()].map((box) => [box.x, box.width]),
    [...bends.map((point) => point.x), ...labels.flatMap(({ x }) => [x - LABEL.width / 2, x + LABEL.width / 2])],
  );
  const [top, height] = extent([...boxes.values()].map((box) => [box.y, box.height]), bends.map((point) => point.y));
  const translate = <T extends Point>(item: T): T => ({ ...item, x: item.x - left, y: item.y - top });
  return {
    width,
    height,
    boxes: new Map([...boxes].map(([id, box]) => [id, translate(box)])),
    lines: routes.map(({ from, to, label, points }) => ({
      from,
      to: to.replace(/^service:/, ""),
      path: curve(points.map(translate), vertical),
      ...translate(label),
    })),
  };
}

/** Returns the start and length of the drawing along one axis, including the margin. */
function extent(boxes: [number, number][], bends: number[]): [number, number] {
  const start = Math.min(...boxes.map(([from]) => from), ...bends) - MARGIN;
  const end = Math.max(...boxes.map(([from, length]) => from + length), ...bends) + MARGIN;
  return [start, end - start];
}

/** Returns the point at which edges leave (side 1) or enter (side 0) a box: the middle of that side. */
function port({ x, y, width, height }: Box, vertical: boolean, side: 0 | 1): Point {
  return vertical ? { x: x + width / 2, y: y + side * height } : { x: x + side * width, y: y + height / 2 };
}

/**
 * Returns a smooth SVG path through the points. At each point, the path is parallel to the layout direction, so that it
 * bends between the layers of the graph instead of behind a box.
 */
function curve(points: Point[], vertical: boolean): string {
  const [first, ...rest] = points;
  let last = first!;
  const parts = rest.map((point) => {
    const half = vertical ? (last.y + point.y) / 2 : (last.x + point.x) / 2;
    const turns = vertical ? `${last.x},${half} ${point.x},${half}` : `${half},${last.y} ${half},${point.y}`;
    last = point;
    return `C${turns} ${point.x},${point.y}`;
  });
  return `M${first!.x},${first!.y}${parts.join("")}`;
}

function tone(calls?: Calls): string {
  if (!calls || calls.callsPerSecond === 0) {
    return "still";
  }
  const part = failureRate(calls) / calls.callsPerSecond;
  return part > 0.05 ? "bad" : part > 0 ? "warn" : "good";
}

function health(service: ServiceTraffic): string {
  const calls = tone(service.calls);
  if (service.ready === 0 || calls === "bad") {
    return "bad";
  }
  return service.ready < service.instances || service.panic || calls === "warn" ? "warn" : "good";
}

function instanceTone(instance: Instance, downNodes: Set<string>): string {
  return downNodes.has(instance.node) ? "bad" : instance.excluded ? "warn" : "good";
}
