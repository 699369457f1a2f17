import { useState } from "preact/hooks";
import { Problem } from "./api";
import { Confirmation } from "./confirmation";
import type { Lane } from "./types";

const LABELS = { concurrency: "Concurrency", permits: "Attempts per period", period: "Period in seconds", burst: "Burst" };
type Field = keyof typeof LABELS;

interface LaneLimitsProps {
  lane: Lane;
  path: string;
  onFailure: (failure: Problem) => Promise<Problem>;
  onClose: () => void;
}

/** The limits that a dialog's request replaces. */
export function CurrentLimits({ lane }: { lane: Lane }) {
  return (
    <p class="note">
      The lane now allows {lane.concurrency} in flight, and {lane.rate ? `a rate of ${lane.rate}` : "any rate"}.
    </p>
  );
}

/** A dialog that replaces the limits of a lane. `path` names the lane and the revision that the user saw. */
export function LaneLimits({ lane, path, onFailure, onClose }: LaneLimitsProps) {
  const [values, setValues] = useState({
    concurrency: String(lane.concurrency),
    permits: String(lane.permits ?? ""),
    period: String((lane.periodMs ?? 1000) / 1000),
    burst: String(lane.burst ?? 1),
  });
  const { concurrency, permits, period, burst } = values;
  const rate = permits && `&${new URLSearchParams({ permits, periodMs: String(Math.round(Number(period) * 1000)), burst })}`;
  // A number field would report a mistyped rate as empty, which removes the limit.
  const field = (name: Field, hint = "") => (
    <label>
      {LABELS[name] + hint}
      <input inputMode="decimal" value={values[name]} onInput={(event) => setValues({ ...values, [name]: event.currentTarget.value })} />
    </label>
  );
  // The API names its parameters, and takes the period in milliseconds.
  const withLabel = (failure: Problem) => {
    const [, name, expected] = /^(concurrency|permits|period|burst)(?:Ms)?: .*( \(expected: .*)$/.exec(failure.message) ?? [];
    const rule = name === "period" ? expected!.replace("a whole number", "a positive number") : expected;
    return name ? new Problem(failure.status, `${LABELS[name as Field]}: '${values[name as Field]}'${rule}`) : failure;
  };
  return (
    <Confirmation
      title={`Limit ${lane.name}`}
      text="The limits hold for the whole mesh, and do not affect attempts that have started."
      action="Apply limits"
      path={`${path}&concurrency=${encodeURIComponent(concurrency)}${rate}`}
      onFailure={(failure) => onFailure(withLabel(failure))}
      onClose={onClose}
    >
      <CurrentLimits lane={lane} />
      <div class="lane-limits">
        {field("concurrency")}
        {field("permits", " (optional)")}
        {permits && field("period")}
        {permits && field("burst")}
      </div>
    </Confirmation>
  );
}
