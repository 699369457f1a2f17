import "./app.css";
import { type ComponentChildren, render } from "preact";
import { useEffect, useErrorBoundary, useRef } from "preact/hooks";
import { Check } from "./check";
import { Consumer } from "./consumer";
import { Consumers } from "./consumers";
import { Failures } from "./failures";
import { duration } from "./format";
import { type Live, useLive } from "./live";
import { MissingMajority } from "./majority";
import { Nodes } from "./nodes";
import { Overview } from "./overview";
import { Empty, Loaded, State } from "./parts";
import { useRoute } from "./route";
import { Service } from "./service";
import { nodeStatuses, withNodeNames } from "./status";
import { TokenDialog } from "./token";
import type { NodeEvent, Nodes as NodesPage } from "./types";
import { Workflow } from "./workflow";
import { WorkflowInstance } from "./workflow-instance";
import { Workflows } from "./workflows";

const PAGES = [
  { path: "", name: "Overview" },
  { path: "nodes", name: "Nodes" },
  { path: "failures", name: "Failures" },
  { path: "consumers", name: "Consumers" },
  { path: "workflows", name: "Workflows" },
  { path: "check", name: "Check" },
];

function App() {
  const route = useRoute().path;
  const nodes = useLive<NodesPage>("nodes?scope=local");
  const timeline = useLive<{ events: NodeEvent[] }>("timeline", 2000);
  const events = withNodeNames(timeline.data?.events ?? []);
  const main = useRef<HTMLElement>(null);
  const mounted = useRef(false);
  const title = route[2] ?? route[1] ?? PAGES.find((page) => page.path === route[0])?.name ?? "";
  useEffect(() => {
    document.title = `${title} · Actormesh`;
    if (mounted.current) {
      // The focused element may have been removed, and screen readers should start at the top of the new page.
      main.current?.focus({ preventScroll: true });
      scrollTo(0, 0);
    }
    mounted.current = true;
  }, [title]);
  return (
    <>
      <a class="skip" href="#main" onClick={(event) => (event.preventDefault(), main.current?.focus())}>
        Skip to content
      </a>
      <header class="bar">
        <a class="brand" href="#/">
          <img src="icon.svg" alt="" width="22" height="22" />
          Actormesh
        </a>
        <nav aria-label="Pages">
          {PAGES.map((page) => (
            <a href={`#/${page.path}`} aria-current={isCurrentPage(route, page.path) ? "page" : undefined}>
              {page.name}
            </a>
          ))}
        </nav>
        <Connection live={nodes} />
      </header>
      <main ref={main} id="main" tabIndex={-1}>
        <MissingMajority nodes={nodes.data?.nodes ?? []} />
        <Loaded live={nodes}>
          {({ nodes: members }) => (
            <Boundary key={JSON.stringify(route)}>
              <Page route={route} nodes={nodeStatuses(members, events)} events={events} />
            </Boundary>
          )}
        </Loaded>
      </main>
      <TokenDialog />
    </>
  );
}

function isCurrentPage(route: string[], path: string): boolean {
  return route[0] === path || (path === "" && route[0] === "services");
}

/** Replaces a page that fails to render, whose elements would otherwise remain on later pages. */
function Boundary({ children }: { children: ComponentChildren }) {
  const [error] = useErrorBoundary(console.error);
  return <>{error ? <Empty title="The page could not be shown">{String(error)}</Empty> : children}</>;
}

function Page(props: { route: string[]; nodes: ReturnType<typeof nodeStatuses>; events: NodeEvent[] }) {
  const [page, name, id] = props.route;
  // The browser would resolve these names in the path of a request, and so load another resource.
  switch (name === "." || name === ".." ? undefined : page) {
    case "":
      return <Overview nodes={props.nodes} />;
    case "services":
      return name ? <Service key={name} name={name} /> : <NotFound />;
    case "nodes":
      return <Nodes nodes={props.nodes} events={props.events} />;
    case "failures":
      return <Failures />;
    case "consumers":
      return name ? <Consumer key={name} name={name} /> : <Consumers />;
    case "workflows":
      if (name && id) {
        return <WorkflowInstance key={`${name}/${id}`} name={name} id={id} />;
      }
      return name ? <Workflow key={name} name={name} /> : <Workflows />;
    case "check":
      return <Check />;
    default:
      return <NotFound />;
  }
}

function NotFound() {
  return (
    <Empty title="Page not found">
      <a href="#/">Go to the overview</a>
    </Empty>
  );
}

/** Shows which node serves the data and whether that node is still responding. */
function Connection({ live }: { live: Live<NodesPage> }) {
  const self = live.data?.nodes.find((node) => node.self)?.name;
  return (
    <div class="connection">
      {live.failure?.denied ? (
        <State tone="warn">token required</State>
      ) : live.failure ? (
        <State tone="bad">{live.at ? `no response for ${duration(Date.now() - live.at)}` : "no response"}</State>
      ) : (
        <State tone={self ? "good" : "idle"}>{self ? `connected to ${self}` : "connecting"}</State>
      )}
    </div>
  );
}

render(<App />, document.getElementById("app")!);
