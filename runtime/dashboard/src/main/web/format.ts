/** Formats numbers, times and settings for display. */

import type { Calls } from "./types";

const NONE = "–";

export function count(value: number): string {
  return value.toLocaleString("en-GB", { maximumFractionDigits: 0 });
}

export function bytes(value: number): string {
  const units = ["bytes", "KiB", "MiB", "GiB"];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, value)) / 10));
  return `${rate(value / 1024 ** power)} ${units[power]}`;
}

/** Formats a per-second rate. */
export function rate(value: number): string {
  if (value > 0 && value < 0.1) {
    return "<0.1";
  }
  return value < 10 ? String(Math.round(value * 10) / 10) : count(value);
}

export function latency(micros: number | null | undefined): string {
  if (micros === null || micros === undefined) {
    return NONE;
  }
  const millis = micros / 1000;
  if (millis >= 1000) {
    return `${significant(millis / 1000)} s`;
  }
  return `${significant(millis)} ms`;
}

function significant(value: number): string {
  if (value >= 100) {
    return String(Math.round(value));
  }
  return value >= 10 ? value.toFixed(1) : value.toFixed(2);
}

/** Formats a latency as an axis label, without trailing zeros. */
export function tick(micros: number): string {
  return latency(micros).replace(/(\.\d*?)0+ /, "$1 ").replace(". ", " ");
}

/** Returns the rate of failed calls per second, excluding calls that the service deliberately rejected. */
export function failureRate(calls: Calls): number {
  return Math.max(0, calls.failuresPerSecond - calls.rejectedPerSecond);
}

/** Formats `part / whole` as a percentage. */
export function share(part: number, whole: number): string {
  if (whole <= 0) {
    return NONE;
  }
  const percent = (100 * part) / whole;
  if (percent === 0) {
    return "0 %";
  }
  if (percent < 0.1) {
    return "<0.1 %";
  }
  return `${percent < 10 ? percent.toFixed(1) : Math.round(percent)} %`;
}

/** Formats the time that has elapsed since an ISO 8601 timestamp. */
export function ago(iso: string, now = Date.now()): string {
  return duration(now - Date.parse(iso));
}

export function duration(millis: number): string {
  const seconds = Math.max(0, Math.round(millis / 1000));
  if (seconds < 100) {
    return `${seconds} s`;
  }
  const minutes = Math.round(seconds / 60);
  if (minutes < 100) {
    return `${minutes} min`;
  }
  const hours = Math.round(minutes / 60);
  return hours < 48 ? `${hours} h` : `${Math.round(hours / 24)} days`;
}

export function clock(at: string | number): string {
  return new Date(at).toLocaleTimeString("en-GB");
}

/** Formats a timestamp as a time of day, preceded by the date unless that is today. */
export function moment(at: string): string {
  const date = new Date(at);
  const today = date.toDateString() === new Date().toDateString();
  return today ? clock(at) : `${date.toLocaleDateString("en-GB", { day: "numeric", month: "short" })}, ${clock(at)}`;
}

/** Formats the value of a policy setting. */
export function setting(value: unknown): string {
  if (value === "" || value === null || value === undefined) {
    return NONE;
  }
  return typeof value === "object" ? inline(value) : String(value);
}

/** Converts settings from the stored JSON to HOCON, with one line per setting. */
export function settings(json: string): string {
  try {
    return Object.entries(JSON.parse(json))
      .map(([key, value]) => `${/^[\w-]+$/.test(key) ? key : JSON.stringify(key)} = ${inline(value)}`)
      .join("\n");
  } catch {
    return json;
  }
}

function inline(value: unknown): string {
  if (Array.isArray(value)) {
    const items = value.map(inline);
    return items.length > 1 ? `[\n  ${items.join("\n  ")}\n]` : `[${items.join("")}]`;
  }
  if (typeof value === "object" && value !== null) {
    const fields = Object.entries(value).map(([key, each]) => {
      return `${/^[\w-]+$/.test(key) ? key : JSON.stringify(key)} = ${inline(each)}`;
    });
    return `{ ${fields.join(", ")} }`;
  }
  return typeof value === "string" && /^[\w-]+( \w+)?$/.test(value) ? value : JSON.stringify(value);
}

export function plural(number: number, one: string, many = `${one}s`): string {
  return `${count(number)} ${number === 1 ? one : many}`;
}
