import { useEffect, useState } from "preact/hooks";

/** Returns the path segments and the query of the URL's fragment, such as #/workflows/orders?stuck=true. */
export function useRoute(): { path: string[]; query: Record<string, string> } {
  const [, redraw] = useState("");
  useEffect(() => {
    const onHashChange = () => redraw(location.hash);
    addEventListener("hashchange", onHashChange);
    return () => removeEventListener("hashchange", onHashChange);
  }, []);
  const [, path, query] = /^#?\/?([^?]*)(.*)$/.exec(location.hash)!;
  return { path: path!.split("/").map(decode), query: Object.fromEntries(new URLSearchParams(query)) };
}

/** Replaces the query of the current page. The URL holds a list's filter and cursor, so that Back and Reload keep them. */
export function setQuery(query: Record<string, string>): void {
  const text = new URLSearchParams(Object.entries(query).filter(([, value]) => value)).toString();
  location.hash = location.hash.split("?")[0] + (text && `?${text}`);
}

function decode(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    // A typed segment such as "50%" is not percent-encoded.
    return segment;
  }
}
