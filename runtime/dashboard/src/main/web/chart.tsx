import { useEffect, useRef } from "preact/hooks";
import uPlot from "uplot";
import { count, plural, rate, tick } from "./format";
import { useLive } from "./live";
import { LivePanel } from "./parts";
import type { TrafficHistory } from "./types";

const HEIGHT = 130;
const MINUTES = 5;

/** The calls of the last five minutes to one service, or to all services. */
export function TrafficCharts({ service = "" }: { service?: string }) {
  const live = useLive<TrafficHistory>(`traffic/history?service=${encodeURIComponent(service)}`, 2500);
  return (
    <LivePanel title="Last five minutes" live={live}>
      {({ calls, failed, intervals, intervalSeconds }) => {
        const times = intervals.map((_, index) => ((index + 1 - intervals.length) * intervalSeconds) / 60);
        const rates = (field: "calls" | "failed") => intervals.map((interval) => interval[field] / intervalSeconds);
        return (
          <>
            <p class="totals">
              {plural(calls, "call")}, <span class={failed > 0 ? "fails" : undefined}>{count(failed)} failed</span>
            </p>
            <Chart
              data={[times, rates("calls"), rates("failed")]}
              lines={[
                { name: "calls per second", color: "accent" },
                { name: "failed", color: "bad" },
              ]}
              value={rate}
            />
            <Chart
              data={[times, intervals.map((interval) => interval.p99Micros)]}
              lines={[{ name: "99th percentile", color: "violet" }]}
              value={tick}
            />
          </>
        );
      }}
    </LivePanel>
  );
}

interface ChartProps {
  /** The times in minutes relative to now, followed by the values of each line. */
  data: uPlot.AlignedData;
  /** The name and color of each line. The color is the name of a CSS variable. */
  lines: { name: string; color: string }[];
  value: (value: number) => string;
}

function Chart({ data, lines, value }: ChartProps) {
  const container = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | null>(null);
  useEffect(() => {
    const element = container.current!;
    const draw = () => {
      plot.current?.destroy();
      plot.current = new uPlot(options(element, lines, value), plot.current?.data ?? data, element);
    };
    draw();
    const size = new ResizeObserver(() => plot.current?.setSize({ width: element.clientWidth, height: HEIGHT }));
    size.observe(element);
    const colors = matchMedia("(prefers-color-scheme: dark)");
    colors.addEventListener("change", draw);
    return () => {
      size.disconnect();
      colors.removeEventListener("change", draw);
      plot.current?.destroy();
    };
  }, []);
  useEffect(() => plot.current?.setData(data));
  return (
    <figure class="chart">
      <div ref={container} role="img" aria-label={`Chart of ${lines.map((line) => line.name).join(" and ")}`} />
      <figcaption>
        {lines.map((line) => (
          <span class={`key ${line.color}`}>{line.name}</span>
        ))}
      </figcaption>
    </figure>
  );
}

function isolatedPoints(plot: uPlot, series: number): number[] {
  const values = plot.data[series]!;
  return [...values.keys()].filter((at) => values[at] != null && values[at - 1] == null && values[at + 1] == null);
}

function options(element: HTMLElement, lines: ChartProps["lines"], value: ChartProps["value"]): uPlot.Options {
  const style = getComputedStyle(element);
  const color = (name: string) => style.getPropertyValue(`--${name}`).trim();
  const axis = {
    stroke: color("quiet"),
    font: `11px ${style.fontFamily}`,
    ticks: { show: false },
    grid: { stroke: color("line"), width: 1 },
  };
  return {
    width: element.clientWidth,
    height: HEIGHT,
    padding: [8, 14, 0, 0],
    legend: { show: false },
    cursor: { show: false },
    scales: {
      x: { time: false, range: [-MINUTES, 0] },
      y: { range: (_, __, max) => [0, Math.max(1, (max || 0) * 1.15)] },
    },
    axes: [
      {
        ...axis,
        grid: { show: false },
        size: 24,
        incrs: [1],
        space: 30,
        values: (_, splits) => splits.map((at) => (at < 0 ? `${-at} min` : "now")),
      },
      { ...axis, size: 52, space: 32, values: (_, splits) => splits.map(value) },
    ],
    series: [
      {},
      ...lines.map((line, index) => ({
        stroke: color(line.color),
        width: 1.75,
        // A value between two gaps has no line.
        points: { show: false, size: 4, fill: color(line.color), filter: isolatedPoints },
        fill: index === 0 ? `${color(line.color)}1c` : undefined,
      })),
    ],
  };
}
